import Ledger

/// The agent's connection state and its calls in flight, none of which survives a restart.
struct ClusterLink: Sendable {
    /// The purpose of a call, which decides how its answer is handled.
    enum Purpose: Equatable, Sendable {
        case register
        /// A submission of the facts from `after + 1` to `through`, or a heartbeat if `after` equals `through`.
        case submit(after: UInt64, through: UInt64, bytes: Int)
        case grant([SKU])
        case page
        case items([EditedItem])
        case edit(UInt64)
        /// A step of the open return with this request id.
        case returnGoods(RequestID)
        /// The lookup of the number in the unchecked return that has this sequence.
        case resolve(UInt64)
    }

    struct OpenCall: Sendable {
        let id: UInt64
        let purpose: Purpose
        let since: Milliseconds
    }

    /// Whether the driver reports a connection to the cluster.
    var isConnected = false
    /// Whether the agent has registered since the last failure.
    var isUp = false
    /// Whether the agent is offline, and so decides till requests without waiting for grants.
    var isCutOff = true
    var calls: [OpenCall] = []
    /// The sequence of the last fact that was sent.
    var sentThrough: UInt64 = 0
    /// The number of facts that may be in flight, which starts small and is then set by the ledger.
    var credit = 16
    var retryAt: Milliseconds?
    var backoff = Backoff()
    /// The time at which the outbox last shrank or stopped being empty.
    var progressAt = Milliseconds(0)
    var lastSubmission: Milliseconds?
    /// Whether the feed has been requested since the last registration.
    var isFollowing = false
    private var lastCall: UInt64 = 0

    mutating func open(_ purpose: Purpose, at time: Milliseconds) -> UInt64 {
        lastCall += 1
        calls.append(OpenCall(id: lastCall, purpose: purpose, since: time))
        return lastCall
    }

    /// Removes and returns the call with this id, or returns nil if the answer is late or a duplicate.
    mutating func close(_ id: UInt64) -> OpenCall? {
        guard let index = calls.firstIndex(where: { $0.id == id }) else { return nil }
        return calls.remove(at: index)
    }

    func has(_ isMeant: (Purpose) -> Bool) -> Bool {
        calls.contains { isMeant($0.purpose) }
    }

    var submissionCount: Int {
        calls.count { if case .submit = $0.purpose { true } else { false } }
    }

    var inFlightFacts: Int {
        calls.reduce(0) { sum, call in
            guard case .submit(let after, let through, _) = call.purpose else { return sum }
            return sum + Int(clamping: through - after)
        }
    }

    var inFlightBytes: Int {
        calls.reduce(0) { sum, call in
            if case .submit(_, _, let bytes) = call.purpose { sum + bytes } else { sum }
        }
    }

    /// The number of facts that may be sent now, given that at least one may always be in flight.
    var freeCredit: Int { max(0, max(1, credit) - inFlightFacts) }

    var isGranting: Bool { has { if case .grant = $0 { true } else { false } } }

    /// Makes the next heartbeat due as soon as the outbox is empty.
    mutating func reportSoon() { lastSubmission = nil }

    /// Forgets the calls in flight, so that late answers are ignored, and requires a new registration.
    mutating func renew() {
        isUp = false
        isFollowing = false
        calls = []
    }
}

/// The progress of a full download of the mirror.
struct MirrorSync: Sendable {
    /// The position of the agent's registration, at which the feed begins.
    let base: Position
    /// The sequence of the agent's last fact that the feed or the registration has shown.
    var known: UInt64
    /// The position that the feed has reached.
    var position: Position
    /// The latest position of any page.
    var through: Position
    var table: MirrorTable? = .items
    var token: String?
    /// Whether the ledger was restored, so that its allotments replace the agent's and any row may be gone.
    let isOfRestoredLedger: Bool
    /// The recalled units of each item, as the pages and the feed have reported them.
    var recalls: [SKU: Quantity] = [:]
    /// The measures of the items that the pages have had so far.
    var measures = Measures()

    init(base: Position, known: UInt64, isOfRestoredLedger: Bool) {
        self.base = base
        self.known = known
        position = base
        through = base
        self.isOfRestoredLedger = isOfRestoredLedger
    }

    /// The kinds of the old mirror that are dropped entirely.
    ///
    /// Documents close, but items, offers and levels disappear only when the ledger is restored.
    var dropped: Set<AgentKey.Kind> {
        let documents: Set<AgentKey.Kind> = [.reservation, .transfer, .purchaseOrder]
        return isOfRestoredLedger ? documents.union([.item, .offer, .level]) : documents
    }
}

/// A till's request that may have to wait for a grant.
struct WaitingSale: Sendable {
    /// The request, under first SKUs.
    let request: TillRequest
    /// The request as the till sent it, if it may differ from ``request``.
    var untranslated: TillRequest?
    let digest: UInt64
    /// The tickets of all calls that sent this request, each of which gets the answer.
    var tickets: [UInt64]
    let deadline: Milliseconds
    /// The id of the grant call that decides this request, or nil if no grant has been requested yet.
    var grantCall: UInt64?
}
