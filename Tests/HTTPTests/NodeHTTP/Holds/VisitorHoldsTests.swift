import Ledger
import NIOCore
import TestSupport
import Testing

@testable import Carts
@testable import Node

/// Tests `VisitorHolds`, which tracks anonymous visitors' holds, without a server.
@Suite struct VisitorHoldsTests {
    private static let start = NIODeadline.uptimeNanoseconds(5_000_000_000)

    private static func request(
        _ id: String,
        of client: String = "c",
        _ units: [SKU: Quantity] = ["tea": 1],
        replaces: ReservationID? = nil
    ) -> VisitorHolds.HoldRequest {
        VisitorHolds.HoldRequest(
            id: ReservationID(unchecked: id),
            client: client,
            units: units,
            replaces: replaces
        )
    }

    private static func take(
        _ holds: inout VisitorHolds,
        _ request: VisitorHolds.HoldRequest,
        promisable: [SKU: Quantity] = [:],
        after seconds: Int64 = 0
    ) -> VisitorHolds.LimitViolation? {
        let now = start + .seconds(seconds)
        return holds.take(request, until: now + .minutes(10), promisable: promisable, at: now)
    }

    @Test func `visitors may hold a whole unit of a measured item, whatever their share is`() {
        var holds = VisitorHolds(VisitorLimits(sharePercentMax: 50))
        var (first, second) = (Self.request("a", ["tea": 800]), Self.request("b", ["tea": 201]))
        first.measures["tea"] = Measure(unit: "kg", decimals: 3)
        second.measures = first.measures
        #expect(Self.take(&holds, first, promisable: ["tea": 1_200]) == nil)
        #expect(Self.take(&holds, second, promisable: ["tea": 1_200]) == .item("tea", left: 200))
    }

    @Test func `an address that holds its whole share leaves a share of the rest to the others`() {
        var holds = VisitorHolds(.standard)
        func take(
            _ id: String,
            of client: String,
            _ units: Quantity
        ) -> VisitorHolds.LimitViolation? {
            Self.take(
                &holds,
                Self.request(id, of: client, ["tea": units]),
                promisable: ["tea": 100]
            )
        }
        #expect(take("a", of: "greedy", 50) == nil)
        #expect(take("b", of: "greedy", 1) == .item("tea", left: 0))
        #expect(take("c", of: "second", 20) == nil)
        #expect(take("d", of: "third", 6) == .item("tea", left: 5))
    }

    @Test func `an unpaid order counts against its own address until it is due`() {
        var holds = VisitorHolds(.standard)
        let order = Self.request("a", ["tea": 5])
        holds.ordered(order, until: Self.start + .hours(1), at: Self.start)
        // Neither repeating the hold's requests nor replacing it ends the count.
        #expect(Self.take(&holds, order) == nil)
        holds.taken(order.id, until: Self.start)
        holds.extended(order.id, until: Self.start)
        holds.observe(order.id, .confirmed)
        let next = Self.request("b", replaces: order.id)
        #expect(Self.take(&holds, next, promisable: ["tea": 5], after: 9) == .item("tea", left: 0))
        let others = Self.request("c", of: "other", ["tea": 2])
        #expect(Self.take(&holds, others, promisable: ["tea": 5], after: 9) == nil)
        #expect(Self.take(&holds, next, promisable: ["tea": 5], after: 3_602) == nil)
    }

    @Test func `a hold from another node can't be confirmed beyond an address's limits`() {
        var holds = VisitorHolds(VisitorLimits(holdsPerClientMax: 2, sharePercentMax: 50))
        func confirm(_ request: VisitorHolds.HoldRequest) -> VisitorHolds.LimitViolation? {
            let found = holds.violation(
                ofConfirming: request,
                promisable: ["tea": 3],
                at: Self.start
            )
            if found == nil {
                holds.ordered(request, until: Self.start + .hours(1), at: Self.start)
            }
            return found
        }
        #expect(confirm(Self.request("a", ["tea": 5])) == nil)
        #expect(confirm(Self.request("b", ["tea": 2])) == .item("tea", left: 0))
        #expect(confirm(Self.request("c", ["mug": 1])) == nil)
        #expect(confirm(Self.request("d", ["pot": 1])) == .client(open: 2))
        #expect(confirm(Self.request("a", ["tea": 5])) == nil)
    }

    @Test(
        arguments: [
            VisitorLimits(holdsPerClientMax: 3), VisitorLimits(sharePercentMax: 50),
            VisitorLimits(holdsMax: 6),
            VisitorLimits(holdsPerClientMax: 4, sharePercentMax: 70, holdsMax: 9),
        ],
        0..<25 as Range<UInt64>
    )
    func `the tracking of visitors' holds agrees with a naive model on random operations`(
        limits: VisitorLimits,
        seed: UInt64
    ) {
        var random = SplitMix(seed: seed)
        var holds = VisitorHolds(limits)
        var naive = NaiveHolds(limits)
        let ids = (0..<24).map { ReservationID(unchecked: "r\($0)") }
        let skus: [SKU] = ["ash", "oak", "tea"]
        var now = Self.start
        var refusals = 0
        for step in 0..<400 {
            now = now + .milliseconds(.random(in: 0...900, using: &random))
            let id = random.pick(ids)
            let end = now + .milliseconds(.random(in: 1...20_000, using: &random))
            switch Int.random(in: 0...9, using: &random) {
            case 0...4:
                var request = Self.request(id.text, of: random.pick(["c1", "c2", "c3"]), [:])
                for sku in skus where request.units.isEmpty || random.once(in: 3) {
                    request.units[sku] = Quantity.random(in: 1...3, using: &random)
                }
                if random.once(in: 3) { request.replaces = random.pick(ids) }
                var promisable: [SKU: Quantity] = [:]
                for sku in skus where !random.once(in: 9) {
                    promisable[sku] = Quantity.random(in: 0...30, using: &random)
                }
                let expected = naive.take(request, until: end, promisable: promisable, at: now)
                let violation = holds.take(request, until: end, promisable: promisable, at: now)
                #expect(violation == expected, "step \(step)")
                if violation != nil { refusals += 1 }
            case 5:
                naive.refused(id)
                holds.refused(id)
            case 6:
                let told = random.once(in: 4) ? nil : end
                naive.taken(id, until: told)
                holds.taken(id, until: told)
            case 7:
                naive.extended(id, until: end)
                holds.extended(id, until: end)
            case 8:
                naive.forget(id)
                holds.forget(id)
            default:
                let states: [Reservation.State?] = [nil, .held, .held, .released, .confirmed]
                let state = random.pick(states)
                naive.observe(id, state)
                holds.observe(id, state)
            }
            let open = naive.count(at: now)
            #expect(holds.count(at: now) == open, "step \(step)")
        }
        #expect(refusals > 0)
        #expect(holds.count(at: now + .hours(1)) == 0)
    }

    @Test func `a hold counts against the client's limit until it expires, including extensions`() {
        var holds = VisitorHolds(VisitorLimits(holdsPerClientMax: 2))
        #expect(Self.take(&holds, Self.request("a")) == nil)
        #expect(Self.take(&holds, Self.request("b")) == nil)
        holds.taken("a", until: Self.start + .seconds(60))
        holds.taken("b", until: Self.start + .seconds(60))
        holds.extended("b", until: Self.start + .seconds(90))
        #expect(Self.take(&holds, Self.request("c"), after: 59) == .client(open: 2))
        #expect(Self.take(&holds, Self.request("c"), after: 61) == nil)
        #expect(Self.take(&holds, Self.request("d"), after: 89) == .client(open: 2))
        #expect(Self.take(&holds, Self.request("d"), after: 91) == nil)
    }

    @Test func `a hold can be replaced at the client's limit, but by only one hold at a time`() {
        var holds = VisitorHolds(VisitorLimits(holdsPerClientMax: 1))
        #expect(Self.take(&holds, Self.request("a")) == nil)
        holds.taken("a", until: Self.start + .minutes(10))
        #expect(Self.take(&holds, Self.request("b", replaces: "a")) == nil)
        #expect(Self.take(&holds, Self.request("c", replaces: "a")) == .client(open: 1))
        holds.refused("b")
        #expect(Self.take(&holds, Self.request("d")) == .client(open: 1))
        #expect(Self.take(&holds, Self.request("e", replaces: "a")) == nil)
        holds.taken("e", until: Self.start + .minutes(10))
        #expect(holds.count(at: Self.start) == 1)
    }

    @Test func `concurrent requests can't together exceed the visitors' share of an item`() {
        var holds = VisitorHolds(VisitorLimits(sharePercentMax: 50))
        // The node's available stock doesn't reflect any of these holds yet.
        let taken = (0..<40)
            .count {
                let violation = Self.take(&holds, Self.request("r\($0)"), promisable: ["tea": 10])
                return violation == nil
            }
        #expect(taken == 5)
        for number in 0..<5 { holds.observe(ReservationID(unchecked: "r\(number)"), .held) }
        // The available stock now reflects the five holds.
        let more = Self.take(&holds, Self.request("more"), promisable: ["tea": 5])
        #expect(more == .item("tea", left: 0))
        // Ten more units have been delivered.
        #expect(Self.take(&holds, Self.request("more"), promisable: ["tea": 15]) == nil)
    }

    @Test func `a late lookup that predates a hold doesn't free the hold's share`() {
        var holds = VisitorHolds(VisitorLimits(sharePercentMax: 50))
        #expect(Self.take(&holds, Self.request("a", ["tea": 5]), promisable: ["tea": 10]) == nil)
        holds.taken("a", until: Self.start + .minutes(10))
        holds.observe("a", .held)
        holds.observe("a", nil)
        #expect(
            Self.take(&holds, Self.request("b"), promisable: ["tea": 5]) == .item("tea", left: 0)
        )
    }

    @Test func `visitors may always hold one unit, and huge quantities don't overflow`() {
        var holds = VisitorHolds(VisitorLimits(sharePercentMax: 1))
        #expect(
            Self.take(&holds, Self.request("a", ["tea": 2]), promisable: ["tea": 1])
                == .item("tea", left: 1)
        )
        #expect(Self.take(&holds, Self.request("a"), promisable: ["tea": 1]) == nil)
        let many = Self.request("b", ["oak": .max / 200])
        #expect(Self.take(&holds, many, promisable: ["oak": .max]) == nil)
    }

    @Test func `holds that may have ended on another node are rechecked in batches, with pauses`() {
        var holds = VisitorHolds(VisitorLimits(holdsMax: 100))
        for number in 0..<100 { #expect(Self.take(&holds, Self.request("r\(number)")) == nil) }
        let violation = VisitorHolds.LimitViolation.node(open: 100)
        let first = holds.candidatesToRecheck(of: violation, from: "c", at: Self.start)
        #expect(first.count == HoldRotation.batchSizeMax)
        #expect(holds.candidatesToRecheck(of: violation, from: "c", at: Self.start) == [])
        let later = Self.start + HoldRotation.pause
        let second = holds.candidatesToRecheck(of: violation, from: "c", at: later)
        #expect(Set(first + second).count == 100)
        // Finding one hold that has ended allows the next batch at once.
        holds.observe(first[0], .released)
        #expect(holds.candidatesToRecheck(of: violation, from: "c", at: later) != [])
    }
}
