import Ledger
import Testing

/// Tests how many holds one entry expires when many are overdue.
@Suite struct PacedExpiryTests {
    /// Returns a scene with overdue holds that have these numbers of lines, in the order of their expiry.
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

    /// Applies one entry per letter, `t` for a tick and `r` for a request, and returns how many holds each expires.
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
            entry.featureVersion = .pacedExpiry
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
    func `ticks and requests expire fixed numbers of overdue holds`(
        holds: Int,
        lines: Int,
        entries: String,
        counts: [Int]
    ) {
        var scene = crowd(Array(repeating: lines, count: holds))
        #expect(ended(by: entries, &scene) == counts)
    }

    @Test(arguments: [1, 4, 5, 40, 64, 65])
    func `a request expires as many holds as certainHolds predicts`(lines: Int) {
        var scene = crowd(Array(repeating: lines, count: 18))
        let certain = [false, true].map {
            ExpiryBatchSize(isPaced: true, isTick: false, isBehind: $0).certainHolds(
                linesMax: lines
            )
        }
        #expect(ended(by: "rr", &scene) == certain)
    }

    @Test
    func `an overdue hold with many lines delays later expiries, but commands treat it as expired`()
        throws
    {
        var scene = crowd([65, 65, 1])
        #expect(ended(by: "rr", &scene) == [1, 0])
        let long = ReservationID(unchecked: "r-1")
        let request = Request(
            id: RequestID(unchecked: "late"),
            actor: Actor(unchecked: "till"),
            command: .fulfill(long)
        )
        var entry = LedgerEntry.request(request, stamp: LogTime(microseconds: scene.clock))
        entry.featureVersion = .pacedExpiry
        #expect(scene.apply(entry).answer?.outcome == .refused(.reservationExpired(long)))
        #expect(LedgerAudit.check(scene.state) == [])
        #expect(try scene.reservation(ReservationID(unchecked: "r-2")).state == .held)
        #expect(ended(by: "r", &scene) == [1])
    }

    @Test func `an entry without paced expiry expires 256 holds, whatever their size`() {
        var scene = crowd([65, 65, 65, 65, 65, 65] + Array(repeating: 1, count: 251))
        scene.run(.receive(.line(1)))
        #expect(scene.state.journal.count { $0.kind == .expire } == 256)
    }

    @Test
    func `the audit accepts a backlog of overdue holds after a Raft entry that has no command`() {
        var scene = crowd(Array(repeating: 1, count: LedgerLimits.expiriesPerEntryMax + 1))
        scene.pass(milliseconds: 0)
        scene.state.header.position = Position(scene.state.header.position.rawValue + 1)
        #expect(LedgerAudit.check(scene.state) == [])
    }
}
