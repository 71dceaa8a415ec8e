import AgentCore
import Ledger
import LedgerModel

/// The parameters of a store agent simulation, drawn from its seed so that each run stresses something different.
struct AgentPlan: Sendable {
    /// The kinds of fault that a run may inject.
    enum Fault: CaseIterable, Sendable {
        case cutOff
        case kill
        case clockJump
        case clone
        case restore
        case lostDisk
        case secondAgent
        case revocation
        case clusterRestored

        /// The name under which the fault is counted, apart from those of nodes.
        var name: String { "store.\(self)" }

        /// Whether each store still has one agent, which knows its allotments and all that its tills did.
        var keepsAgents: Bool { [.cutOff, .kill, .clockJump, .secondAgent].contains(self) }
    }

    var stores: Int
    var items: Int
    /// The total number of till requests across all stores.
    var requests: Int
    var tillEvery: Nanoseconds
    var onlineEvery: Nanoseconds
    var adminEvery: Nanoseconds
    var faultEvery: Nanoseconds
    var faults: [Fault]
    /// The longest time that a store is cut off.
    var cutOffMax: Nanoseconds
    var delayMax: Nanoseconds
    /// The share of messages that are lost, in thousandths.
    var lostPermille: Int
    var repeatedPermille: Int
    /// Whether the run includes corrections: counts, adjustments, damaged goods and price edits.
    var corrects: Bool
    /// Whether every other item is sold by weight.
    var weighs = false
    /// Whether tills send exchanges, each together with a sale of the same item.
    var exchanges = false
    /// Whether head office renames items, and creates new ones whose unit it then changes.
    var renames = false
    var settings: AgentSettings
    var onlineShare: UInt8
    /// How often all feeds advance in a many-store run, or nil to advance them after every log entry.
    var feedsEvery: Nanoseconds?
    /// How often a run checks, after its faults, whether everything has settled.
    var settleEvery = Span.seconds(60)

    init(_ chance: inout Chance) {
        stores = chance.number(in: 1...3)
        items = chance.number(in: 1...5)
        requests = chance.number(in: 40...300)
        let scale = chance.pick([Span.seconds(2), Span.seconds(60), Span.seconds(900)])
        tillEvery = scale
        onlineEvery = chance.pick([scale / 2, scale * 3])
        adminEvery = scale * 20
        faultEvery = scale * Nanoseconds(chance.number(in: 5...40))
        faults = Fault.allCases.filter { _ in chance.once(in: 2) }
        cutOffMax = chance.pick([scale * 30, Span.seconds(7 * 86_400)])
        delayMax = chance.pick([Span.milliseconds(20), Span.milliseconds(900), Span.seconds(8)])
        lostPermille = chance.pick([0, 0, 20, 200])
        repeatedPermille = chance.pick([0, 50])
        corrects = chance.once(in: 2)
        onlineShare = UInt8(chance.pick([0, 0, 30, 80]))
        settings = AgentSettings()
        settings.policy = chance.once(in: 3) ? .overdraw : .block
        settings.factsPerSubmission = chance.pick([1, 3, 256])
        settings.submissionsMax = chance.pick([1, 4])
        // Simulated facts are small, so this allows two or three in flight.
        if stores == 2 { settings.inFlightBytesMax = 500 }
        // Runs that span weeks use rarer heartbeats and reviews, to keep the number of events down.
        settings.heartbeatInterval = Milliseconds(max(3_000, scale / 1_000_000 * 2))
        settings.reviewEvery = Milliseconds(max(60_000, scale / 1_000_000 * 10))
        settings.watermarks = AllotmentWatermarks(
            lowMin: chance.pick([1, 2]),
            highMin: chance.pick([2, 8])
        )
        settings.answersMax = chance.pick([20, 20_000])
        settings.retainedFactsMin = chance.pick([16, LedgerLimits.factsKept])
    }

    /// Leaves out all that could excuse a broken promise, and has enough stores for a delivery's automatic moves.
    mutating func keepPromises() {
        (settings.policy, corrects) = (.block, false)
        faults = [.cutOff] + faults.filter(\.keepsAgents)
        stores += 2
    }

    /// Scales the plan up to `count` stores, with six requests per store in six minutes and one fault per four stores.
    mutating func becomeChain(of count: Int) {
        let scale = Span.seconds(60)
        stores = count
        requests = 6 * count
        tillEvery = scale / Nanoseconds(count)
        onlineEvery = 3 * tillEvery
        adminEvery = 20 * tillEvery
        faultEvery = 24 * tillEvery
        // At this fault rate the ledger would be restored a dozen times a minute, and never make progress.
        faults.removeAll { $0 == .clusterRestored }
        feedsEvery = scale / 4
        settings.heartbeatInterval = Milliseconds(120_000)
        settings.reviewEvery = Milliseconds(600_000)
        settings.behindEntriesMax = UInt64(4 * count)
    }

    /// Squeezes the run into about half a minute, because nodes take a hundred steps for each second.
    mutating func shortenForNodes() {
        let scale = Span.milliseconds(300)
        requests = min(requests, 120)
        (tillEvery, onlineEvery, adminEvery) = (scale, 2 * scale, 10 * scale)
        (faultEvery, cutOffMax) = (15 * scale, 30 * scale)
        delayMax = min(delayMax, scale)
        settleEvery = Span.seconds(4)
        faults.removeAll { $0 == .clusterRestored }
        (settings.heartbeatInterval, settings.reviewEvery) = (
            Milliseconds(3_000), Milliseconds(2_000)
        )
    }

    /// Whether the plan excludes every policy, correction and fault that could legitimately oversell.
    var keepsPromises: Bool {
        settings.policy == .block && !corrects && faults.allSatisfy(\.keepsAgents)
    }
}
