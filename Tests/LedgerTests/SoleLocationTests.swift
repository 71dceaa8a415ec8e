import Ledger
import Testing

/// Tests `JournalRow.soleLocation`, which routes journal rows to stores and so must never miss a location.
@Suite struct SoleLocationTests {
    private func soleLocation(_ row: JournalRow, _ scene: Scene) throws -> LocationID? {
        var bytes: [UInt8] = []
        row.encode(into: &bytes)
        return try JournalRow.soleLocation(of: bytes.span.bytes).flatMap(scene.state.location)?.id
    }

    private func locations(_ row: JournalRow, _ scene: Scene) -> Set<LocationID?> {
        var found = row.movements.map { scene.state.location($0.key.location)?.id }
        found += row.reservation?.lines.filter { $0.waiting < $0.requested }.map(\.location) ?? []
        if case .levels(let views)? = row.outcome { found += views.map(\.location) }
        if case .fact(let trace, actor: _, outcome: _) = row.cause {
            found.append(trace.mark.location)
        }
        return Set(found)
    }

    @Test(arguments: 1...4 as ClosedRange<UInt64>)
    func `only sales and new holds at a single location have a sole location`(
        seed: UInt64
    )
        throws
    {
        let scene = try RandomHistory(seed: seed, steps: 800).scene
        var kinds = Set<JournalRow.Kind>()
        for row in scene.state.journal {
            let all = locations(row, scene)
            let isSimple = row.kind == .sell || row.kind == .reserve && row.document == nil
            let sole = try soleLocation(row, scene)
            #expect(sole == (isSimple && all.count == 1 ? all.first ?? nil : nil), "\(row)")
            if sole != nil { kinds.insert(row.kind) }
        }
        #expect(kinds == [.sell, .reserve])
    }

    @Test func `the sole location of a sale that a store reports is that store`() throws {
        var scene = Scene.withStore()
        var chain = Chain()
        scene.run(chain.submit(.sale(1, as: "a")))
        let row = try #require(scene.state.journal.last { $0.kind == .sell })
        #expect(locations(row, scene) == [.north])
        #expect(try soleLocation(row, scene) == .north)
    }
}
