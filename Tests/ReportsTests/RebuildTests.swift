import Foundation
import Ledger
import NodeInterface
import Reports
import SQLiteSupport
import TestSupport
import Testing

/// The reports' file, which must give the same answers however and whenever it was filled.
@Suite struct RebuildTests {
    /// The money and units that the test itself adds up.
    private struct Books: Equatable {
        var units: Quantity = 0
        var net: Int64 = 0
    }

    private func trade(
        _ chain: Chain,
        steps: Int,
        _ books: inout Books,
        _ random: inout SplitMix
    ) throws {
        for _ in 0..<steps {
            chain.now = chain.now.advanced(
                by: Milliseconds(.random(in: 0...20_000_000, using: &random))
            )
            let store = [LocationID.lisbon, .tokyo, .santiago][.random(in: 0..<3, using: &random)]
            let skus = [SKU.tea, .pot, .cup].shuffled(using: &random).prefix(
                .random(in: 1...3, using: &random)
            )
            let lines = skus.map {
                (
                    sku: $0, units: Quantity.random(in: 1...4, using: &random),
                    price: Int64.random(in: 50...999, using: &random)
                )
            }
            switch Int.random(in: 0..<6, using: &random) {
            case 0, 1:
                try chain.send(
                    .receive(Receive(lines: lines.map { line($0.sku, $0.units, at: store) }))
                )
            case 2:
                try chain.send(
                    chain.reserve(lines.map { line($0.sku, $0.units, at: store) }),
                    isRefused: nil
                )
            default:
                let discount = Int64.random(in: 0...49, using: &random)
                let claimed = chain.now.earlier(
                    by: Milliseconds(.random(in: 0...200_000_000, using: &random))
                )
                let sale = try chain.sell(lines, at: store, claimed: claimed, discount: discount)
                books.units += lines.reduce(0) { $0 + $1.units }
                books.net += lines.reduce(-discount) { $0 + $1.units * $1.price }
                guard discount.isMultiple(of: 5) else { continue }
                let back = lines.map { ReturnLine(sku: $0.sku, soldAt: store, quantity: 1) }
                try chain.send(
                    .returnGoods(
                        ReturnGoods(origin: .sale(sale), lines: back, refund: chain.payment(1))
                    )
                )
                books.net -= 1
            }
        }
    }

    /// Returns every report of the last year as text.
    private func everything(_ chain: Chain) async throws -> [String] {
        let year = try await chain.run {
            $0.days = 365
        } _: { reader in
            [
                "\(try reader.salesByDay())", "\(try reader.salesByStore())",
                "\(try reader.salesByProduct(rankedBy: "EUR"))",
                "\(try reader.stockouts())", "\(try reader.refusedDemand())",
            ]
        }
        return year.value + [
            try await chain.run {
                $0.days = 1
            } _: {
                "\(try $0.idleStock())"
            }.value
        ]
    }

    private func tradedChain(seed: UInt64 = 1, steps: Int = 120) throws -> Chain {
        let chain = try Chain(units: 6)
        var (books, random) = (Books(), SplitMix(seed: seed))
        try trade(chain, steps: steps, &books, &random)
        return chain
    }

    @Test(arguments: 1...4 as ClosedRange<UInt64>)
    func `a file that was filled step by step equals a rebuilt one, and the tills' own sums`(
        seed: UInt64
    ) async throws {
        let chain = try Chain(units: 6)
        var (books, random) = (Books(), SplitMix(seed: seed))
        for round in 0..<12 {
            try trade(chain, steps: .random(in: 0...25, using: &random), &books, &random)
            if round.isMultiple(of: 5) { try chain.restart() }
            let total = try await chain.total()
            #expect(Books(units: total.units, net: total["EUR"].net) == books)
        }
        let parts = try await chain.run {
            $0.days = 365
        } _: {
            [
                try $0.salesByStore().map(\.figures),
                try $0.salesByProduct(rankedBy: nil).map(\.value),
            ]
        }
        for rows in parts.value { #expect(rows.reduce(0) { $0 + $1["EUR"].net } == books.net) }
        let followed = try await everything(chain)
        try FileManager.default.removeItem(atPath: chain.path)
        #expect(try await everything(chain) == followed)
    }

    @Test(arguments: [
        "garbage", "truncated", "another version", "another history", "a longer history",
    ])
    func `a file that can't be trusted is rebuilt`(fault: String) async throws {
        let chain = try tradedChain()
        let expected = try await everything(chain)
        let other = try tradedChain(seed: 2, steps: fault == "a longer history" ? 200 : 40)
        _ = try await other.total()
        try other.restart()
        try chain.restart {
            let url = URL(filePath: chain.path)
            switch fault {
            case "garbage": try Data(repeating: 7, count: 20_000).write(to: url)
            case "truncated": try Data(contentsOf: url).prefix(9_000).write(to: url)
            case "another version":
                try Connection(path: chain.path, mode: .write, busyMilliseconds: 0)
                    .execute("PRAGMA user_version = 99; DROP TABLE sale")
            default: try Data(contentsOf: URL(filePath: other.path)).write(to: url)
            }
        }
        #expect(try await everything(chain) == expected)
    }

    @Test(arguments: [false, true])
    func `no changed page gives a wrong figure`(losingChecksums: Bool) async throws {
        let chain = try Chain(units: 20_000)
        try chain.sell([(.tea, 12_345, 1)])
        #expect(try await chain.total().units == 12_345)
        try chain.restart {
            // SQLite stores 12,345 as the bytes 30 39, and the file is still well-formed with 70 39.
            let url = URL(filePath: chain.path)
            let stored = [UInt8](try Data(contentsOf: url))
            let changed = stored.replacing([0x30, 0x39], with: [0x70, 0x39])
            try #require(changed != stored)
            try Data(changed).write(to: url)
            if losingChecksums { try FileManager.default.removeItem(atPath: chain.path + "-sums") }
        }
        #expect(try await chain.total().units == 12_345)
    }

    @Test func `an intact file is continued after a restart`() async throws {
        let chain = try longChain()
        #expect(try await chain.total().units == 2_500)
        // A rebuild would need three batches, and there is time for only one.
        try chain.restart(slice: .zero, timeout: .zero)
        #expect(try await chain.total().units == 2_500)
    }

    @Test func `a report during the first reading waits or is refused, and is never partial`()
        async throws
    {
        let chain = try longChain()
        try chain.restart(slice: .zero, timeout: .zero)
        let failure = await #expect(throws: QueryFailure.self) { try await chain.total() }
        guard case .summing(1..<100)? = failure else {
            Issue.record("the report failed with \(String(describing: failure))")
            return
        }
        try chain.restart(slice: .zero) { try FileManager.default.removeItem(atPath: chain.path) }
        #expect(try await chain.total().units == 2_500)
    }

    private func longChain() throws -> Chain {
        let chain = try Chain(units: 10_000)
        let sales = [Command](repeating: .sell(Sell(lines: [line(.tea, 1)])), count: 100)
        for _ in 0..<25 { try chain.send(.batch(Batch(commands: sales))) }
        return chain
    }

    @Test func `a node has no file until a report is requested`() async throws {
        let chain = try Chain()
        try chain.store()
        chain.service.catchUp()
        _ = try await chain.service.labels(of: [])
        #expect(!FileManager.default.fileExists(atPath: chain.path))
    }

    @Test func `an eager node reads its journal before any report is requested`() async throws {
        let chain = try tradedChain()
        try chain.store()
        let service = ReportService(path: chain.path, readers: chain.readers, isEager: true)
        service.catchUp()
        _ = try await service.labels(of: [])
        let file = try Connection(path: chain.path, mode: .write, busyMilliseconds: 1_000)
        #expect(try file.integer("SELECT count(*) FROM sale") != 0)
    }

    @Test func `a rebuild reads the rows that have moved into volumes`() async throws {
        let chain = try tradedChain()
        try chain.send(.setRetention(SetRetention(days: 8)))
        chain.now = chain.now.advanced(by: Milliseconds(2 * 86_400_000))
        try chain.sell([(.tea, 1, 650)])
        let expected = try await everything(chain)
        try chain.archive()
        #expect(try await everything(chain) == expected)
        try FileManager.default.removeItem(atPath: chain.path)
        #expect(try await everything(chain) == expected)
    }

    @Test(arguments: [false, true])
    func
        `after rows were dropped, a report says where its history starts, and still finds idle stock`(
            wasBehind: Bool
        ) async throws
    {
        let chain = try Chain()
        if wasBehind { _ = try await chain.total() }
        try chain.send(.setRetention(SetRetention(days: 8)))
        try chain.sell([(.tea, 7, 650)])
        chain.now = time("2026-03-20T12:00:00Z")
        try chain.sell([(.tea, 1, 650)])
        // The horizon never passes the day of the previous write.
        chain.now = time("2026-03-21T12:00:00Z")
        try chain.send(.receive(Receive(lines: [line(.pot, 1)])))
        try chain.archive(isDropping: true)
        chain.now = time("2026-03-25T12:00:00Z")
        #expect(try await chain.total().units == 1)
        let report = try await chain.run {
            $0.days = 5
        } _: {
            try $0.idleStock()
        }
        #expect(report.progress.historyStart == time("2026-03-20T12:00:00Z"))
        #expect(report.value.count == 9)
    }
}
