import AgentCore
import AgentTesting
import Doubles
import Ledger
import Testing

/// Requests, recalls and missing goods at a shop whose agent holds its whole shelf.
extension Shop {
    static let customer = Recipient(name: "Ana", contact: "ana@example.com", address: "")

    static func withWholeShelf() -> Shop { withCheckedReturns(AgentSettings()) }

    /// Recalls the tea as a node does, confirms an order for it, and waits until the agent has refilled.
    mutating func recallAndOrder(_ quantity: Quantity) -> ReservationID {
        let all = ItemLine(sku: Self.tea, quantity: level().allotted)
        cluster.apply(.recallAllotment(RecallAllotment(location: Self.location, lines: [all])))
        settle()
        let id = order([Self.line(quantity)], recipient: Self.customer)
        pass(core.settings.refillDelay.rawValue)
        return id
    }

    /// Cuts the connection, and lets the ledger know.
    mutating func goOffline() {
        cut()
        countAsOffline()
    }

    /// Makes the ledger count the shop as offline, as after a recall that it answered too late.
    mutating func countAsOffline() {
        let silence = DisconnectStore(
            location: Self.location,
            expectedVersion: cluster.agent(Self.location)?.version ?? 0,
            knownThrough: core.head.lastSeenTime
        )
        #expect(!cluster.apply(.disconnectStore(silence)).isRefusal)
    }

    /// Places a request at the offline shop.
    mutating func request(_ quantity: Quantity, _ sku: SKU = Shop.tea) -> ReservationID {
        let id = ReservationID(unchecked: "request-\(mint())")
        var hold = Reserve(
            reservation: id,
            owner: Owner(kind: .customer, reference: Reference(unchecked: id.text)),
            lines: [Self.line(quantity, sku)],
            ttl: LedgerLimits.ttlMax
        )
        hold.mayRequest = true
        cluster.apply(.reserve(hold))
        cluster.apply(.confirm(Confirm(reservation: id, order: nil, recipient: Self.customer)))
        #expect(booked(id)?.state == .requested)
        return id
    }

    /// Cancels tea of an order, or all of it, once the shop has answered.
    mutating func cancel(_ id: ReservationID, _ quantity: Quantity? = nil) {
        var release = Release(reservation: id, lines: quantity.map { [Self.line($0)] } ?? [])
        release.waitsForStore = true
        cluster.apply(.release(release))
        #expect(booked(id)?.wait?.stores == [Self.location])
    }

    mutating func handOver(_ id: ReservationID, _ quantity: Quantity) -> TillAnswer? {
        submit(.fulfill(Fulfill(reservation: id, lines: [Self.line(quantity)])))
    }

    @discardableResult
    mutating func reportMissing(_ id: ReservationID, _ quantity: Quantity) -> TillAnswer? {
        submit(.reportMissing(ReportMissing(reservation: id, lines: [Self.line(quantity)])))
    }

    /// Returns an order as the ledger has it.
    func booked(_ id: ReservationID) -> Reservation? { cluster.state.reservation(id) }

    var submissions: [OutboxSubmission] {
        madeCalls.compactMap { if case .submit(let made) = $0.payload { made } else { nil } }
    }
}
