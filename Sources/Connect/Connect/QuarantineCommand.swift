import ArgumentParser
import Ledger
import ProcessSupport
import StoreSources

struct QuarantineCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "quarantine",
        abstract: "List a store's rows that made no sense, book them again, or dismiss them.",
        discussion:
            "A running connector acts within its poll interval, and any other after its start.",
        subcommands: [List.self, Retry.self, Dismiss.self]
    )

    struct List: ParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "List the quarantined rows, with their ids and reasons."
        )

        @OptionGroup var option: StoreArgument

        func run() throws {
            let rows = try option.read().listedRows()
            if rows.isEmpty { Terminal.out("No rows are quarantined.") }
            for row in rows {
                let values = row.row.sorted { $0.key < $1.key }.map { "\($0.key)=\($0.value)" }
                let parts = [
                    row.id, row.time, row.section, row.reason, values.joined(separator: " "),
                ]
                Terminal.out(Printable.text(parts.joined(separator: "  ")))
            }
        }
    }

    struct Retry: ParsableCommand {
        static let configuration = CommandConfiguration(
            abstract:
                "Book quarantined rows, after their item or the settings have been corrected.",
            discussion: "A row that still makes no sense stays in the quarantine."
        )

        @OptionGroup var rows: Rows

        func run() throws { try rows.request(.retry, "try to book") }
    }

    struct Dismiss: ParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Take rows out of the quarantine without booking them."
        )

        @OptionGroup var rows: Rows

        func run() throws { try rows.request(.dismiss, "dismiss") }
    }

    /// The arguments that name some of a store's quarantined rows.
    struct Rows: ParsableArguments {
        @OptionGroup var option: StoreArgument

        @Argument(help: "The rows' ids, as `quarantine list` shows them.")
        var ids: [String] = []

        @Flag(help: "All quarantined rows.")
        var all = false

        func validate() throws {
            guard all == ids.isEmpty else { throw ValidationError("give either ids or --all") }
        }

        func request(_ action: QuarantineAction, _ verb: String) throws {
            let store = try option.read()
            let open = Set(try store.listedRows().map(\.id))
            if let unknown = ids.first(where: { !open.contains($0) }) {
                throw CommandFailure(
                    """
                    \(store.location) has no quarantined row \(Printable.text(unknown)). To see its rows, run: \
                    estoque-connect quarantine list \(store.location)
                    """
                )
            }
            do {
                try store.request(action, ids: ids)
            } catch {
                throw CommandFailure(Printable.text("\(error)"))
            }
            let rows = all ? "all rows" : ids.count == 1 ? "the row" : "\(ids.count) rows"
            Terminal.out("The connector will \(verb) \(rows).")
        }
    }
}

extension SourceSettings {
    fileprivate func listedRows() throws -> [ListedRow] {
        do {
            return try quarantinedRows()
        } catch {
            throw CommandFailure(Printable.text("\(error)"))
        }
    }
}
