import Foundation
package import JSON
package import Ledger
import LedgerAPI
import LedgerClient
import Shapes

/// JSON output for the ledger's entities, with the same keys as the HTTP API.
extension LevelView {
    package func json(_ measures: Measures) -> JSONValue {
        Self.shape.json(self, .commandLine(measures))
    }
}

extension [LevelView] {
    package func json(_ measures: Measures) -> JSONValue { .array(map { $0.json(measures) }) }
}

extension Reservation {
    package func json(_ measures: Measures) -> JSONValue {
        let lines = lines.enumerated().map { index, line -> JSONValue in
            let json = line.json(measures[line.sku])
            guard terms != nil else { return json }
            return json + [
                "price": price(at: index)?.json ?? .null, "total": lineTotal(index)?.json ?? .null,
            ]
        }
        let json: JSONValue = [
            "id": .string(id.text),
            "owner": .string("\(owner.kind.word.lowercased()):\(owner.reference)"),
            "state": .string(state.word),
            "expireTime": state == .held ? .string(expireTime.text) : .null,
            "maxExpireTime": .string(maxExpireTime.text),
            "orderReference": .text(orderReference?.text),
            "lines": .array(lines),
            "version": .number(version),
        ]
        return json + orderJSON(measures) + routingJSON(measures)
    }
}

extension ReservationLine {
    fileprivate func json(_ measure: Measure) -> JSONValue {
        let names: JSONValue = ["sku": .string(sku.text), "location": .string(location.text)]
        let json =
            names
            + measure.json([
                "requested": requested,
                "open": open,
                "fulfilled": fulfilled,
                "released": released,
                "returned": returned,
            ])
        return waiting == 0 ? json : json + ["waiting": measure.json(waiting)]
    }
}

extension ItemAvailability {
    package func json(_ measures: Measures) -> JSONValue {
        let head: JSONValue = ["sku": .string(sku.text), "status": .string(status.word)]
        return head + measures[sku].json(["available": available, "guaranteed": guaranteed]) + [
            "connected": .bool(isConnected),
            "knownThrough": .text(knownThrough?.text),
            "price": currency.isEmpty ? .null : Money(amount: price, currency: currency).json,
            "version": .number(version),
        ]
    }
}

extension ReadResult {
    /// The read's metadata as JSON: its position, its staleness bound, and the node that answered.
    package var stampJSON: JSONValue {
        [
            "position": .number(position.rawValue),
            "stalenessMs": staleness.map { .integer($0.milliseconds) } ?? .null,
            "node": .string(node),
            "role": .string("\(role)"),
        ]
    }
}

extension ItemAvailability.Status {
    var word: String {
        switch self {
        case .inStock: "IN_STOCK"
        case .lowStock: "LOW_STOCK"
        case .outOfStock: "OUT_OF_STOCK"
        case .backorder: "BACKORDER"
        case .unknownItem: "UNKNOWN_ITEM"
        }
    }
}

extension LogTime {
    /// The time in RFC 3339 format, in UTC with milliseconds.
    package var text: String {
        Date(timeIntervalSince1970: Double(microseconds) / 1_000_000)
            .formatted(Date.ISO8601FormatStyle(includingFractionalSeconds: true))
    }
}

extension Duration {
    /// The duration in whole milliseconds, rounded towards zero.
    package var milliseconds: Int64 {
        let (seconds, attoseconds) = components
        return seconds * 1_000 + attoseconds / 1_000_000_000_000_000
    }
}
