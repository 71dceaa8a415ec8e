package import CLIOutput
package import JSON

/// The outcomes of a products file: for each of its parts, and for each of its rows, which has lines in several parts.
package struct ProductTally: Sendable {
    private var parts: [ProductPart: ImportTally] = [:]
    /// The gravest outcome among each row's lines, by the row's line number.
    private var rows: [Int: EntryOutcome] = [:]
    /// The rows of which some line was imported.
    private var imported: Set<Int> = []

    mutating func count(_ part: ProductPart, _ batch: ImportBatch, _ outcomes: [EntryOutcome]) {
        for (index, outcome) in outcomes.enumerated() {
            let line = batch.entries[index].line
            parts[part, default: ImportTally()].count(outcome)
            if outcome == .imported { imported.insert(line) }
            if outcome.gravity > rows[line]?.gravity ?? -1 { rows[line] = outcome }
        }
    }

    /// Whether the cluster has stopped answering.
    var isInterrupted: Bool { parts.values.contains { $0.unanswered > 0 } }

    /// The number of rows that have an outcome.
    package var rowCount: Int { rows.count }

    /// The first reason for which something of a row was refused, by the row's line number.
    package var rejections: [Int: Rejection] {
        rows.compactMapValues { if case .refused(let rejection) = $0 { rejection } else { nil } }
    }

    /// The totals in which each row counts once.
    package var lines: ImportTally {
        var tally = ImportTally()
        for (_, outcome) in rows.sorted(by: { $0.key < $1.key }) { tally.count(outcome) }
        return tally
    }

    private var present: [(part: ProductPart, tally: ImportTally)] {
        ProductPart.allCases.compactMap { part in parts[part].map { (part, $0) } }
    }

    package var json: JSONValue {
        [
            "parts": .object(
                present.map {
                    .init(name: $0.part.rawValue, value: $0.tally.json(read: $0.tally.total))
                }
            ),
            "refusedInPart": .integer(Int64(rejections.keys.count(where: imported.contains))),
        ]
    }

    package func table(isDryRun: Bool) -> Table {
        Table(
            of: present,
            .left("PART") { Table.Cell($0.part.rawValue) },
            .right(isDryRun ? "WOULD BE IMPORTED" : "IMPORTED") {
                Table.Cell("\($0.tally.imported)")
            },
            .right("ALREADY THERE") { Table.Cell("\($0.tally.alreadyThere)") },
            .right("REFUSED") { Table.Cell("\($0.tally.refused)") }
        )
    }
}

extension EntryOutcome {
    fileprivate var gravity: Int {
        switch self {
        case .skipped: 0
        case .alreadyThere: 1
        case .imported: 2
        case .refused: 3
        case .unanswered: 4
        }
    }
}

extension ImportBatch {
    /// The line of the file on which the batch's last entry begins.
    package var lastLine: Int { entries.last?.line ?? 0 }
}
