package import CLIOutput
package import ProcessSupport

/// The totals of an import, with a check that every line that was read has an outcome.
package struct ImportSummary {
    var lines: ImportTally
    /// The number of lines that the file reader counted, independently of `lines`.
    var read: Int
    var catalogue: ImportTally?
    var catalogueRead: Int?
    var isDryRun: Bool

    package init(
        lines: ImportTally,
        read: Int,
        catalogue: ImportTally? = nil,
        catalogueRead: Int? = nil,
        isDryRun: Bool
    ) {
        self.lines = lines
        self.read = read
        self.catalogue = catalogue
        self.catalogueRead = catalogueRead
        self.isDryRun = isDryRun
    }

    package var tables: [Table] {
        var tables = [table("LINES", lines, read: read)]
        if let catalogue {
            tables.insert(table("CATALOGUE", catalogue, read: catalogueRead ?? 0), at: 0)
        }
        return tables
    }

    private func table(_ title: String, _ tally: ImportTally, read: Int) -> Table {
        var table = Table((title, .left), ("", .right))
        for (name, count) in rows(tally, read: read) { table.add(Table.Cell(name), count) }
        return table
    }

    /// Returns the error with which the import exits, or nil if it succeeded.
    ///
    /// With `acceptRefused`, refused lines are not an error. `rejects` is the file that lists them, or nil if they were
    /// listed on standard error.
    package func failure(acceptRefused: Bool, rejects: String?) -> CommandFailure? {
        for (tally, read) in [(lines, read)] + (catalogue.map { [($0, catalogueRead ?? 0)] } ?? [])
        where tally.unanswered == 0 || tally.total > read {
            guard tally.total == read else {
                return CommandFailure(
                    "the totals don't match: \(read) lines were read, but \(tally.total) have an outcome; this is a bug"
                )
            }
        }
        let unanswered = lines.unanswered + (catalogue?.unanswered ?? 0)
        if unanswered > 0 {
            return CommandFailure(
                """
                unavailable: \(lines.unansweredReason ?? catalogue?.unansweredReason ?? "no answer"); run the same \
                import again to finish it: no line is imported twice
                """,
                isUnavailable: true
            )
        }
        let refused = lines.refused + (catalogue?.refused ?? 0)
        guard refused > 0, !acceptRefused else { return nil }
        return CommandFailure(
            """
            \(refused) \(refused == 1 ? "line was" : "lines were") refused and listed \
            \(rejects.map { "in \($0)" } ?? "above"); use --accept-refused to exit with 0 anyway
            """
        )
    }

    private func rows(_ tally: ImportTally, read: Int) -> [(name: String, count: Table.Cell)] {
        var rows: [(String, Table.Cell)] = [
            ("read", Table.Cell("\(read)")),
            (isDryRun ? "would be imported" : "imported", Table.Cell("\(tally.imported)", .good)),
        ]
        rows.append(("already there", Table.Cell("\(tally.alreadyThere)")))
        if tally.skipped > 0 {
            rows.append(("passed over", Table.Cell("\(tally.skipped)")))
        }
        rows.append(("refused", Table.Cell("\(tally.refused)", tally.refused > 0 ? .bad : .plain)))
        for (reason, count) in tally.reasons {
            rows.append(("  \(reason)", Table.Cell("\(count)")))
        }
        if tally.unanswered > 0 {
            rows.append(("unanswered", Table.Cell("\(tally.unanswered)", .bad)))
        }
        return rows
    }
}
