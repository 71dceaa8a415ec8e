package import Ledger
import LedgerAPI
package import LedgerClient
import Shapes

/// Table output for sales, transfers and journal rows.
extension Table {
    package static func transfers(_ transfers: [Transfer]) -> Table {
        Table(
            of: transfers,
            as: Transfer.shape,
            showing: [
                "transfer", "from", "to",
                .property("state") { $0.state == .inTransit ? .warning : .plain },
                "document", "version",
            ]
        )
    }

    /// Returns the tables that show a transfer with its lines.
    package static func details(_ transfer: Transfer, _ measures: Measures) -> [Table] {
        let lines = Table(
            of: transfer.lines,
            as: TransferLine.shape,
            .commandLine(measures),
            showing: [
                "sku", "requested", "shipped", "inTransit", "received",
                .property("rejected") { $0.rejected > 0 ? .warning : .plain },
                .property("lost") { $0.lost > 0 ? .bad : .plain },
            ]
        )
        return [transfers([transfer]), lines]
    }

    /// Returns a table with one line for each stock movement that `isShown`, and one for each row without movements.
    ///
    /// If no movement of a row is shown, all are.
    package static func journal(
        _ entries: [JournalEntry],
        isShown: (JournalEntry.Movement) -> Bool = { _ in true }
    ) -> Table {
        let lines = entries.map { entry in
            let all = entry.lines
            let shown = all.filter { $0.movement.map(isShown) ?? true }
            return shown.isEmpty ? all : shown
        }
        let changes = lines.joined().compactMap(\.movement?.change)
        let optional: [(title: String, units: KeyPath<JournalEntry.Buckets, Quantity>)] = [
            ("ALLOTTED", \.allotted), ("UNAVAILABLE", \.unavailable), ("INCOMING", \.incoming),
        ]
        let buckets =
            [("ON HAND", \.onHand), ("RESERVED", \.reserved)]
            + optional.filter { bucket in changes.contains { $0[keyPath: bucket.units] != 0 } }
        var columns: [(String, Alignment)] = [
            ("TIME", .left), ("POSITION", .right), ("ENTRY", .right), ("WHAT", .left),
            ("SKU", .left),
            ("LOCATION", .left),
        ]
        columns += buckets.map { ($0.title, .right) }
        let hasMoney = lines.joined().contains { $0.price != nil || $0.paid != nil }
        if hasMoney { columns += [("PRICE", .right), ("PAID", .right)] }
        var table = Table(columns: columns + [("WHO", .left), ("WHY", .left)])
        for (entry, lines) in zip(entries, lines) {
            for line in lines {
                let movement = line.movement
                var row: [Cell] = [
                    Cell(entry.logTime.text), Cell("\(entry.position.rawValue)"),
                    Cell("\(entry.sequence)"), entry.whatCell,
                    Cell(movement?.sku.text ?? ""), Cell(movement?.location.text ?? ""),
                ]
                let measure = movement.map { entry.measures[$0.sku] } ?? .piece
                row += buckets.map {
                    Cell(measure.signedLabel(movement?.change[keyPath: $0.units] ?? 0))
                }
                if hasMoney {
                    row += [
                        Cell(line.price?.text(per: measure) ?? ""), Cell(line.paid?.text ?? ""),
                    ]
                }
                table.add(row: row + [Cell(entry.actor?.text ?? ""), Cell(entry.why)])
            }
        }
        return table
    }
}

extension JournalEntry {
    package var whatCell: Table.Cell {
        switch result {
        case .refused(let problem): Table.Cell("\(kind): \(problem.reason)", .bad)
        case .expired, .cured: Table.Cell(kind, .warning)
        case .done where fact?.fate.isConflict == true: Table.Cell(kind, .warning)
        case .done where isVoid: Table.Cell("\(kind): VOID")
        case .done, .unknown: Table.Cell(step.map { "\(kind): \($0.word)" } ?? kind)
        }
    }

    /// The step of an order that this row made, if its kind alone doesn't say what happened.
    private var step: OrderRouting.Step? {
        guard let routing = order?.routing else { return nil }
        let kinds: [JournalRow.Kind] = [.confirm, .moveOrder, .decideOrder, .reportMissing]
        let makesStep = kinds.contains { $0.word == kind } || routing.wait?.since == position
        return makesStep ? routing.lastStep : nil
    }

    /// The text of the WHY column: the row's reason, document, order number, receipt, store fact and request id.
    fileprivate var why: String {
        var words = [reason?.text, document?.text].compactMap { $0 }
        for number in [order?.orderReference, payment?.receipt] {
            if let number, !words.contains(number.text) { words.append(number.text) }
        }
        if let fact {
            words.append("fact \(fact.mark.epoch).\(fact.mark.sequence)")
            words += fact.fate.words
        }
        if case .cured(_, let mark) = result {
            words.append("for fact \(mark.epoch).\(mark.sequence) of \(mark.location)")
        }
        if let request {
            words.append(request.text + (batchIndex.map { "#\($0)" } ?? ""))
        }
        return words.joined(separator: " ")
    }
}
