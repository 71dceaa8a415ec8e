import Foundation
package import JSON
package import Ledger
import LedgerAPI
import LedgerClient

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
        let head: JSONValue = ["sku": .string(sku.text), "epoch": .number(UInt64(allotment.epoch))]
        return head
            + measures[sku].json([
                "granted": allotment.granted,
                "used": allotment.used,
                "open": allotment.open,
                "recalled": allotment.recalled,
                "frozen": allotment.frozen,
            ])
    }
}

extension FactMark {
    var json: JSONValue {
        [
            "location": .string(location.text),
            "epoch": .number(UInt64(epoch)),
            "sequence": .number(sequence),
        ]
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
        if let reason { trace = trace + ["reason": .string(reason.text)] }
        if let document { trace = trace + ["document": .string(document.text)] }
        guard let payment else { return trace }
        return trace + ["payment": payment.json]
    }
}

extension Payment {
    var json: JSONValue {
        func part(_ part: Part) -> JSONValue {
            ["label": .string(part.label.text), "amount": .integer(part.amount)]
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

extension Money {
    package var json: JSONValue { ["amount": .integer(amount), "currency": .string(currency)] }
}

extension OpenConflict {
    package func json(_ measures: Measures) -> JSONValue {
        let measure = conflict.sku.map { measures[$0] } ?? .piece
        let json: JSONValue = [
            "id": .string(id.description),
            "kind": .string(conflict.kind.word),
            "location": .string(conflict.location.text),
            "sku": .text(conflict.sku?.text),
            "openedAt": .number(conflict.openedAt.rawValue),
            "openedTime": .string(conflict.openedTime.text),
            "cause": conflict.cause?.json ?? .null,
            "quantity": measure.json(conflict.quantity),
            "damaged": measure.json(conflict.damaged),
            "promises": .array(conflict.promises.map { .string($0.text) }),
            "mismatch": .text(conflict.mismatch?.word),
            "wanted": conflict.wanted?.json ?? .null,
        ]
        return json + measure.members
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
