import AgentCore
import Doubles
import Ledger
import StoreAgent
import TestSupport
import Testing

/// Tests an agent on a disk that is really full, using a small file system mounted for the test.
@Suite(
    "An agent on a full disk",
    .enabled(if: SmallDisk.isAvailable, "only root can mount a file system")
)
struct FullDiskTests {
    typealias Service = AgentService<EntryFactCodec>

    /// Sells one unit at a time until the disk is full, which takes a while if the write-ahead log has space left.
    private func sellOut(_ service: Service, _ name: String) async throws -> [String: TillAnswer] {
        var reported: [String: TillAnswer] = [:]
        for number in 0..<5_000 {
            let id = "\(name)-\(number)"
            let answer = try await service.sell(1, id)
            if case .unavailable(let trouble) = answer {
                guard case .diskFull = trouble else { break }
                return reported
            }
            reported[id] = answer
        }
        Issue.record("the disk never filled")
        return reported
    }

    @Test(
        "On a full disk an agent serves reads, restarts, loses no confirmed sale, and sells again once space is freed"
    )
    func goesOn() async throws {
        let disk = try SmallDisk(bytes: 8 << 20)
        let file = disk.path + "/agent.sqlite"
        let cluster = TestClusterConnection()
        var reported: [String: TillAnswer] = [:]
        try await Service.run(file, cluster) { service in
            try await eventually("ready") { try await service.isReady() }
            try disk.fill()
            reported = try await sellOut(service, "first")
            let status = try await service.status()
            #expect(status.trouble == .diskFull(disk.path))
            #expect(try await service.stock(TestClusterConnection.tea) != nil)
            for (id, answer) in reported { #expect(try await service.sell(1, id) == answer) }
        }
        try await Service.run(file, cluster) { service in
            #expect(try await service.stock(TestClusterConnection.tea) != nil)
            for (id, answer) in reported { #expect(try await service.sell(1, id) == answer) }
            reported.merge(try await sellOut(service, "second")) { first, _ in first }
            try disk.free()
            try await eventually("it sells again") {
                guard case .done = try await service.sell(1, "last") else { return false }
                return true
            }
            let done = reported.values.count { if case .done = $0 { true } else { false } } + 1
            try await eventually("the outbox is empty") {
                guard await cluster.factCount >= UInt64(done) else { return false }
                return try await service.status().head.outboxDepth == 0
            }
            #expect(await cluster.level.onHand == 1_000 - Quantity(done))
        }
        #expect(await cluster.violations.isEmpty)
    }
}
