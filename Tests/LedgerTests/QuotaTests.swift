import Ledger
import Testing

@Suite struct QuotaTests {
    /// Returns a scene in which one owner has the maximum number of open reservations, inserted directly.
    private func full() -> Scene {
        var scene = Scene.stocked()
        for number in 0..<LedgerLimits.openHoldsPerOwnerMax {
            scene.state.setReservation(
                Reservation(
                    id: ReservationID(unchecked: "held-\(number)"),
                    owner: .ann,
                    state: number == 0 ? .held : .confirmed,
                    lines: [],
                    expireTime: LogTime(microseconds: .max),
                    maxExpireTime: LogTime(microseconds: .max),
                    orderReference: nil,
                    version: 1
                ),
                previous: nil
            )
        }
        return scene
    }

    @Test func `an owner at the quota of open holds can replace a hold but not add one`() {
        var scene = full()
        let limit = LedgerLimits.openHoldsPerOwnerMax
        #expect(
            scene.send(.reserve(.first, .line(1))).outcome
                == .refused(.holdQuotaExceeded(.ann, limit: limit))
        )
        #expect(scene.send(.reserve(.second, .line(1), owner: .bob)).outcome.reservation != nil)
        let swap = Command.reserve(
            .third,
            .line(1),
            replaces: ReservationID(unchecked: "held-0")
        )
        #expect(scene.send(swap).outcome.reservation?.state == .held)
        #expect(scene.state.openHolds(of: .ann) == limit)
    }

    @Test func `an expired hold counts against its owner's quota again only after it is confirmed`()
    {
        var scene = Scene.stocked()
        scene.run(.reserve(.first, .line(1), ttl: 1))
        #expect(scene.state.openHolds(of: .ann) == 1)
        scene.pass(milliseconds: 1)
        #expect(scene.state.openHolds(of: .ann) == 0)
        scene.run(.confirm(.first))
        #expect(scene.state.openHolds(of: .ann) == 1)
        scene.run(.release(.first))
        #expect(scene.state.openHolds(of: .ann) == 0)
    }
}
