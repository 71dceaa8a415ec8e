/// An invariant that a simulated run found violated.
package struct Violation: Error, Hashable, Sendable, CustomStringConvertible {
    /// The invariants that the simulations check.
    package enum Rule: String, CaseIterable, Sendable {
        case oneLeader = "at most one leader per term"
        case logsMatch = "logs match wherever index and term match"
        case leaderCompleteness = "a leader has every committed entry"
        case oneHistory = "no two nodes apply different entries at an index"
        case ownTerm = "only entries of the leader's own term commit by counting"
        case activeConfiguration = "the last configuration in a log is the active one"
        case noWayBack = "commit, applied and term never go back"
        case oneVote = "a node votes at most once per term"
        case snapshots = "an installed snapshot is the one that was offered"
        case durableQuorum = "committed entries are durable on a quorum"
        case oneChange = "one configuration change at a time"
        case memberIdentity = "a voter keeps its address, and its name is never used again"
        case oneLedger = "a ledger's identity is set by its first entry, and never changes"
        case levels = "no entry is paced below its feature version, which never falls"
        case equalDigests = "equal position, equal ledger digest"
        case ledger = "the ledger's own invariants"
        case model = "answers, stock, money and value are those of the model"
        case shelf = "when all is quiet and connected, online stock equals the shelf"
        case orders = "orders keep their promises through requests, moves and missing goods"
        case recovery = "durable writes survive a restart"
        case damage = "a damaged log is refused with a remedy"
        case answers = "an acknowledged answer is never lost or changed"
        case refusals = "an explicitly refused attempt is never written"
        case scheduling = "each write gets one verdict, and keeps its order within its stream"
        case realTime = "the log respects the real-time order of requests"
        case freshness = "no read is staler than its reported bound"
        case holds = "a hold lasts as long as it was asked for"
        case noLeap = "no single clock makes the ledger's time leap"
        case history = "histories are linearizable"
        case noHalt = "no node halts without a failing disk"
        case liveness = "once faults have ended, everything is answered and all nodes converge"
    }

    package var rule: Rule
    package var detail: String

    package init(_ rule: Rule, _ detail: String) {
        self.rule = rule
        self.detail = detail
    }

    package var description: String { "\(rule.rawValue): \(detail)" }
}
