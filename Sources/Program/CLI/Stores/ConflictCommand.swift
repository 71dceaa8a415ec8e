import ArgumentParser
import CLIArguments
import CLIOutput
import JSON
import Ledger
import LedgerClient

struct ConflictCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "conflict",
        abstract: "List and resolve the conflicts that stores' late facts have caused.",
        discussion: """
            OVERSOLD and NEGATIVE_ON_HAND close automatically once the shortage is gone, after a receipt, a count or \
            released reservations. FORK closes when an agent takes over the store. A person must resolve the other \
            kinds.
            """,
        subcommands: [ConflictList.self, ConflictResolve.self]
    )
}

struct ConflictList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List the open conflicts of all stores, or of one.",
        discussion: "Example: estoque conflict list --location store-7"
    )

    @OptionGroup var filter: StoreFilter
    @OptionGroup var page: PageOptions

    func run() async throws {
        try await page.run { client, request in
            try await client.conflicts(at: filter.location, request)
        } report: { conflicts, measures in
            (
                ["conflicts": .array(conflicts.map { $0.json(measures) })],
                [.conflicts(conflicts, measures)]
            )
        }
    }
}

struct ConflictResolve: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "resolve",
        abstract: "Resolve a conflict by applying or dismissing it.",
        discussion: """
            The effect of --apply depends on the conflict. For an unknown item that is now in the catalogue, it books \
            the item's units. For a price, it accepts the price that the store asked for. After a count, it states \
            that the stock moved before it was counted, and books the conflict's units. --dismiss closes the conflict \
            without changing stock or prices.

            Example: estoque conflict resolve 7-700000003-4d2-0 --apply --reason item-created
            """
    )

    enum Decision: String, EnumerableFlag {
        case apply
        case dismiss
    }

    @Argument(
        help: "The conflict's name, as 'estoque conflict list' shows it.",
        transform: { text in
            guard let key = StoreRecordKey(text), key.isConflict else {
                throw ValidationError(
                    text,
                    mustBe: "a conflict's name, as 'estoque conflict list' shows it"
                )
            }
            return key
        }
    )
    var conflict: StoreRecordKey

    @Flag(help: "Whether to apply or dismiss the conflict.")
    var decision: Decision

    @Option(help: "A reason code, such as item-created.")
    var reason: Reference

    @OptionGroup var write: WriteOptions

    func run() async throws {
        let payload = ResolveConflict(
            conflict: conflict,
            decision: decision == .apply ? .apply : .dismiss,
            reason: reason
        )
        try await write.run(payload.command)
    }
}
