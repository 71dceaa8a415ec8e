import Ledger

/// The agent's connection state and its calls in flight, none of which survives a restart.
struct ClusterLink: Sendable {
    /// What a call is for.
    enum Purpose: Equatable, Sendable {
        case register
        /// Facts after the first and through the last number; equal: none, only how things stand.
        case submit(after: UInt64, through: UInt64, bytes: Int)
        case grant([SKU])
        case page
        case items([EditedItem])
        case edit(UInt64)
    }

    struct OpenCall: Sendable {
        let id: UInt64
        let purpose: Purpose
        let since: Milliseconds
    }

    /// The driver's word.
    var isConnected = false
    /// Registered since the last failure.
    var isUp = false
    /// Nothing has been answered since the last failure: what tills ask is decided here.
    var isCutOff = true
    var calls: [OpenCall] = []
    /// Facts up to here were sent.
    var sentThrough: UInt64 = 0
    /// Facts that may be under way, as the ledger said last; few, until it has.
    var credit = 16
    var retryAt: Milliseconds?
    var backoff = Backoff()
    /// When the outbox last got shorter, or began to fill.
    var progressAt = Milliseconds(0)
    var lastSubmission: Milliseconds?
    /// Whether the feed was asked for since the link came up.
    var isFollowing = false
    private var lastCall: UInt64 = 0

    mutating func open(_ purpose: Purpose, at time: Milliseconds) -> UInt64 {
        lastCall += 1
        calls.append(OpenCall(id: lastCall, purpose: purpose, since: time))
        return lastCall
    }

    /// The open call with this id, which it isn't any more then; nil: late, or twice.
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

    /// How many facts may be sent now; one at least may be under way.
    var freeCredit: Int { max(0, max(1, credit) - inFlightFacts) }

    var isGranting: Bool { has { if case .grant = $0 { true } else { false } } }

    /// Has the next heartbeat sent as soon as the outbox is empty.
    mutating func reportSoon() { lastSubmission = nil }

    /// The agent has to register before anything else; answers that are still to come mean nothing.
    mutating func renew() {
        isUp = false
        isFollowing = false
        calls = []
    }
}

/// The progress of a full download of the mirror.
struct MirrorSync: Sendable {
    /// Where the feed begins: the position of the agent's registration.
    let base: Position
    /// The agent's own facts that the feed has shown, or that the registration knew of.
    var known: UInt64
    /// Where the feed is.
    var position: Position
    /// The latest position of any page.
    var through: Position
    var table: MirrorTable? = .items
    var token: String?
    /// Then the ledger's counts of rights take the place of the agent's, and any row may be gone.
    let isOfRestoredLedger: Bool
    /// What the ledger wants back, of the rights that pages and feed told of.
    var recalls: [SKU: Quantity] = [:]

    init(base: Position, known: UInt64, isOfRestoredLedger: Bool) {
        self.base = base
        self.known = known
        position = base
        through = base
        self.isOfRestoredLedger = isOfRestoredLedger
    }

    /// The books of which nothing stays: documents end, while no ledger forgets an item, an offer or a level.
    var dropped: Set<AgentKey.Kind> {
        isOfRestoredLedger
            ? [.reservation, .transfer, .item, .offer, .level] : [.reservation, .transfer]
    }
}

/// A sale for which rights were asked.
struct WaitingSale: Sendable {
    let request: TillRequest
    let digest: UInt64
    /// Whoever asked for it, each to be answered.
    var tickets: [UInt64]
    let deadline: Milliseconds
    /// The grant that decides about it; nil: none was asked for yet.
    var grantCall: UInt64?
}
