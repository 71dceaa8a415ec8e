package import Access
package import Carts
package import GRPCWire
package import Ledger
import LedgerAPI
package import NIOCore
package import NodeInterface
package import Reports

/// The gRPC services of `estoque.v1` for one node: commands, reads and the cluster's status.
///
/// A request is decoded and validated on its connection's event loop, and handed to the node. Answers are written when
/// the node finishes a batch, many in one flush. No Swift task is created per call.
package struct LedgerServices: Sendable {
    let node: any LedgerNode
    /// The service for history and table queries; nil if the node has none.
    let queries: (any LedgerQueryService)?
    let limits: LedgerServiceLimits
    /// The access grants that the node knows; nil for a store's agent.
    let access: GrantTable?
    /// The one-time codes that this node has made, shared with HTTP; nil for a store's agent.
    let tillCodes: TillCodes?
    /// The process's authorizer, whether or not it enforces roles now; nil with `--access open`.
    let installedAuthorizer: Authorizer?
    /// The node's cart service, shared with HTTP; if it is nil, as on a store's agent, cart commands are refused.
    let carts: CartService?
    let trustedProxies: TrustedProxies
    /// The destination of the audit trail and the access log.
    let requestLog: RequestLog?
    /// The node's reports, shared with HTTP; nil for a store's agent.
    let reports: ReportService?

    package init(
        node: any LedgerNode,
        queries: (any LedgerQueryService)?,
        access: GrantTable? = nil,
        tillCodes: TillCodes? = nil,
        authorizer: Authorizer? = nil,
        carts: CartService? = nil,
        trustedProxies: TrustedProxies = TrustedProxies(),
        requestLog: RequestLog? = nil,
        reports: ReportService? = nil,
        limits: LedgerServiceLimits = LedgerServiceLimits()
    ) {
        self.node = node
        self.queries = queries
        self.limits = limits
        self.access = access
        self.tillCodes = tillCodes
        installedAuthorizer = authorizer
        self.carts = carts
        self.trustedProxies = trustedProxies
        self.requestLog = requestLog
        self.reports = reports
    }

    /// The authorizer, or nil while roles aren't enforced.
    var authorizer: Authorizer? { installedAuthorizer?.ifEnforced }

    /// Adds every method to `router`.
    package func register(in router: inout GRPCRouter) {
        registerCommands(in: &router)
        registerFacts(in: &router)
        registerBatch(in: &router)
        registerSession(in: &router)
        registerReads(in: &router)
        registerDocumentReads(in: &router)
        registerMeasures(in: &router)
        registerQueries(in: &router)
        registerExpectedOrders(in: &router)
        registerReordering(in: &router)
        registerCounting(in: &router)
        registerCluster(in: &router)
        registerAccess(in: &router)
        registerTillCodes(in: &router)
        router.observer = { trace($0) }
        router.admission = { admit($0) }
        router.authenticatesCallers = { authorizer != nil }
    }
}

/// The limits for a single gRPC call.
package struct LedgerServiceLimits: Sendable {
    /// The maximum number of commands in flight on one Session; further commands are answered with `OVERLOADED`.
    package var commandsInFlightMax = 20_000
    /// A Session's response message is closed at this size, because gRPC clients accept only 4 MiB by default.
    package var sessionMessageBytesMax = 1 << 20
    /// The maximum size of a Batch's answers, which leaves space within 64 MiB for the errors that replace the rest.
    package var batchAnswerBytesMax = 60 << 20
    /// The timeout for a call that has no deadline of its own.
    package var timeout = TimeAmount.seconds(30)
    /// The retry delay that errors suggest to clients.
    package var retryDelay = Milliseconds(50)

    package init() {}
}

extension LedgerServices {
    func deadline(of call: GRPCServerCall) -> NIODeadline {
        call.deadline ?? .now() + limits.timeout
    }

    /// Converts the node's result into the ledger's answer or an error for the client.
    func result(_ result: SubmitResult) -> CommandResult {
        switch result {
        case .answered(let answer):
            .answered(answer)
        case .noLeader:
            .failed(noLeader)
        case .overloaded:
            .failed(overloaded)
        case .unreadable(let failure):
            .failed(problem(failure))
        case .unknown:
            .failed(.outcomeUnknown)
        }
    }

    /// The `OVERLOADED` error, whose message names the disk problem if that is the cause.
    private var overloaded: Problem {
        var problem = Problem.overloaded(retryDelay: limits.retryDelay)
        let status = node.status
        if let refusal = status.writeRefusal {
            problem.message = "\(status.id) can't write: \(refusal)"
        }
        return problem
    }

    /// Returns the status for a connection over the limit, naming the nodes that have free slots.
    package func fullStatus(room names: [String]) -> GRPCStatus {
        let advice =
            names.isEmpty
            ? "no other node has reported free slots: raise --connections-max, or add a learner"
            : "there are free slots at \(names.joined(separator: ", "))"
        return GRPCStatus(
            Problem(
                reason: .tooManyConnections,
                message: "this node has reached its connection limit; \(advice)",
                metadata: [MetadataName.room: names.joined(separator: " ")],
                retryDelay: limits.retryDelay
            )
        )
    }

    /// The error for a request that reached no leader, with a hint if this node knows who leads.
    var noLeader: Problem {
        let status = node.status
        var problem = Problem.notLeader(
            hint: status.leader.map { "\($0)" },
            retryDelay: limits.retryDelay
        )
        if let noLeaderReason = node.noLeaderReason {
            problem.message = noLeaderReason
        } else if status.isRemoved {
            problem.message = "this node was removed from its cluster; use another node"
        } else if !status.cluster.isEmpty, status.members.isEmpty {
            problem.message = "this node is waiting to be added to its cluster; use another node"
        }
        return problem
    }

    func problem(_ failure: ReadFailure) -> Problem {
        switch failure {
        case .tooStale(let staleness):
            .stale(
                age: staleness.map { Milliseconds(Staleness.milliseconds($0)) },
                retryDelay: limits.retryDelay
            )
        case .sessionAhead(let applied):
            .sessionAhead(applied: applied, retryDelay: limits.retryDelay)
        case .noQuorum where node.isStoreAgent:
            .notAtAgent(retryDelay: limits.retryDelay)
        case .noQuorum:
            .noQuorum(retryDelay: limits.retryDelay)
        case .notReady:
            .notReady(retryDelay: limits.retryDelay)
        case .overloaded:
            .overloaded(retryDelay: limits.retryDelay)
        case .volumeMissing(let text):
            .volumeMissing(text, retryDelay: limits.retryDelay)
        }
    }
}

/// Converts a staleness bound to whole milliseconds, rounding up so that it remains an upper bound.
enum Staleness {
    static func milliseconds(_ staleness: TimeAmount) -> UInt64 {
        (UInt64(max(staleness.nanoseconds, 0)) + 999_999) / 1_000_000
    }
}

extension GRPCStatus {
    /// Converts a `Problem` to a gRPC status; for a refusal, `answer` supplies the position at which it was applied.
    init(_ problem: Problem, of answer: Answer? = nil) {
        self.init(
            problem.code,
            problem.message,
            details: problem.statusBytes(of: answer)
        )
    }
}
