import AgentCore
import Doubles
import Ledger
import LedgerStore
import StoreAgent
import TestSupport
import Testing

@Suite("One flipped bit in the write-ahead log of a killed agent")
struct DamagedLogTests {
    /// What a killed agent leaves, with a sale more in each copy.
    private func lives() async throws -> (folder: Folder, told: [String: TillAnswer]) {
        let folder = Folder()
        var left: Folder?
        var told: [String: TillAnswer] = [:]
        try await AgentService<EntryFactCodec>.run(folder.file(), TestCentre()) { service in
            try await eventually("ready") { try await service.isReady() }
            for number in 0..<6 {
                told["sale-\(number)"] = try await service.sell(1, "sale-\(number)")
            }
            left = folder.afterDeath()
        }
        return (try #require(left), told)
    }

    @Test("Nothing that a till was told is forgotten: it has all of it, or it refuses")
    func refusesOrKeeps() async throws {
        let (folder, told) = try await lives()
        let name = "agent.db-wal"
        let log = Folder.read(folder.file(name))
        #expect(log.count > 4_096 * 12)
        var random = SplitMix(seed: 3)
        var refused = 0
        for trial in 0..<60 {
            let copy = folder.afterDeath()
            var damaged = log
            // The head, the last frames, and anywhere.
            let place =
                switch trial % 3 {
                case 0: Int.random(in: 0..<32, using: &random)
                case 1: Int.random(in: log.count - 9_000..<log.count, using: &random)
                default: Int.random(in: 0..<log.count, using: &random)
                }
            damaged[place] ^= 1 << UInt8.random(in: 0..<8, using: &random)
            Folder.write(damaged, to: copy.file(name))
            do throws(StoreError) {
                let rows = try AgentFile.open(
                    copy.file(),
                    location: TestCentre.location,
                    instance: Reference(unchecked: "0123")
                )
                for (id, answer) in told {
                    let kept = try rows.fact(answering: RequestID(unchecked: id))?.till?.answer
                    #expect(kept == answer, "\(id) after a bit flipped at \(place)")
                }
            } catch {
                #expect(error.code == .corrupt, "\(error)")
                refused += 1
            }
        }
        #expect(refused > 40)
    }

    @Test("A last transaction that is torn, and was never told of, is no damage")
    func takesTornTails() async throws {
        let (folder, told) = try await lives()
        let log = Folder.read(folder.file("agent.db-wal"))
        let frame = 4_096 + 24
        // As if another sale had been on its way when the power went: frames without an end.
        let torn = log + log[(log.count - 3 * frame)..<(log.count - frame)]
        Folder.write(torn + [UInt8](repeating: 0, count: 5_000), to: folder.file("agent.db-wal"))
        let rows = try AgentFile.open(
            folder.file(),
            location: TestCentre.location,
            instance: Reference(unchecked: "0123")
        )
        #expect(try rows.head().sequence == UInt64(told.count))
    }
}
