import ArgumentParser
import CLIArguments
import CLIOutput
import JSON
import Ledger
import LedgerClient

/// The options that choose the consistency level of a read.
struct ReadOptions: ParsableArguments {
    /// The values of `--consistency`.
    enum Level: String, CaseIterable, ExpressibleByArgument {
        case stale
        case bounded
        case session
        case linearizable
    }

    @OptionGroup var connection: ConnectionOptions

    @Option(
        help: ArgumentHelp(
            "How fresh the answer must be.",
            discussion: """
                stale (the default): any age, which the answer states. bounded: at most --max-staleness old. session: \
                includes --min-position, such as that of your last write. linearizable: includes every write \
                acknowledged before the read.
                """
        )
    )
    var consistency: Level?

    @Option(
        help: ArgumentHelp(
            "The maximum age of the answer, for bounded reads.",
            valueName: "duration"
        ),
        transform: Arguments.duration
    )
    var maxStaleness: Duration?

    @Option(
        help: ArgumentHelp(
            "The position that the answer must include, for session reads.",
            valueName: "position"
        ),
        transform: Arguments.position
    )
    var minPosition: Position?

    func validate() throws { _ = try readConsistency() }

    /// Returns the chosen consistency level.
    ///
    /// Without `--consistency`, `--max-staleness` implies bounded and `--min-position` implies session.
    func readConsistency() throws -> ReadConsistency {
        let level =
            consistency
            ?? (maxStaleness != nil ? .bounded : minPosition != nil ? .session : .stale)
        if maxStaleness != nil, level != .bounded {
            throw ValidationError("--max-staleness works only with --consistency bounded")
        }
        if minPosition != nil, level != .session {
            throw ValidationError("--min-position works only with --consistency session")
        }
        switch level {
        case .stale: return .stale
        case .linearizable: return .linearizable
        case .bounded:
            guard let maxStaleness else {
                throw ValidationError("--consistency bounded needs --max-staleness")
            }
            return .bounded(maxStaleness: maxStaleness)
        case .session:
            guard let minPosition else {
                throw ValidationError("--consistency session needs --min-position")
            }
            return .session(minPosition: minPosition)
        }
    }

    /// Runs the read in `body`, and prints its result as `report` formats it, with its position and staleness.
    func run<Value>(
        _ body: (EstoqueClient, ReadConsistency) async throws -> ReadResult<Value>,
        report: (Value) -> (json: JSONValue, tables: [Table])
    ) async throws {
        try await run(body) { value, _ in report(value) }
    }

    /// Runs a read whose result has quantities.
    func run<Value>(
        _ body: (EstoqueClient, ReadConsistency) async throws -> ReadResult<Value>,
        report: (Value, Measures) -> (json: JSONValue, tables: [Table]),
        notes: (Value) -> [String] = { _ in [] }
    ) async throws {
        let consistency = try readConsistency()
        let result = try await connection.withClient { client in
            try await body(client, consistency)
        }
        let (json, tables) = report(result.value, result.measures)
        Report(
            json: json + result.stampJSON,
            tables: tables,
            notes: notes(result.value) + [result.stampText]
        ).print(as: connection.output)
    }
}

extension ReadResult {
    /// Describes the read's freshness and source, such as `position 42, at most 60 ms old, from n2 (follower)`.
    var stampText: String {
        let bound = staleness.map { "at most \($0.milliseconds) ms old" } ?? "of unknown age"
        return "position \(position.rawValue), \(bound), from \(node) (\(role))"
    }
}
