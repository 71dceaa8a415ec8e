package import Access
package import Carts
package import GRPCWire
package import Ledger
import LedgerAPI
package import NIOCore
package import NodeInterface

/// The services of `estoque.v1` over one node: commands, reads and the cluster's state.
///
/// A request is decoded and checked on its connection's event loop and handed to the node; its
/// answer is written when the node's batch comes back, many answers in one flush. No task a call.
package struct LedgerServices: Sendable {
    let node: any LedgerNode
    /// The node's past and whole tables; nil for a node without.
    let queries: (any LedgerQueryService)?
    let limits: LedgerServiceLimits
    /// Whom the node knows; nil for a store's agent.
    let access: GrantTable?
    /// Who lets callers in; nil where everybody may do everything.
    let authorizer: Authorizer?
    /// The node's cart service, which HTTP shares.
    ///
    /// Without one, as at a store's agent, carts are refused.
    let carts: CartService?
    let trustedProxies: TrustedProxies
    /// Takes the audit trail and the access log.
    let requestLog: RequestLog?

    package init(
        node: any LedgerNode,
        queries: (any LedgerQueryService)?,
        access: GrantTable? = nil,
        authorizer: Authorizer? = nil,
        carts: CartService? = nil,
        trustedProxies: TrustedProxies = TrustedProxies(),
        requestLog: RequestLog? = nil,
        limits: LedgerServiceLimits = LedgerServiceLimits()
    ) {
        self.node = node
        self.queries = queries
        self.limits = limits
        self.access = access
        self.authorizer = authorizer
        self.carts = carts
        self.trustedProxies = trustedProxies
        self.requestLog = requestLog
    }

    /// Adds every method to `router`.
    package func register(in router: inout GRPCRouter) {
        registerCommands(in: &router)
        registerFacts(in: &router)
        registerBatch(in: &router)
        registerSession(in: &router)
        registerReads(in: &router)
        registerDocumentReads(in: &router)
        registerQueries(in: &router)
        registerCluster(in: &router)
        registerAccess(in: &router)
        router.observer = { trace($0) }
        if authorizer != nil { router.admission = { admit($0) } }
    }
}

/// Bounds on what one call may ask for.
package struct LedgerServiceLimits: Sendable {
    /// Commands in flight on one Session; those beyond are answered with OVERLOADED.
    package var commandsInFlightMax = 20_000
    /// A Session's message ends after so many bytes: gRPC's clients take 4 MiB unless they are told otherwise.
    package var sessionMessageBytesMax = 1 << 20
    /// A Batch's answers end after so many bytes; the words about the rest fit into 64 MiB with them.
    package var batchAnswerBytesMax = 60 << 20
    /// How long a call without a deadline of its own may take.
    package var timeout = TimeAmount.seconds(30)
    /// What a client is told to wait before it tries again.
    package var retryDelay = Milliseconds(50)

    package init() {}
}

extension LedgerServices {
    func deadline(of call: GRPCServerCall) -> NIODeadline {
        call.deadline ?? .now() + limits.timeout
    }

    /// Why a submitted request has no answer of the ledger.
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

    /// Nothing more is taken in; where a disk is the reason, it is named.
    private var overloaded: Problem {
        var problem = Problem.overloaded(retryDelay: limits.retryDelay)
        let status = node.status
        if let refusal = status.writeRefusal {
            problem.message = "\(status.id) can't write: \(refusal)"
        }
        return problem
    }

    /// What a connection is told for which there is no place.
    package func fullStatus(room names: [String]) -> GRPCStatus {
        let advice =
            names.isEmpty
            ? "no other node has told of room: raise --connections-max, or add a learner"
            : "there is room at \(names.joined(separator: ", "))"
        return GRPCStatus(
            Problem(
                reason: .tooManyConnections,
                message: "this node has as many connections as it serves; \(advice)",
                metadata: [MetadataName.room: names.joined(separator: " ")],
                retryDelay: limits.retryDelay
            )
        )
    }

    /// No leader did it, and perhaps another node knows one.
    var noLeader: Problem {
        let status = node.status
        var problem = Problem.notLeader(
            hint: status.leader.map { "\($0)" },
            retryDelay: limits.retryDelay
        )
        if let noLeaderReason = node.noLeaderReason {
            problem.message = noLeaderReason
        } else if status.isRemoved {
            problem.message = "this node was removed from its cluster; ask another"
        } else if !status.cluster.isEmpty, status.members.isEmpty {
            problem.message = "this node waits to be added to its cluster; ask another"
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

/// How an age is told: in whole milliseconds, rounded up, so that the bound stays true.
enum Staleness {
    static func milliseconds(_ staleness: TimeAmount) -> UInt64 {
        (UInt64(max(staleness.nanoseconds, 0)) + 999_999) / 1_000_000
    }
}

extension GRPCStatus {
    /// A problem in gRPC's terms; a refusal carries where it was applied.
    init(_ problem: Problem, of answer: Answer? = nil) {
        self.init(
            problem.code,
            problem.message,
            details: problem.statusBytes(of: answer)
        )
    }
}
