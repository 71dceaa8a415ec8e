import Ledger
import Testing

extension LocationID {
    static let depot = LocationID(unchecked: "depot")
}

extension Recipient {
    static let collector = Recipient(name: "Rui", contact: "rui@example.com")
}

extension Command {
    static func request(
        _ id: ReservationID,
        _ lines: StockLine...,
        unplaced: [ItemLine] = []
    ) -> Command {
        .reserve(
            Reserve(
                reservation: id,
                owner: .ann,
                lines: lines,
                ttl: Milliseconds(60_000),
                unplaced: unplaced,
                placement: .split,
                mayRequest: true
            )
        )
    }

    static func confirm(_ id: ReservationID, for recipient: Recipient) -> Command {
        .confirm(Confirm(reservation: id, recipient: recipient))
    }

    static func move(
        _ lines: StockLine...,
        to destination: LocationID,
        withGoods: Bool = false,
        force: Bool = false,
        byCustomer: Bool = false
    ) -> Command {
        .moveOrder(
            MoveOrder(
                reservation: .first,
                destination: destination,
                lines: lines,
                bringsGoods: withGoods,
                force: force,
                byCustomer: byCustomer
            )
        )
    }

    /// Returns a cancellation that doesn't wait for an offline store.
    static func forceRelease(_ id: ReservationID, _ lines: StockLine...) -> Command {
        .release(Release(reservation: id, lines: lines, force: true))
    }

    static func notFound(_ lines: StockLine...) -> Command {
        .reportMissing(ReportMissing(reservation: .first, lines: lines))
    }
}

extension Scene {
    /// Returns the scene of ``withConnectedStore()`` with an empty warehouse, which is tried last.
    static func chain() -> (Scene, Chain) {
        var (scene, chain) = Scene.withConnectedStore()
        scene.run(
            .upsertLocation(
                UpsertLocation(id: .depot, name: "Depot", kind: .warehouse, priority: 200)
            )
        )
        return (scene, chain)
    }

    /// The first order's lines, as their outstanding units.
    func outstanding() throws -> [StockLine] {
        try reservation(.first).lines.filter { $0.outstanding > 0 }.map {
            .line($0.outstanding, $0.sku, at: $0.location)
        }
    }

    func isAtRisk(_ id: ReservationID = .first) throws -> Bool {
        var state = state
        return state.isAtRisk(try reservation(id))
    }
}
