import Ledger
import Testing

/// How many holds an entry ends when more are due than it should take.
@Suite struct PacedExpiryTests {
    /// Holds of so many lines each, in the order in which they have run out by the scene's clock.
    private func crowd(_ lengths: [Int]) -> Scene {
        var scene = Scene.stocked()
        let goods = (0..<(lengths.max() ?? 0)).map { SKU(unchecked: "good-\($0)") }
        for sku in goods { scene.run(.item(sku), .receive(.line(1_000, sku))) }
        for (number, length) in lengths.enumerated() {
            let hold = Reserve(
                reservation: ReservationID(unchecked: "r-\(number)"),
                owner: Owner(kind: .customer, reference: Reference(unchecked: "somebody")),
                lines: goods.prefix(length).map { .line(1, $0) },
                ttl: Milliseconds(1_000)
            )
            scene.run(.reserve(hold))
        }
        scene.clock += 2_000_000
        return scene
    }

    /// How many holds each of these entries ends: `t` is a tick, `r` a request.
    private func ended(by entries: String, _ scene: inout Scene) -> [Int] {
        entries.map { kind in
            let stamp = LogTime(microseconds: scene.clock)
            let request = Request(
                id: RequestID(unchecked: "paced-\(scene.state.header.position.rawValue)"),
                actor: Actor(unchecked: "till"),
                command: .receive(.line(1))
            )
            var entry =
                kind == "t"
                ? LedgerEntry(stamp: stamp, content: .tick) : .request(request, stamp: stamp)
            entry.pacesExpiry = true
            let before = scene.state.journal.count
            _ = scene.apply(entry)
            #expect(LedgerAudit.check(scene.state) == [])
            return scene.state.journal.dropFirst(before).count { $0.kind == .expire }
        }
    }

    @Test(arguments: [
        (holds: 16, lines: 1, entries: "rr", counts: [16, 0]),
        (holds: 100, lines: 1, entries: "rrrtrt", counts: [16, 1, 1, 64, 1, 17]),
        (holds: 12, lines: 40, entries: "rrtt", counts: [2, 1, 7, 2]),
        (holds: 3, lines: 64, entries: "rrr", counts: [1, 1, 1]),
        (holds: 7, lines: 65, entries: "rrrtt", counts: [1, 0, 0, 4, 2]),
        (holds: 3, lines: 300, entries: "trtt", counts: [1, 0, 1, 1]),
    ])
    func `portions stay the same for ever`(holds: Int, lines: Int, entries: String, counts: [Int]) {
        var scene = crowd(Array(repeating: lines, count: holds))
        #expect(ended(by: entries, &scene) == counts)
    }

    @Test(arguments: [1, 4, 5, 40, 64, 65])
    func `requests end as many as are said to be certain`(lines: Int) {
        var scene = crowd(Array(repeating: lines, count: 18))
        let certain = [false, true].map {
            ExpiryBatchSize(isPaced: true, isTick: false, isBehind: $0).certainHolds(
                linesMax: lines
            )
        }
        #expect(ended(by: "rr", &scene) == certain)
    }

    @Test func `short holds wait behind a long one, which is as good as expired`() throws {
        var scene = crowd([65, 65, 1])
        #expect(ended(by: "rr", &scene) == [1, 0])
        let long = ReservationID(unchecked: "r-1")
        let request = Request(
            id: RequestID(unchecked: "late"),
            actor: Actor(unchecked: "till"),
            command: .fulfill(long)
        )
        var entry = LedgerEntry.request(request, stamp: LogTime(microseconds: scene.clock))
        entry.pacesExpiry = true
        #expect(scene.apply(entry).answer?.outcome == .refused(.reservationExpired(long)))
        #expect(LedgerAudit.check(scene.state) == [])
        #expect(try scene.reservation(ReservationID(unchecked: "r-2")).state == .held)
        #expect(ended(by: "r", &scene) == [1])
    }

    @Test func `an entry that doesn't pace ends as many as the first release`() {
        var scene = crowd([65, 65, 65, 65, 65, 65] + Array(repeating: 1, count: 251))
        scene.run(.receive(.line(1)))
        #expect(scene.state.journal.count { $0.kind == .expire } == 256)
    }

    @Test func `an entry of consensus amid a crowd makes no hold overdue`() {
        var scene = crowd(Array(repeating: 1, count: LedgerLimits.expiriesPerEntryMax + 1))
        scene.pass(milliseconds: 0)
        scene.state.header.position = Position(scene.state.header.position.rawValue + 1)
        #expect(LedgerAudit.check(scene.state) == [])
    }
}
