import ArgumentParser
import CLIArguments
import CLIOutput
import JSON
import Ledger
import LedgerClient
import ProcessSupport

/// Takes allotments away from an agent that can't be reached.
struct StoreRevoke: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "revoke",
        abstract:
            "End a store's epoch, and free the allotments of ended epochs for others to sell.",
        discussion: """
            Use this for a store that is gone permanently, or for a long time. Its agent may have sold allotted units \
            without reporting them yet, so those units could be sold twice. Without --yes, the command only shows how \
            many units are at risk.

            The allotments of the given SKUs, or of all items with --all, are freed at once. The allotments of other \
            items stay frozen until a stock count.

            Example: estoque store revoke store-7 TEA-250 --reason burnt-down --yes
            """
    )

    @OptionGroup var target: StoreTarget

    @Argument(help: "The items whose allotments to free.")
    var skus: [SKU] = []

    @Flag(help: "Free the allotments of all items.")
    var all = false

    @Option(
        help:
            "The last epoch whose allotments are revoked (default: the current epoch, which then ends)."
    )
    var epoch: UInt32?

    @Option(help: "A reason code, such as burnt-down.")
    var reason: Reference

    @Flag(help: "Revoke the allotments, instead of only showing the units at risk.")
    var yes = false

    @OptionGroup var write: WriteOptions

    func validate() throws {
        guard !all || skus.isEmpty else {
            throw ValidationError("give either --all or SKUs, not both")
        }
        guard Set(skus).count == skus.count, skus.count <= LedgerLimits.linesMax else {
            throw ValidationError(
                "give each SKU only once, and at most \(LedgerLimits.linesMax) SKUs"
            )
        }
        guard !all || write.requestID == nil else {
            throw ValidationError("--all may need several requests, so leave out --request-id")
        }
    }

    func run() async throws {
        let (agent, allotments) = try await write.connection.withClient { client in
            let found = try await target.report(client)
            let since = found.stamp.position
            return (found.report.agent, try await target.allotments(client, since: since))
        }
        let exposure = Exposure(
            agent,
            allotments.views,
            allotments.measures,
            freed: all ? nil : Set(skus),
            epoch
        )
        guard yes || write.validateOnly else {
            exposure.report(nil).print(as: write.connection.output)
            throw CommandFailure("nothing was done: add --yes to revoke")
        }
        let epoch = epoch ?? agent.epoch
        let named = all ? exposure.lines.map(\.sku) : skus
        // A request has a limited number of lines. Later requests may name the epoch that the first one ended.
        for start in stride(from: 0, to: max(named.count, 1), by: LedgerLimits.linesMax) {
            let part = named[start..<min(start + LedgerLimits.linesMax, named.count)]
            let revoke = RevokeAllotment(
                location: target.location,
                epoch: epoch,
                skus: Array(part),
                reason: reason
            )
            let id = write.requestID ?? .mint()
            let request = Request(id: id, actor: write.author.resolved, command: revoke.command)
            let answer = try await write.send(request)
            exposure.report(Report(answer, to: request)).print(as: write.connection.output)
        }
    }
}

/// The units that could be sold twice if a store's allotments are revoked.
struct Exposure {
    /// The allotments that the revocation would free.
    var lines: [AllotmentView]
    /// The number of units that the revocation frees, and that the agent may have sold without reporting it.
    ///
    /// A measured item counts in whole units, rounded up.
    var units: Quantity
    private var agent: StoreAgent
    private var measures: Measures

    init(
        _ agent: StoreAgent,
        _ all: [AllotmentView],
        _ measures: Measures,
        freed: Set<SKU>?,
        _ epoch: UInt32?
    ) {
        self.agent = agent
        self.measures = measures
        let isCurrentToo = (epoch ?? agent.epoch) == agent.epoch
        lines = all.filter { view in
            guard freed?.contains(view.sku) ?? true else { return false }
            return view.exposed(isCurrentToo: isCurrentToo, agent.epoch) > 0
        }
        units = lines.reduce(0) { sum, view in
            let exposed = view.exposed(isCurrentToo: isCurrentToo, agent.epoch)
            return sum + measures[view.sku].unitsBegun(by: exposed)
        }
    }

    var text: String {
        """
        \(agent.location) has \(agent.allottedUnits) allotted units. \(units) of them, of \(lines.count) items, would \
        become available to others, although the store may have sold them already. Its agent was last seen at \
        \(agent.lastSeen.text).
        """
    }

    /// Returns the report of a revocation with the units at risk added, or a preview if `answer` is nil.
    func report(_ answer: Report?) -> Report {
        let exposed: JSONValue = [
            "location": .string(agent.location.text),
            "epochBefore": .number(UInt64(agent.epoch)),
            "allottedUnits": .integer(agent.allottedUnits),
            "exposedUnits": .integer(units),
            "lastSeen": .string(agent.lastSeen.text),
        ]
        guard let answer else {
            return Report(
                json: exposed + ["allotments": .array(lines.map { $0.json(measures) })],
                tables: [.allotments(lines, measures)],
                notes: [text]
            )
        }
        return Report(
            json: exposed + answer.json,
            tables: answer.tables,
            notes: [text] + answer.notes
        )
    }
}

extension AllotmentView {
    /// Returns the units that a revocation frees: the frozen ones, plus the open ones if the current epoch ends too.
    fileprivate func exposed(isCurrentToo: Bool, _ epoch: UInt32) -> Quantity {
        let rolled = allotment.rolled(to: epoch)
        return max(0, rolled.frozen + (isCurrentToo ? rolled.open : 0))
    }
}
