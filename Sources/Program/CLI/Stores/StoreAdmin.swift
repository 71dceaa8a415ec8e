import ArgumentParser
import CLIArguments
import CLIOutput
import JSON
import Ledger
import LedgerClient

struct StoreSettingsEdit: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "settings",
        abstract: "Change the given settings of a store, and keep the others.",
        discussion: "Example: estoque store settings store-7 --online-share 20 --no-release-holds"
    )

    @OptionGroup var target: StoreTarget

    @Option(
        help: ArgumentHelp(
            """
            The percentage of the stock on hand that is never allotted to the store's agent. With 0, the agent may \
            get all of it.
            """,
            valueName: "percent"
        )
    )
    var onlineShare: UInt8?

    @Flag(
        inversion: .prefixedNo,
        help: "Whether to release holds when a late fact has used up their stock."
    )
    var releaseHolds: Bool?

    @OptionGroup var write: WriteOptions

    func validate() throws {
        if let onlineShare, onlineShare > 100 {
            throw ValidationError("--online-share must be 0 to 100")
        }
        guard onlineShare != nil || releaseHolds != nil else {
            throw ValidationError("give --online-share, --release-holds or --no-release-holds")
        }
    }

    func run() async throws {
        let agent = try await write.connection.withClient {
            try await target.report($0).report.agent
        }
        var settings = agent.settings
        settings.onlineShare = onlineShare ?? settings.onlineShare
        settings.releasesHolds = releaseHolds ?? settings.releasesHolds
        // Naming the instance makes the ledger refuse this if another agent has taken over in the meantime.
        let payload = RegisterStore(
            location: target.location,
            instance: agent.instance,
            settings: settings
        )
        try await write.run(payload, at: target)
    }
}

struct StoreTakeover: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "takeover",
        abstract: "Let a new agent, with its own database, take over a store.",
        discussion: """
            This raises the store's epoch. The previous agent is fenced, and its allotments are frozen until a stock \
            count or 'estoque store revoke' settles them. A takeover is also how a store resumes after its chain of \
            facts has forked.

            Example: estoque store takeover store-7 --instance 0c8e5a1e-5f0d-4a39-9a64-7e4f0c6b1d11
            """
    )

    @OptionGroup var target: StoreTarget

    @Option(help: ArgumentHelp("The instance name of the new agent's database.", valueName: "name"))
    var instance: Reference

    @OptionGroup var write: WriteOptions

    func run() async throws {
        let payload = RegisterStore(location: target.location, instance: instance, takeover: true)
        try await write.run(payload, at: target)
    }
}

struct StoreRecall: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "recall",
        abstract: "Ask a store's agent to return allotted units the next time that it connects.",
        discussion: "Example: estoque store recall store-7 TEA-250=20 MUG-1=5"
    )

    @OptionGroup var target: StoreTarget

    @Argument(help: "SKU=QUANTITY.", transform: Arguments.itemLine)
    var lines: [TypedLine<ItemLine>]

    @OptionGroup var write: WriteOptions

    func run() async throws {
        try await write.run(naming: lines.skus) { measures, _ in
            RecallAllotment(location: target.location, lines: try lines.resolved(measures)).command
        }
    }
}

struct StoreQuarantine: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "quarantine",
        abstract:
            "Manage quarantined facts: those that no node could read, and those that were salvaged.",
        subcommands: [QuarantineList.self, QuarantineReplay.self, QuarantineDrop.self]
    )
}

struct QuarantineList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List the quarantined facts of all stores, or of one.",
        discussion: "Example: estoque store quarantine list --location store-7"
    )

    @OptionGroup var filter: StoreFilter
    @OptionGroup var page: PageOptions

    func run() async throws {
        try await page.run { client, request in
            try await client.quarantined(at: filter.location, request)
        } report: { facts in
            (["facts": .array(facts.map(\.json))], [.quarantined(facts)])
        }
    }
}

/// The `--location` option, which limits a list to one store.
struct StoreFilter: ParsableArguments {
    @Option(help: ArgumentHelp("List only this store.", valueName: "location"))
    var location: LocationID?
}

/// The arguments that identify a quarantined fact, with the admin's reason for replaying or dropping it.
struct FactTarget: ParsableArguments {
    @Argument(help: "The store's location.")
    var location: LocationID

    @Argument(help: "The fact's epoch.")
    var epoch: UInt32

    @Argument(help: "The fact's sequence number.")
    var sequence: UInt64

    @Option(help: "A reason code, such as upgraded.")
    var reason: Reference

    func validate() throws {
        guard epoch > 0, sequence > 0 else {
            throw ValidationError("the epoch and the sequence number must be at least 1")
        }
    }

    func settle(drop: Bool, _ write: WriteOptions) async throws {
        guard !write.validateOnly else {
            throw ValidationError("--validate-only can't be used with quarantined facts")
        }
        let id = write.requestID ?? .mint()
        let mark = FactMark(location: location, epoch: epoch, sequence: sequence)
        let actor = write.author.resolved
        let applied = try await write.connection.withClient(actor: actor) { client in
            try await client.replayFact(mark, reason: reason, drop: drop, id: id)
        }
        let answer = Answer(
            position: applied.position,
            logTime: applied.logTime,
            outcome: .facts(applied.value),
            replayed: applied.isReplay
        )
        let command = ReplayFact(mark: mark, hash: .start, fact: nil, reason: reason)
        let request = Request(id: id, actor: actor, command: .replayFact(command))
        Report(answer, to: request).print(as: write.connection.output)
    }
}

struct QuarantineReplay: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "replay",
        abstract: "Book a quarantined fact. The node that you contact must be able to read it.",
        discussion: "Example: estoque store quarantine replay store-7 3 1234 --reason upgraded"
    )

    @OptionGroup var fact: FactTarget
    @OptionGroup var write: WriteOptions

    func run() async throws { try await fact.settle(drop: false, write) }
}

struct QuarantineDrop: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "drop",
        abstract: "Discard a quarantined fact. The journal records that it was dropped.",
        discussion: "Example: estoque store quarantine drop store-7 3 1234 --reason test-data"
    )

    @OptionGroup var fact: FactTarget
    @OptionGroup var write: WriteOptions

    func run() async throws { try await fact.settle(drop: true, write) }
}

extension WriteOptions {
    /// Sends a registration, and prints the agent's record with its allotted total in whole units, as lists give it.
    fileprivate func run(_ registration: RegisterStore, at target: StoreTarget) async throws {
        let request = try request { _ in registration.command }
        let answer = try await connection.withClient(actor: request.actor) { client in
            var answer = try await send(request, to: client)
            if case .store(var agent) = answer.outcome, agent.allottedUnits != 0 {
                agent.allottedUnits = try await target.report(client).report.agent.allottedUnits
                answer.outcome = .store(agent)
            }
            return answer
        }
        Report(answer, to: request).print(as: connection.output)
    }
}
