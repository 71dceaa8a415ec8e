import Ledger
import NodeInterface
import Testing

@testable import Node
@testable import Replica

/// The availability that online customers are shown for stores that have an agent.
@Suite struct ShelfAvailabilityTests {
    private static let watermark = SalesWatermark(
        time: LogTime(microseconds: 900),
        position: Position(10)
    )

    /// Returns a store's stock level; the store's agent, if it has one, last reported at time 100.
    private func shelf(
        _ id: String,
        onHand: Quantity,
        allotment: Quantity = 0,
        connected: Bool?,
        since: UInt64 = 5
    ) -> LocatedLevel {
        let location = Location(
            id: LocationID(unchecked: id),
            name: id,
            kind: .store,
            priority: 0,
            sellsOnline: true,
            state: .active,
            version: 1
        )
        var agent = StoreAgent(
            location: location.id,
            epoch: 1,
            instance: Reference(unchecked: "a"),
            settings: StoreSettings(),
            lastSeen: LogTime(microseconds: 100)
        )
        agent.knownThrough = agent.lastSeen
        (agent.link.isConnected, agent.link.since) = (connected == true, Position(since))
        let place = LocationInfo(location, agent: connected == nil ? nil : agent)
        var level = StockLevel()
        (level.onHand, level.allotted) = (onHand, allotment)
        return LocatedLevel(place: place, level: level, allotment: allotment)
    }

    private func shown(_ levels: LocatedLevel..., at location: String? = nil) -> String {
        let view = ItemView(item: Item(blank: SKU(unchecked: "tea")), levels: levels)
        let shown = Availability(
            view,
            at: location.map(LocationID.init(unchecked:)),
            watermark: Self.watermark
        )
        return
            "\(shown.available) \(shown.guaranteed) \(shown.isConnected) \(shown.knownThrough?.microseconds ?? 0)"
    }

    @Test func `units allotted to a store are shown as available, but not as guaranteed`() {
        #expect(
            shown(shelf("a", onHand: 7, allotment: 7, connected: true), at: "a") == "7 0 true 900"
        )
        #expect(
            shown(shelf("a", onHand: 10, allotment: 8, connected: false), at: "a")
                == "10 2 false 100"
        )
        #expect(shown(shelf("a", onHand: 10, connected: nil), at: "a") == "10 10 true 0")
    }

    @Test
    func `a disconnected store makes the total availability stale only if that store has units`() {
        let connected = shelf("a", onHand: 7, allotment: 7, connected: true)
        #expect(shown(connected, shelf("b", onHand: 0, connected: false)) == "7 0 true 900")
        #expect(
            shown(connected, shelf("b", onHand: 3, allotment: 2, connected: false))
                == "10 1 false 100"
        )
        #expect(
            shown(shelf("a", onHand: 0, connected: true), shelf("b", onHand: 3, connected: nil))
                == "3 3 true 0"
        )
    }

    @Test func `the sales watermark does not apply to a store that connected after it`() {
        let late = shelf("a", onHand: 7, allotment: 7, connected: true, since: 11)
        #expect(shown(late) == "7 0 true 100" && shown(late, at: "a") == "7 0 true 100")
    }
}
