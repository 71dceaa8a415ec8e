import AgentCore
import AgentTesting
import Ledger
import Testing

@Suite struct `Seeded days of orders, sales and returns at two stores` {
    private func play(_ seed: UInt64, hasFaults: Bool) async -> TradingDay {
        var day = TradingDay(seed: seed)
        day.run(steps: 50, isOpen: false)
        for _ in 0..<8 {
            day.run(steps: 50, isOpen: true, hasFaults: hasFaults)
            await Task.yield()
        }
        for _ in 0..<20 {
            day.run(steps: 50, isOpen: false)
            if day.isQuiet { break }
        }
        return day
    }

    @Test(arguments: 1...8 as ClosedRange<UInt64>)
    func `connected tills never refund more than was paid, or take back more than was sold`(
        seed: UInt64
    ) async throws {
        var day = await play(seed, hasFaults: false)
        var refunded: [Reference: Int64] = [:]
        var returned: [String: Quantity] = [:]
        var refusals = 0
        for (request, origin) in day.origins {
            let answer = day.devices.compactMap { $0.reported[request] }.first
            guard var receipt = answer.receipt else {
                refusals += 1
                continue
            }
            if case .exchange(for: let back)? = receipt.detail { receipt = back }
            #expect(receipt.detail == .returned(.checked))
            let (basket, line) = (try #require(day.basket(origin)), receipt.lines[0])
            refunded[origin.id, default: 0] += receipt.payment?.amount.amount ?? 0
            returned["\(origin.id) \(line.sku)", default: 0] += line.quantity
            #expect(refunded[origin.id, default: 0] <= basket.paid?.first?.amount ?? 0)
            let sold = basket.lines.first { $0.sku == line.sku }?.units ?? 0
            #expect(returned["\(origin.id) \(line.sku)", default: 0] <= sold)
        }
        #expect(refusals >= 10 && refunded.count >= 10, "the day must have both results")
        #expect(day.cluster.conflicts.isEmpty)
        try expectAgreement(&day)
    }

    @Test(arguments: 1...8 as ClosedRange<UInt64>)
    func `takings and the journal agree despite lost answers, outages, full disks and crashes`(
        seed: UInt64
    ) async throws {
        var day = await play(seed, hasFaults: true)
        let details = day.devices.flatMap(\.reported.values).map { Optional($0).receipt?.detail }
        #expect(details.contains(.returned(.offline)), "the day must have unchecked returns")
        #expect(!day.cluster.conflicts.contains { $0.mismatch == .saleNotFound })
        try expectAgreement(&day)
    }

    private func expectAgreement(_ day: inout TradingDay) throws {
        #expect(LedgerAudit.check(day.cluster.state).isEmpty)
        for var device in day.devices {
            #expect(device.faults.isEmpty && device.operations.isEmpty)
            #expect(device.core.head.outboxDepth == 0)
            var scan = AgentScan(from: Takings())
            while !scan.isDone { try device.core.addTakings(of: Shop.day, &scan) }
            #expect(scan.value.amounts == day.cluster.takings(at: device.location))
            for sku in World.skus {
                #expect(
                    try device.core.stock(sku)?.onHand
                        == day.cluster.level(sku, device.location).onHand
                )
            }
        }
    }
}
