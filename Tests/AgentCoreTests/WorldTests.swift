import AgentCore
import AgentTesting
import Ledger
import Testing

/// Seeded simulations which check that, whatever the faults, the ledger ends up with exactly the facts on the receipts.
@Suite("Seeded simulations of agents and a ledger")
struct WorldTests {
    private static let seeds: [UInt64] = Array(1...6)

    @Test(
        "Agents and the ledger agree in the end despite lost, late and repeated messages, outages and crashes",
        arguments: seeds
    )
    func faults(seed: UInt64) async {
        var world = World(seed: seed, plan: World.Plan())
        await finish(&world)
        world.expectAgreement()
        world.expectNothingOversold()
    }

    @Test(
        "Agents and the ledger agree in the end although disks fill up at random moments",
        arguments: seeds
    )
    func fullDisks(seed: UInt64) async {
        var plan = World.Plan()
        plan.hasFullDisks = true
        var world = World(seed: seed, plan: plan)
        await finish(&world)
        #expect(world.devices.contains { $0.refusedForSpace > 0 })
        world.expectAgreement()
        world.expectNothingOversold()
    }

    @Test(
        "Agents and the ledger agree in the end despite overdrawn sales and lost goods",
        arguments: seeds
    )
    func losses(seed: UInt64) async {
        var plan = World.Plan()
        plan.policy = .overdraw
        plan.hasLosses = true
        var world = World(seed: seed, plan: plan)
        await finish(&world)
        world.expectAgreement()
    }

    @Test(
        "Agents and the ledger agree in the end although allotments are revoked during outages",
        arguments: seeds
    )
    func revocations(seed: UInt64) async {
        var plan = World.Plan()
        plan.hasRevocations = true
        var world = World(seed: seed, plan: plan)
        await finish(&world)
        world.expectAgreement()
    }

    @Test(
        "Agents and the ledger agree in the end although the ledger is restored from backups",
        arguments: seeds
    )
    func backups(seed: UInt64) async {
        var plan = World.Plan()
        plan.hasBackups = true
        plan.hasRevocations = seed % 2 == 0
        var world = World(seed: seed, plan: plan)
        await finish(&world)
        world.expectAgreement()
    }

    @Test(
        "Every cloned or restored agent database either matches the ledger's chain or freezes",
        arguments: seeds
    )
    func copies(seed: UInt64) async {
        var plan = World.Plan()
        plan.hasClones = true
        var world = World(seed: seed, plan: plan)
        await finish(&world)
        world.expectClonesDetected()
        world.expectNothingOversold()
    }

    /// Runs a simulation with faults and then without, yielding periodically so that other tests get the thread.
    private func finish(_ world: inout World) async {
        for _ in 0..<16 {
            world.run(steps: 50)
            await Task.yield()
        }
        let facts = world.devices.map(\.core.head.sequence)
        #expect(facts.contains { $0 > 10 }, "the run must produce facts to be meaningful")
        world.isHealing = true
        world.run(steps: 400)
    }
}

extension World {
    /// Checks that all outboxes are empty, all tills are answered, both sides have the same stock, and the ledger is
    /// valid.
    mutating func expectAgreement() {
        for violation in LedgerAudit.check(cluster.state) { Issue.record("\(violation)") }
        for index in devices.indices {
            expectAgreement(of: index)
        }
    }

    private mutating func expectAgreement(of index: Int) {
        var device = devices[index]
        for fault in device.faults { Issue.record("\(fault)") }
        #expect(device.core.head.frozen == nil)
        #expect(device.core.head.outboxDepth == 0)
        #expect(device.operations.isEmpty, "every till is answered")
        guard let agent = cluster.agent(device.location) else {
            Issue.record("not registered")
            return
        }
        #expect(agent.lastSequence == device.core.head.sequence)
        #expect(agent.factCount == device.core.head.sequence)
        #expect(agent.lastHash == device.core.head.hash)
        expectReported(&device)
        for sku in Self.skus {
            let level = cluster.level(sku, device.location)
            guard let stock = stock(&device, sku) else {
                Issue.record("the mirror lacks \(sku)")
                continue
            }
            #expect(stock.onHand == level.onHand)
            #expect(stock.unavailable == level.unavailable)
            expectAllotments(stock, sku, device)
        }
    }

    private func stock(_ device: inout Device, _ sku: SKU) -> AgentStock? {
        do throws(CrashingRows.Death) {
            return try device.core.stock(sku)
        } catch {
            return nil
        }
    }

    /// Checks that the agent's usable allotment doesn't exceed the ledger's, and equals it unless the ledger was
    /// restored.
    private func expectAllotments(_ stock: AgentStock, _ sku: SKU, _ device: Device) {
        let allotment = cluster.allotment(sku, device.location)
        let open = allotment.map { $0.epoch == device.core.head.epoch ? $0.open : 0 } ?? 0
        #expect(stock.usableAllotment <= max(0, open))
        if backups == 0 { #expect(stock.usableAllotment == max(0, open)) }
    }

    /// Checks that each fact for which a till has a receipt is in the journal exactly once.
    private func expectReported(_ device: inout Device) {
        var marks: Set<UInt64> = []
        for row in cluster.state.journal {
            guard case .fact(let trace, actor: _, outcome: _) = row.cause,
                trace.mark.location == device.location
            else { continue }
            let isNew = marks.insert(trace.mark.sequence).inserted
            #expect(isNew, "each fact is applied once")
        }
        #expect(marks.count == Int(device.core.head.sequence))
        var sequences: Set<UInt64> = []
        for (id, answer) in device.reported {
            guard case .done(let receipt) = answer, receipt.sequence > 0 else { continue }
            let isNew = sequences.insert(receipt.sequence).inserted
            #expect(isNew, "\(id) shares its fact with another request")
            #expect(
                marks.contains(receipt.sequence),
                "\(id) has a receipt, but isn't in the ledger"
            )
        }
    }

    /// Checks that no stock level ever went negative, which must hold without losses and overdrawn sales.
    func expectNothingOversold() {
        for row in cluster.state.journal {
            for movement in row.movements {
                let isFine = movement.after.available >= 0 && movement.after.onHand >= 0
                #expect(isFine, "\(row.kind) at \(row.position.rawValue): \(movement)")
            }
        }
    }

    /// Checks that no two devices continue diverging copies of one chain undetected.
    mutating func expectClonesDetected() {
        for violation in LedgerAudit.check(cluster.state) { Issue.record("\(violation)") }
        for shop in Self.shops {
            let same = devices.filter { $0.location == shop }
            let agent = cluster.agent(shop)
            for device in same where !device.isFrozen {
                // A device that isn't frozen must have exactly the ledger's chain.
                #expect(device.core.head.sequence == agent?.lastSequence)
                #expect(device.core.head.hash == agent?.lastHash)
                #expect(device.faults.isEmpty)
            }
        }
    }
}
