import Foundation
package import JSON
package import Ledger
import LedgerAPI
import LedgerClient
import Shapes

/// JSON output for stores and their allotments, facts and conflicts.
extension StoreAgent {
    var json: JSONValue {
        [
            "location": .string(location.text),
            "epoch": .number(UInt64(epoch)),
            "instance": .string(instance.text),
            "state": .string(state.word),
            "onlineShare": .number(UInt64(settings.onlineShare)),
            "releasesHolds": .bool(settings.releasesHolds),
            "lastSequence": .number(lastSequence),
            "lastHash": .string(lastHash.hex),
            "lastSeen": .string(lastSeen.text),
            "knownThrough": knownThrough.microseconds == 0 ? .null : .string(knownThrough.text),
            "allottedUnits": .integer(allottedUnits),
            "factCount": .number(factCount),
            "conflictCount": .number(conflictCount),
            "quarantineCount": .number(quarantineCount),
            "sourceHealth": sourceHealth.json,
            "version": .number(version),
        ]
    }
}

extension StoreReport {
    package var json: JSONValue {
        agent.json + [
            "openConflicts": .integer(Int64(openConflicts)),
            "quarantined": .integer(Int64(quarantined)),
        ]
    }
}

extension AllotmentView {
    package func json(_ measures: Measures) -> JSONValue {
        Self.shape.json(self, .commandLine(measures))
    }
}

extension FactsReceipt {
    var json: JSONValue {
        [
            "location": .string(location.text),
            "epoch": .number(UInt64(epoch)),
            "lastSequence": .number(lastSequence),
            "lastHash": .string(lastHash.hex),
            "fates": .array(fates.map(\.json)),
        ]
    }
}

extension FactFate {
    /// The fate as a JSON array of words, which is empty if the fact was applied normally.
    var json: JSONValue { .array(words.map { .string($0) }) }
}

extension FactTrace {
    var json: JSONValue {
        var trace: JSONValue = [
            "mark": mark.json,
            "hash": .string(hash.hex),
            "claimedTime": .string(claimedTime.text),
            "prices": .array(prices.map(\.json)),
            "fate": fate.json,
        ]
        if let reason { trace += ["reason": .string(reason.text)] }
        if let document { trace += ["document": .string(document.text)] }
        guard let payment else { return trace }
        return trace + ["payment": payment.json]
    }
}

extension Payment {
    var json: JSONValue {
        func part(_ part: Part) -> JSONValue {
            let json: JSONValue = [
                "label": .string(part.label.text), "amount": .integer(part.amount),
            ]
            guard let sku = part.sku else { return json }
            return json + ["sku": .string(sku.text)]
        }
        return [
            "receipt": .string(receipt.text),
            "currency": .string(currency),
            "tenders": .array(tenders.map(part)),
            "change": .integer(change),
            "discounts": .array(discounts.map(part)),
        ]
    }
}

extension OpenConflict {
    private static let printed = Conflict.shape.only(
        [
            "conflict", "kind", "location", "sku", "position", "time", "fact", "quantity",
            "damaged",
            "promises", "mismatch", "wanted", "unit", "decimals",
        ],
        renaming: ["conflict": "id", "position": "openedAt", "time": "openedTime", "fact": "cause"]
    )

    package func json(_ measures: Measures) -> JSONValue {
        Self.printed.json((id, conflict), .commandLine(measures))
    }
}

extension QuarantinedFact {
    /// The quarantined fact as JSON, with its payload in base64.
    package var json: JSONValue {
        let written = fact.content.written
        return [
            "mark": mark.json,
            "hash": .string(fact.hash.hex),
            "claimedTime": .string(fact.claimedTime.text),
            "since": .string(since.text),
            "kind": .number(UInt64(written.kind)),
            "version": .number(UInt64(written.version)),
            "payload": .string(Data(written.bytes).base64EncodedString()),
        ]
    }
}

extension FactHash {
    /// The hash as lower-case hexadecimal digits.
    var hex: String {
        bytes.map { byte in
            let digits = String(byte, radix: 16)
            return byte < 16 ? "0" + digits : digits
        }.joined()
    }
}
