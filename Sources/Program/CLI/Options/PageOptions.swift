import ArgumentParser
import CLIArguments
import CLIOutput
import JSON
import Ledger
import LedgerClient

/// The options that select one page of a long list.
struct PageOptions: ParsableArguments {
    @OptionGroup var connection: ConnectionOptions

    @Option(help: ArgumentHelp("The maximum number of rows, 1 to 1000.", valueName: "rows"))
    var pageSize = 100

    @Option(
        help: ArgumentHelp("Continue after the page that printed this token.", valueName: "token")
    )
    var pageToken: String?

    @Option(
        help: ArgumentHelp(
            "The answer must include this position, such as that of your last write.",
            valueName: "position"
        ),
        transform: Arguments.position
    )
    var minPosition: Position?

    func validate() throws {
        guard 1...1_000 ~= pageSize else {
            throw ValidationError("--page-size must be 1 to 1000")
        }
    }

    /// Fetches one page with `body`, and prints it as `report` formats it, with the token for the next page.
    func run<Row>(
        _ body: (EstoqueClient, PageRequest) async throws -> ReadResult<Page<Row>>,
        report: ([Row]) -> (json: JSONValue, tables: [Table]),
        notes furtherNotes: () -> [String] = { [] }
    ) async throws {
        try await run(body, report: { rows, _ in report(rows) }, notes: furtherNotes)
    }

    /// Fetches and prints a page whose rows have quantities.
    func run<Row>(
        _ body: (EstoqueClient, PageRequest) async throws -> ReadResult<Page<Row>>,
        report: ([Row], Measures) -> (json: JSONValue, tables: [Table]),
        notes furtherNotes: () -> [String] = { [] }
    ) async throws {
        let result = try await connection.withClient { client in
            try await body(
                client,
                PageRequest(size: pageSize, token: pageToken, minPosition: minPosition)
            )
        }
        let (json, tables) = report(result.value.rows, result.measures)
        let further = furtherNotes()
        var notes = further + [result.stampText]
        if let token = result.value.nextPageToken {
            notes.insert("For the next page, add --page-token \(token)", at: 0)
        }
        Report(
            json: json + ["nextPageToken": .text(result.value.nextPageToken)] + result.stampJSON
                + .notes(further),
            tables: tables,
            notes: notes
        ).print(as: connection.output)
    }
}
