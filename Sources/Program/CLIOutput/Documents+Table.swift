package import Ledger
import LedgerAPI
package import LedgerClient

/// Sales, transfers and rows of the journal as tables.
extension Table {
    package static func sale(_ sale: Sale) -> Table {
        var table = Table(
            ("SALE", .left),
            ("SKU", .left),
            ("LOCATION", .left),
            ("SOLD", .right),
            ("RETURNED", .right)
        )
        for line in sale.lines {
            table.add(
                Cell(sale.id.text),
                Cell(line.sku.text),
                Cell(line.location.text),
                Cell("\(line.sold)"),
                Cell("\(line.returned)")
            )
        }
        return table
    }

    package static func transfers(_ transfers: [Transfer]) -> Table {
        var table = Table(
            ("TRANSFER", .left),
            ("FROM", .left),
            ("TO", .left),
            ("STATE", .left),
            ("DOCUMENT", .left),
            ("VERSION", .right)
        )
        for transfer in transfers {
            table.add(
                Cell(transfer.id.text),
                Cell(transfer.from.text),
                Cell(transfer.to.text),
                Cell(transfer.state.word, transfer.state == .inTransit ? .warning : .plain),
                Cell(transfer.document?.text ?? ""),
                Cell("\(transfer.version)")
            )
        }
        return table
    }

    package static func lines(_ lines: [TransferLine]) -> Table {
        var table = Table(
            ("SKU", .left),
            ("REQUESTED", .right),
            ("SHIPPED", .right),
            ("IN TRANSIT", .right),
            ("RECEIVED", .right),
            ("REJECTED", .right),
            ("LOST", .right)
        )
        for line in lines {
            table.add(
                Cell(line.sku.text),
                Cell("\(line.requested)"),
                Cell("\(line.shipped)"),
                Cell("\(line.inTransit)"),
                Cell("\(line.received)"),
                Cell("\(line.rejected)", line.rejected > 0 ? .warning : .plain),
                Cell("\(line.lost)", line.lost > 0 ? .bad : .plain)
            )
        }
        return table
    }

    /// A line for each movement, or for the row when nothing moved.
    package static func journal(_ entries: [JournalEntry]) -> Table {
        let changes = entries.flatMap(\.movements).map(\.change)
        let optional: [(title: String, units: KeyPath<JournalEntry.Buckets, Quantity>)] = [
            ("ALLOTTED", \.allotted), ("UNAVAILABLE", \.unavailable), ("INCOMING", \.incoming),
        ]
        let buckets =
            [("ON HAND", \.onHand), ("RESERVED", \.reserved)]
            + optional.filter { bucket in changes.contains { $0[keyPath: bucket.units] != 0 } }
        var columns: [(String, Alignment)] = [
            ("TIME", .left), ("POSITION", .right), ("WHAT", .left), ("SKU", .left),
            ("LOCATION", .left),
        ]
        columns += buckets.map { ($0.title, .right) } + [("WHO", .left), ("WHY", .left)]
        var table = Table(columns: columns)
        for entry in entries {
            let head: [Cell] = [
                Cell(entry.logTime.text), Cell("\(entry.position.rawValue)"), entry.whatCell,
            ]
            let tail: [Cell] = [Cell(entry.actor?.text ?? ""), Cell(entry.why)]
            for movement in entry.movements {
                let units = buckets.map { Cell(signed(movement.change[keyPath: $0.units])) }
                table.add(
                    row: head + [Cell(movement.sku.text), Cell(movement.location.text)] + units
                        + tail
                )
            }
            if entry.movements.isEmpty {
                table.add(row: head + [Cell](repeating: "", count: 2 + buckets.count) + tail)
            }
        }
        return table
    }

    private static func signed(_ change: Quantity) -> String {
        change == 0 ? "" : (change > 0 ? "+\(change)" : "\(change)")
    }
}

extension JournalEntry {
    package var whatCell: Table.Cell {
        switch result {
        case .refused(let problem): Table.Cell("\(kind): \(problem.reason)", .bad)
        case .expired, .cured: Table.Cell(kind, .warning)
        case .done where fact?.fate.isConflict == true: Table.Cell(kind, .warning)
        case .done, .unknown: Table.Cell(kind)
        }
    }

    /// The reason, the document and the request that caused it.
    fileprivate var why: String {
        var words = [reason?.text, document?.text].compactMap { $0 }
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
