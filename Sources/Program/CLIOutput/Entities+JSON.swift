import Foundation
package import JSON
import Ledger
import LedgerAPI
import LedgerClient

/// JSON output for the ledger's entities, with the same keys as the HTTP API.
extension LevelView {
    package var json: JSONValue {
        [
            "sku": .string(sku.text),
            "location": .string(location.text),
            "onHand": .integer(level.onHand),
            "reserved": .integer(level.reserved),
            "allotted": .integer(level.allotted),
            "unavailable": .integer(level.unavailable),
            "incoming": .integer(level.incoming),
            "safetyStock": .integer(level.safetyStock),
            "backorderLimit": .integer(level.backorderLimit),
            "available": .integer(level.available),
            "availableOnline": .integer(level.availableOnline),
            "version": .number(level.version),
        ]
    }
}

extension Reservation {
    package var json: JSONValue {
        let lines = lines.enumerated().map { index, line in
            terms == nil ? line.json : line.json + ["price": price(at: index)?.json ?? .null]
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
        return json + orderJSON
    }
}

extension ReservationLine {
    var json: JSONValue {
        [
            "sku": .string(sku.text),
            "location": .string(location.text),
            "requested": .integer(requested),
            "open": .integer(open),
            "fulfilled": .integer(fulfilled),
            "released": .integer(released),
            "returned": .integer(returned),
        ]
    }
}

extension ItemAvailability {
    package var json: JSONValue {
        [
            "sku": .string(sku.text),
            "status": .string(status.word),
            "available": .integer(available),
            "guaranteed": .integer(guaranteed),
            "connected": .bool(isConnected),
            "knownThrough": .text(knownThrough?.text),
            "price": Price(amount: price, currency: currency).json,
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
