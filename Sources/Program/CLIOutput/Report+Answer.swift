import JSON
package import Ledger
import LedgerAPI
import Shapes

extension Report {
    /// Builds the report for a successful answer to a write request.
    package init(_ answer: Answer, to request: Request) {
        tables = Table.outcome(answer.outcome, of: request.command, answer.measures)
        json =
            [
                "requestID": .string(request.id.text),
                "position": .number(answer.position.rawValue),
                "logTime": .string(answer.logTime.text),
                "replayed": .bool(answer.replayed),
                "validated": .bool(answer.validated),
            ] + answer.outcome.json(answer.measures)
        if answer.validated {
            notes = [
                "Nothing was done: this would have been the answer at position "
                    + "\(answer.position.rawValue)."
            ]
        } else if answer.replayed {
            notes = [
                "This request was already applied at position \(answer.position.rawValue). This is its original answer."
            ]
        }
        if case .done = answer.outcome, notes.isEmpty {
            notes = ["Done at position \(answer.position.rawValue)."]
        }
        if case .reservation(let order) = answer.outcome {
            if case .bookPaidOrder = request.command,
                let note = order.uncoveredNote(answer.measures)
            {
                notes.append(note)
            }
            notes += order.advice
        }
        if case .counted(_, let outdated) = answer.outcome, !outdated.isEmpty {
            notes.append(
                """
                \(outdated.count) lines were not applied, because their stock changed after counting began \
                (COUNT_OUTDATED). Count them again.
                """
            )
        }
    }
}

extension Outcome {
    /// The outcome as a JSON object whose key names the kind of result, such as `levels` or `reservation`.
    func json(_ measures: Measures) -> JSONValue {
        switch self {
        case .version(let version): ["version": .number(version)]
        case .levels(let levels): ["levels": levels.json(measures)]
        case .reservation(let reservation): ["reservation": reservation.json(measures)]
        case .counted(let applied, let outdated):
            [
                "applied": applied.json(measures),
                "outdated": outdated.json(measures),
            ]
        case .sale(let sale): ["sale": sale.json(measures)]
        case .transfer(let transfer): ["transfer": transfer.json(measures)]
        case .offer(let offer): ["offer": offer.json]
        case .store(let agent): ["store": agent.json]
        case .facts(let receipt): ["facts": receipt.json]
        case .allotments(let epoch, let views):
            [
                "epoch": .number(UInt64(epoch)),
                "allotments": .array(views.map { $0.json(measures) }),
            ]
        case .supplier(let supplier): ["supplier": supplier.json]
        case .purchaseOrder(let order): ["purchaseOrder": order.json]
        case .done: ["done": .bool(true)]
        case .erased(let orders): ["erased": .array(orders.map { .string($0.text) })]
        case .batch(let outcomes): ["outcomes": .array(outcomes.map { $0.json(measures) })]
        case .refused(let refusal):
            ["refused": .string(Problem(refusal).reason.rawValue)]
        }
    }
}

extension Table {
    /// Returns the tables that show a command's outcome.
    static func outcome(_ outcome: Outcome, of command: Command, _ measures: Measures) -> [Table] {
        switch outcome {
        case .version(let version): [.version(version, of: command)]
        case .levels(let levels): [.levels(levels, measures)]
        case .reservation(let reservation): details(reservation, measures)
        case .counted(let applied, let outdated):
            [.counted(applied, outdated, measures)]
        case .sale(let sale): details(sale, measures)
        case .transfer(let transfer): details(transfer, measures)
        case .offer(let offer): [.offers([offer])]
        case .store(let agent): [.store(agent)]
        case .facts(let receipt): [.receipt(receipt)]
        case .allotments(_, let views): [.allotments(views, measures)]
        case .supplier(let supplier): [.suppliers([supplier])]
        case .purchaseOrder(let order): details(order)
        case .done, .erased: []
        case .batch(let outcomes):
            if case .batch(let batch) = command {
                zip(outcomes, batch.commands).flatMap { Table.outcome($0, of: $1, measures) }
            } else {
                []
            }
        // Not reached: the client throws refusals as errors.
        case .refused: []
        }
    }

    private static func version(_ version: UInt64, of command: Command) -> Table {
        let name: String
        switch command {
        case .upsertItem(let item): name = item.sku.text
        case .renameItem(let rename): name = rename.newSKU.text
        case .changeUnit(let change): name = change.sku.text
        case .upsertLocation(let location): name = location.id.text
        default: name = ""
        }
        var table = Table(("NAME", .left), ("VERSION", .right))
        table.add(Cell(name), Cell("\(version)"))
        return table
    }

    private static func counted(
        _ applied: [LevelView],
        _ outdated: [LevelView],
        _ measures: Measures
    ) -> Table {
        let rows: [(view: LevelView, verdict: Cell)] =
            applied.map { ($0, Cell("applied", .good)) }
            + outdated.map { ($0, Cell("OUTDATED", .bad)) }
        return Table(
            of: rows,
            .left("SKU") { Cell($0.view.sku.text) },
            .left("LOCATION") { Cell($0.view.location.text) },
            .right("ON HAND") { measures[$0.view.sku].cell($0.view.level.onHand) },
            .right("VERSION") { "\($0.view.level.version)" },
            .left("COUNT") { $0.verdict }
        )
    }
}
