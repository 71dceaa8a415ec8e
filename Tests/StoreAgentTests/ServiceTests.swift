import AgentCore
import Doubles
import Ledger
import SQLiteSupport
import StoreAgent
import TestSupport
import Testing

@Suite("The agent as a service")
struct ServiceTests {
    typealias Service = AgentService<EntryFactCodec>

    private func with(
        _ folder: Folder,
        _ cluster: TestClusterConnection,
        _ body: (Service) async throws -> Void
    ) async throws {
        try await Service.run(folder.file(), cluster, body)
    }

    private func isReady(_ service: Service) async throws -> Bool { try await service.isReady() }

    private func sell(
        _ quantity: Quantity,
        _ id: String,
        _ service: Service
    ) async throws -> TillAnswer {
        try await service.sell(quantity, id)
    }

    @Test("Concurrent till requests are all answered, each with its own fact")
    func sellsTogether() async throws {
        let folder = Folder()
        let cluster = TestClusterConnection()
        try await with(folder, cluster) { service in
            try await eventually("ready") { try await isReady(service) }
            let answers = try await withThrowingTaskGroup(of: TillAnswer.self) { group in
                for till in 0..<200 {
                    group.addTask { try await sell(1, "till-\(till)", service) }
                }
                return try await group.reduce(into: []) { $0.append($1) }
            }
            let sequences = Set(
                answers.compactMap { answer in
                    if case .done(let receipt) = answer { receipt.sequence } else { nil }
                }
            )
            #expect(sequences.count == 200)
            try await eventually("synced") { await cluster.level.onHand == 800 }
            try await eventually("acknowledged") {
                try await service.status().head.outboxDepth == 0
            }
            let status = try await service.status()
            #expect(status.counts.sales == 200)
            #expect(status.cutOffSince == nil)
            #expect(status.oldestUnacknowledged == nil)
        }
        #expect(await cluster.violations.isEmpty)
    }

    @Test("Starting a new feed cancels the previous one, even if that one is silent")
    func followsOnce() async throws {
        let folder = Folder()
        let cluster = TestClusterConnection()
        try await with(folder, cluster) { service in
            try await eventually("ready") { try await isReady(service) }
            try await eventually("it follows") { await cluster.openFeeds == 1 }
            let first = await cluster.lastWaiter
            await cluster.clog()
            _ = try await sell(1, "a", service)
            try await eventually("a new feed starts") { await cluster.lastWaiter > first }
            try await eventually("the first has ended") { await cluster.openFeeds == 1 }
        }
    }

    @Test(
        "An offline agent sells from its allotment, and after a restart submits each sale exactly once"
    )
    func survivesStops() async throws {
        let folder = Folder()
        let cluster = TestClusterConnection()
        var first: TillAnswer?
        try await with(folder, cluster) { service in
            try await eventually("ready") { try await isReady(service) }
            await cluster.set(isReachable: false)
            try await eventually("cut off") { try await service.status().isCutOff }
            first = try await sell(2, "a", service)
            guard case .refused(.insufficientStock) = try await sell(999, "b", service) else {
                Issue.record("the agent sold beyond its allotment")
                return
            }
            #expect(try await service.stock(TestClusterConnection.tea)?.onHand == 998)
            #expect(try await service.status().head.outboxDepth == 1)
        }
        #expect(await cluster.factCount == 0)
        try await with(folder, cluster) { service in
            #expect(try await sell(2, "a", service) == first)
            await cluster.set(isReachable: true)
            try await eventually("synced") { await cluster.level.onHand == 998 }
        }
        #expect(await cluster.factCount == 1)
        #expect(await cluster.violations.isEmpty)
    }

    @Test("Every sale confirmed to a till survives a crash of the machine")
    func survivesDeath() async throws {
        let folder = Folder()
        let cluster = TestClusterConnection()
        var copies: [(Folder, TillAnswer)] = []
        try await with(folder, cluster) { service in
            try await eventually("ready") { try await isReady(service) }
            await cluster.set(isReachable: false)
            try await eventually("cut off") { try await service.status().isCutOff }
            for number in 0..<4 {
                let answer = try await sell(1, "sale-\(number)", service)
                copies.append((folder.afterDeath(), answer))
            }
        }
        for (number, (copy, answer)) in copies.enumerated() {
            try await with(copy, cluster) { service in
                let sequence = try await service.status().head.sequence
                #expect(sequence == UInt64(number) + 1)
                let again = try await sell(1, "sale-\(number)", service)
                #expect(again == answer)
            }
        }
    }

    @Test("The service handles each kind of till request and query")
    func doesWhatItSays() async throws {
        let folder = Folder()
        let cluster = TestClusterConnection()
        let tea = TestClusterConnection.tea
        let reason = Reference(unchecked: "CHECK")
        func id(_ text: String) -> RequestID { RequestID(unchecked: text) }
        func isDone(_ answer: TillAnswer) -> Bool {
            if case .done = answer { true } else { false }
        }
        try await with(folder, cluster) { service in
            try await eventually("ready") { try await isReady(service) }
            let one = [ItemLine(sku: tea, quantity: 1)]
            #expect(isDone(try await service.receive(one, id: id("1"))))
            #expect(isDone(try await service.adjust(one, reason: reason, id: id("2"))))
            #expect(isDone(try await service.markUnavailable(one, reason: reason, id: id("3"))))
            #expect(isDone(try await service.writeOff(one, reason: reason, id: id("4"))))
            let lines = [(sku: tea, counted: Quantity(990), book: Quantity?.none)]
            #expect(isDone(try await service.count(lines, id: id("5"))))
            let price = Money(amount: 1, currency: "EUR")
            #expect(isDone(try await service.setPrice(tea, price, id: id("6"))))
            #expect(try await service.stock(tea)?.price == price)
            #expect(
                try await service.items(matching: "grêen", limit: 50, groupsVariants: false).count
                    == 1
            )
            #expect(try await service.pickUps(after: nil, limit: 100, where: { _ in true }).isEmpty)
            #expect(try await service.transfers(after: nil, limit: 100).isEmpty)
            let none = ReservationID(unchecked: "none")
            #expect(
                try await service.fulfill(none, id: id("7")) == .refused(.reservationNotFound(none))
            )
            let move = TransferID(unchecked: "none")
            #expect(
                try await service.ship(move, id: id("8")) == .refused(.transferNotFound(move))
            )
            #expect(
                try await service.arrive(move, id: id("9")) == .refused(.transferNotFound(move))
            )
            let back = ReturnGoods(
                origin: .sale(SaleID(unchecked: "x")),
                lines: [ReturnLine(sku: tea, soldAt: TestClusterConnection.location, quantity: 1)]
            )
            #expect(isDone(try await service.returnGoods(back, id: id("10"))))
            try await eventually("synced") { await cluster.level.onHand == 991 }
        }
        #expect(await cluster.violations.isEmpty)
    }

    @Test("A stopped service fails all calls with AgentStopped")
    func endsClearly() async throws {
        let folder = Folder()
        var stopped: Service?
        try await with(folder, TestClusterConnection()) { stopped = $0 }
        let service = try #require(stopped)
        await #expect(throws: AgentStopped()) { _ = try await sell(1, "late", service) }
        await #expect(throws: AgentStopped()) { _ = try await service.status() }
    }

    @Test("Cancelling the serving task stops the agent")
    func endsWhenCancelled() async throws {
        let folder = Folder()
        let rows = try AgentFile.open(
            folder.file(),
            location: TestClusterConnection.location,
            instance: Reference(unchecked: "0123")
        )
        let service = try Service(
            rows: rows,
            codec: EntryFactCodec(),
            cluster: TestClusterConnection(),
            settings: AgentSettings()
        )
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await service.serve() }
            try await eventually("ready") { try await isReady(service) }
            group.cancelAll()
            try await group.waitForAll()
        }
        await #expect(throws: AgentStopped()) { _ = try await service.status() }
    }
}
