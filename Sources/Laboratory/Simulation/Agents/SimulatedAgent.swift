import AgentCore
import Doubles
import Ledger

/// A simulated machine at a store, with an agent's database and, while it is running, the agent's core.
final class SimulatedAgent {
    typealias Core = AgentCore<InMemoryAgentRows, EntryFactCodec>

    /// A fact for which a till has received a receipt.
    struct AcknowledgedFact {
        /// The change in units on hand, by item.
        var changes: [SKU: Quantity]
        /// The units that were reported as damaged, by item.
        var damaged: [SKU: Quantity] = [:]
        /// The decimal places in which the agent counted each item, as far as the fact shows them.
        var decimals: [SKU: Int] = [:]
        /// The id of a return that the agent also sent as a command.
        var returnID: Reference?
        /// Whether the database that held the fact was lost before the fact reached the ledger.
        var isLost = false
    }

    let index: Int
    let location: LocationID
    /// The durable rows, as of the agent's last commit.
    var rows: InMemoryAgentRows
    var core: Core?
    /// The number of starts so far, so that events meant for an earlier start are dropped.
    var life: UInt64 = 0
    let takesOver: Bool
    /// Whether this agent was started while another agent holds the store.
    let isSecond: Bool
    /// Whether an outage blocks all of the agent's messages.
    var isCutOff = false
    /// Whether messages currently pass between the agent and the cluster.
    var isReachable = false
    /// The offset of the agent's wall clock from the true time, in microseconds.
    var wallError: Int64
    var startedAt = WorldTime.zero
    var wake: WorldTime?
    /// The position that the agent's feed has reached, or nil if it follows none.
    var feedAfter: Position?
    var isFeeding = false
    /// The slot of the node that the agent calls, in a run with simulated nodes.
    var node = 0
    /// Earlier copies of the agent's database, which a fault may restore.
    var backups: [InMemoryAgentRows] = []
    /// Whether the database has been cloned or restored from a backup, so that two versions of it were in use.
    var isDuplicated = false
    /// Whether the simulation has already noticed that the agent is frozen.
    var isFrozenSeen = false
    /// Whether the ledger was restored from a backup during this agent's lifetime.
    var isClusterRestored = false
    /// Whether the agent has been abandoned, and is never started again.
    var isGone = false
    /// The facts for which tills have receipts, by sequence.
    var acknowledgedFacts: [UInt64: AcknowledgedFact] = [:]
    /// The unanswered till requests by ticket, which are retried after a crash.
    var open: [UInt64: TillRequest] = [:]
    var lastTicket: UInt64 = 0
    /// This store's sales, from which customers may return goods.
    var sales: [(id: SaleID, sku: SKU, quantity: Quantity)] = []

    init(
        index: Int,
        location: LocationID,
        rows: InMemoryAgentRows,
        takesOver: Bool,
        isSecond: Bool,
        wallError: Int64
    ) {
        self.index = index
        self.location = location
        self.rows = rows
        self.takesOver = takesOver
        self.isSecond = isSecond
        self.wallError = wallError
    }

    func lives(_ life: UInt64) -> Bool { core != nil && self.life == life }

    /// The instance id of the agent's database.
    var instance: Reference? {
        guard case .head(let head)? = rows.record(.head) else { return nil }
        return head.instance
    }

    var head: AgentHead? {
        guard case .head(let head)? = rows.record(.head) else { return nil }
        return head
    }
}
