import Ledger
import TestSupport
import Testing

/// The north has ten apples, eight of them allotted to its connected agent; the south and the depot are empty.
@Suite struct ParcelTests {
    var scene: Scene
    var chain: Chain

    init() { (scene, chain) = Scene.chain() }

    private mutating func route(_ lines: ItemLine..., named: [StockLine] = []) -> Answer {
        scene.send(
            .reserve(
                Reserve(
                    reservation: .first,
                    owner: .ann,
                    lines: named,
                    ttl: Milliseconds(60_000),
                    unplaced: lines,
                    placement: .split
                )
            )
        )
    }

    @Test(arguments: [(FeatureVersion.thirdRelease, LocationID.north), (.fourthRelease, .depot)])
    mutating func `one location that has everything beats the chain's priority`(
        version: FeatureVersion,
        apples: LocationID
    ) throws {
        scene.featureVersion = version
        scene.run(.receive(.line(5, at: .depot), .line(5, .pear, at: .depot)))
        _ = route(.of(1), .of(1, .pear))
        #expect(try scene.outstanding() == [.line(1, at: apples), .line(1, .pear, at: .depot)])
    }

    @Test mutating func `a location that sends a named line sends the rest too`() throws {
        scene.run(.receive(.line(5, at: .depot), .line(5, .pear, at: .depot)))
        _ = route(.of(1), named: [.line(1, .pear, at: .depot)])
        #expect(try scene.outstanding() == [.line(1, .pear, at: .depot), .line(1, at: .depot)])
    }

    @Test mutating func `an allotment is recalled to save a parcel`() throws {
        scene.run(.receive(.line(3, at: .south)))
        #expect(route(.of(5)).levelsToRecall.map(\.location) == [.north])
        scene.report(&chain, .returning(8))
        _ = route(.of(5))
        #expect(try scene.outstanding() == [.line(5)])
    }

    @Test mutating func `a cart that keeps its units recalls an allotment that exceeds the shelf`()
    {
        scene.run(.reserve(.first, .line(2)), .adjust(.line(-1)))
        var again = Request(.reserve(.second, .line(2), replaces: .first))
        again.movesUnchangedLines = true
        #expect(scene.send(again).levelsToRecall.map(\.location) == [.north])
    }

    @Test mutating func `a connected location beats an offline store`() throws {
        try scene.disconnectStore()
        scene.run(.receive(.line(1, at: .depot)))
        _ = route(.of(1))
        #expect(try scene.outstanding() == [.line(1, at: .depot)])
    }

    @Test(arguments: [
        ([StockLine.line(1, at: .depot)], true), ([.line(1), .line(1, at: .south)], true),
        ([.line(1)], false),
    ])
    mutating func `a visitor picks up at one store`(lines: [StockLine], isRefused: Bool) {
        scene.run(.receive(.line(1, at: .south), .line(1, at: .depot)))
        scene.run(
            .reserve(
                Reserve(reservation: .first, owner: .ann, lines: lines, ttl: Milliseconds(60_000))
            )
        )
        let confirm = Request(
            id: RequestID(unchecked: "c"),
            actor: Actor(unchecked: "anonymous/web"),
            command: .confirm(.first, for: .collector)
        )
        #expect(scene.send(confirm).outcome.isRefusal == isRefused)
    }

    /// The larger chains exhaust the search's budget.
    @Test(arguments: [8, 300])
    func `the chosen locations have everything, and in a small chain no fewer do`(count: Int) {
        var random = SplitMix(seed: 7)
        for _ in 0..<(count > 8 ? 3 : 200) {
            let wanted = (0..<12).map { _ in Quantity.random(in: 1...4, using: &random) }
            let candidates = (0..<count).map { _ in
                ParcelPlan.Candidate(
                    units: wanted.map { _ in random.pick([0, 0, 1, 4]) },
                    isConnected: random.once(in: 2)
                )
            }
            func covers(_ chosen: [Int]) -> Bool {
                wanted.indices.allSatisfy { line in
                    chosen.reduce(0) { $0 + candidates[$1].units[line] } >= wanted[line]
                }
            }
            guard covers(Array(candidates.indices)) else { continue }
            let chosen = ParcelPlan.choose(wanted, from: candidates)
            #expect(covers(chosen))
            guard count <= 8 else { continue }
            let fewest = (0..<1 << count).filter { set in
                covers(candidates.indices.filter { set >> $0 & 1 == 1 })
            }.map(\.nonzeroBitCount).min()
            #expect(chosen.count == fewest)
        }
    }
}
