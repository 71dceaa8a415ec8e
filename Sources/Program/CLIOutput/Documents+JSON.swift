package import JSON
package import Ledger
import LedgerAPI
import LedgerClient
import Shapes

/// JSON output for sales, transfers and journal rows, with the same keys as the HTTP API.
extension Sale {
    package func json(_ measures: Measures) -> JSONValue {
        let lines = lines.enumerated().map { index, line -> JSONValue in
            let names: JSONValue = [
                "sku": .string(line.sku.text), "location": .string(line.location.text),
            ]
            let json =
                names + measures[line.sku].json(["sold": line.sold, "returned": line.returned])
            return price(at: index).map { json + ["price": $0.json] } ?? json
        }
        var json: JSONValue = [
            "id": .string(id.text), "lines": .array(lines), "version": .number(version),
        ]
        if let payment = receipt?.payment {
            json += ["payment": payment.json, "paid": payment.amount.json]
        }
        return json + refunds.json
    }
}

extension Transfer {
    private static let printed = shape.only(
        ["transfer", "from", "to", "state", "document", "lines", "version"],
        renaming: ["transfer": "id"]
    )

    package func json(_ measures: Measures) -> JSONValue {
        Self.printed.json(self, .commandLine(measures))
    }
}

extension JournalEntry {
    package var json: JSONValue {
        [
            "sequence": .number(sequence),
            "position": .number(position.rawValue),
            "logTime": .string(logTime.text),
            "kind": .string(kind),
            "requestID": .text(request?.text),
            "batchIndex": batchIndex.map { .integer(Int64($0)) } ?? .null,
            "actor": .text(actor?.text),
            "reason": .text(reason?.text),
            "document": .text(document?.text),
            "sale": .text(sale?.text),
            "fact": fact?.json ?? .null,
            "movements": .array(movements.map { $0.json(measures[$0.sku]) }),
            "result": result.json(measures),
        ]
    }
}

extension JournalEntry.Movement {
    fileprivate func json(_ measure: Measure) -> JSONValue {
        let names: JSONValue = ["sku": .string(sku.text), "location": .string(location.text)]
        return names + measure.members + [
            "change": change.json(measure), "balance": balance.json(measure),
        ]
    }
}

extension JournalEntry.Buckets {
    fileprivate func json(_ measure: Measure) -> JSONValue {
        [
            "onHand": measure.json(onHand),
            "reserved": measure.json(reserved),
            "allotted": measure.json(allotted),
            "unavailable": measure.json(unavailable),
            "incoming": measure.json(incoming),
        ]
    }
}

extension JournalEntry.Result {
    fileprivate func json(_ measures: Measures) -> JSONValue {
        switch self {
        case .done(let outcome): outcome.json(measures)
        case .refused(let problem):
            [
                "refused": .string(problem.reason.rawValue),
                "message": .string(problem.message),
            ]
        case .expired(let reservation): ["reservation": reservation.json(measures)]
        case .cured(let reservation, let mark):
            ["reservation": reservation.json(measures), "curedBy": mark.json]
        case .unknown: .null
        }
    }
}
