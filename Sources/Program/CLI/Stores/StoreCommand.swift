import ArgumentParser
import CLIArguments
import CLIOutput
import JSON
import Ledger
import LedgerAPI
import LedgerClient

struct StoreCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "store",
        abstract: "Run and manage store agents, which keep selling while a store is offline.",
        discussion: """
            A store's agent requests allotments in advance: units that it may sell without contacting the cluster. It \
            reports what happened afterwards, as facts, and the ledger books each fact exactly once.
            """,
        subcommands: [
            StoreRun.self, StoreStatus.self, StoreReprovision.self, StoreSalvage.self,
            StoreList.self, StoreShow.self, StoreAllotmentList.self, StoreSettingsEdit.self,
            StoreTakeover.self, StoreRecall.self, StoreRevoke.self, StoreQuarantine.self,
        ]
    )
}

/// The argument that names the store on which a command acts.
struct StoreTarget: ParsableArguments {
    @Argument(help: "The store's location.")
    var location: LocationID

    /// Fetches the record of the store's agent, including all acknowledged writes.
    ///
    /// Throws if no agent is registered.
    func report(
        _ client: EstoqueClient
    ) async throws -> (report: StoreReport, stamp: ReadResult<Page<StoreReport>>) {
        // Lists lag by a few hundred milliseconds, so get a linearizable position for the list query to wait for.
        let position = try await client.location(location, .linearizable).position
        let page = PageRequest(minPosition: position)
        let found = try await client.stores(at: location, page)
        guard let report = found.value.rows.first else {
            throw EstoqueError(Problem(Refusal.storeNotRegistered(location)))
        }
        return (report, found)
    }

    /// Fetches all allotments of the store's agent, from a state that includes `position`.
    func allotments(
        _ client: EstoqueClient,
        since position: Position
    ) async throws -> (views: [AllotmentView], measures: Measures) {
        var views: [AllotmentView] = []
        var measures = Measures()
        var page = PageRequest(size: 1_000, minPosition: position)
        repeat {
            let found = try await client.allotments(at: location, page)
            views += found.value.rows
            for (sku, measure) in found.measures.bySKU { measures[sku] = measure }
            page.token = found.value.nextPageToken
        } while page.token != nil && views.count < Self.allotmentsMax
        return (views, measures)
    }

    /// The maximum number of allotments to fetch, which is more than any store has items.
    static let allotmentsMax = 1_000_000
}

struct StoreList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List the stores that have an agent, page by page.",
        discussion: "Example: estoque store list"
    )

    @OptionGroup var page: PageOptions

    func run() async throws {
        try await page.run { client, request in
            try await client.stores(request)
        } report: { stores in
            (["stores": .array(stores.map(\.json))], [.stores(stores)])
        }
    }
}

struct StoreShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show",
        abstract: "Show a store's agent, and the first page of its open conflicts.",
        discussion: "Example: estoque store show store-7"
    )

    @OptionGroup var target: StoreTarget
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let (found, read) = try await connection.withClient { client in
            let found = try await target.report(client)
            return (found, try await client.conflicts(at: target.location))
        }
        let conflicts = read.value
        var notes = [found.stamp.stampText]
        if conflicts.nextPageToken != nil {
            notes.insert(
                "For more conflicts, run: estoque conflict list --location \(target.location)",
                at: 0
            )
        }
        Report(
            json: [
                "store": found.report.json,
                "conflicts": .array(conflicts.rows.map { $0.json(read.measures) }),
            ] + found.stamp.stampJSON,
            tables: [.store(found.report)]
                + (conflicts.rows.isEmpty ? [] : [.conflicts(conflicts.rows, read.measures)]),
            notes: notes
        ).print(as: connection.output)
    }
}

struct StoreAllotmentList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "allotments",
        abstract: "List the allotments of a store's agent, item by item.",
        discussion: """
            OPEN is the number of units that the agent may still sell without contacting the cluster. FROZEN units \
            were allotted in earlier epochs; a stock count or 'estoque store revoke' frees them.

            Example: estoque store allotments store-7
            """
    )

    @OptionGroup var target: StoreTarget
    @OptionGroup var page: PageOptions

    func run() async throws {
        let agent = try await page.connection.withClient { client in
            try await target.report(client).report.agent
        }
        try await page.run { client, request in
            try await client.allotments(at: target.location, request)
        } report: { listed, measures in
            // The ledger freezes an old epoch's allotments lazily, so do the same here for display.
            let allotments = listed.map { $0.rolled(to: agent.epoch) }
            return (
                ["allotments": .array(allotments.map { $0.json(measures) })],
                [.allotments(allotments, measures)]
            )
        }
    }
}

extension AllotmentView {
    /// Returns the allotment as of `epoch`, in which units that were open in an earlier epoch are frozen.
    func rolled(to epoch: UInt32) -> AllotmentView {
        AllotmentView(sku: sku, allotment: allotment.rolled(to: epoch))
    }
}
