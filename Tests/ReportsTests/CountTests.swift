import Counting
import Foundation
import Ledger
import LedgerAPI
import NodeInterface
import Reports
import Testing

@Suite struct CountTests {
    private let chain: Chain
    private let goods = (0..<40).map { SKU(unchecked: "g\($0)") }

    /// Gives Lisbon ten units each of 40 items, and lets a day pass.
    init() throws {
        chain = try Chain(units: 0, volumeDays: 8)
        for sku in goods {
            try chain.send(
                UpsertItem(sku: sku, title: "Good \(sku)", price: 100, currency: "EUR").command
            )
        }
        try chain.send(.receive(Receive(lines: goods.map { line($0, 10) })))
        pass(days: 1)
    }

    private func pass(days: UInt32) { chain.now = chain.now.advanced(by: .days(days)) }

    private func lists() async throws -> [CountList] {
        try await chain.run {
            $0.locations = [.lisbon]
        } _: {
            try $0.countLists(days: 2)
        }.value
    }

    private func count(
        _ sku: SKU,
        _ counted: Quantity,
        book: Quantity = 10,
        document: Reference? = nil
    ) throws {
        let line = CountLine(sku: sku, location: .lisbon, counted: counted, book: book)
        try chain.report(
            Fact(command: .count(Count(lines: [line], document: document))),
            at: .lisbon
        )
    }

    private func count(
        _ entry: CountList.Entry,
        of list: CountList,
        _ counted: Quantity,
        book: Quantity = 10
    ) throws {
        try count(
            entry.sku,
            counted,
            book: book,
            document: CountListDocument(day: list.day, reason: entry.reason).reference
        )
    }

    private func lastCount(of sku: SKU) async throws -> LastCount? {
        try await chain.run {
            $0.sku = sku
        } _: {
            try $0.lastCounts()
        }.value.first?.value
    }

    @Test func `a count dates its level with or without a difference, and nothing else does`()
        async throws
    {
        let counted = chain.now
        try count(goods[0], 10)
        try chain.send(
            Count(lines: [CountLine(sku: goods[1], location: .lisbon, counted: 8, book: 10)])
                .command
        )
        try chain.send(
            Adjust(lines: [line(goods[2], -1)], reason: Reference(unchecked: "lost")).command
        )
        try count(goods[3], 9, document: .copiedBalance)
        let outdated = CountLine(
            sku: goods[4],
            location: .lisbon,
            counted: 1,
            book: 10,
            bookVersion: 99
        )
        try chain.send(Count(lines: [outdated]).command, isRefused: true)
        pass(days: 3)
        var found: [LogTime?] = []
        for sku in goods[0...4] { found.append(try await lastCount(of: sku)?.time) }
        #expect(found == [counted, counted, nil, nil, nil])
        let all = try await chain.run { _ in
        } _: {
            try $0.lastCounts()
        }.value
        #expect(all.map(\.value.days) == Array(repeating: 4, count: 38) + [3, 3])
    }

    @Test func `goods that weren't found and negative stock lead the list, even after a delivery`()
        async throws
    {
        // The day's random items keep their own reason, so two others are needed.
        let drawn = try await lists()[0].entries.filter { $0.reason == .random }.map(\.sku)
        let others = goods.filter { !drawn.contains($0) }
        let order = try chain.order([line(others[0], 1)])
        try chain.send(ReportMissing(reservation: order, lines: [line(others[0], 1)]).command)
        try chain.sell([(others[1], 12, 100)])
        try chain.send(.receive(Receive(lines: [line(others[1], 20)])))
        let entries = try await lists()[0].entries
        #expect(
            Set(entries.prefix(2).map { "\($0.sku) \($0.reason)" }) == [
                "\(others[0]) notFound", "\(others[1]) negative",
            ]
        )
        #expect(entries.count == 20 && entries[2...4].map(\.sku) == drawn)
    }

    @Test func `a day's list stays the same while it is counted, and tomorrow's has other items`()
        async throws
    {
        let (today, tomorrow) = try await (lists()[0], lists()[1])
        #expect((today.day.description, today.ends) == ("2026-03-02", time("2026-03-03T00:00:00Z")))
        let chosen = tomorrow.entries.filter { $0.reason != .random }.map(\.sku)
        #expect(
            tomorrow.entries.count == 20 && Set(chosen).isDisjoint(with: today.entries.map(\.sku))
        )
        for (index, entry) in today.entries.enumerated() {
            try count(entry, of: today, 10)
            let now = try await lists()[0].entries
            #expect(
                now.count == 20
                    && now.filter { !$0.isCounted } == Array(today.entries[(index + 1)...])
            )
        }
        let before = try await lists()
        try chain.restart { try FileManager.default.removeItem(atPath: chain.path) }
        #expect(try await lists() == before)
    }

    @Test func `the setting sizes the list, and archived items and other stores stay off it`()
        async throws
    {
        try chain.send(SetSettings(dailyCounts: 50).command)
        try chain.sell([(goods[0], 10, 100)])
        var archive = UpsertItem(sku: goods[0], title: "Old", price: 100, currency: "EUR")
        archive.state = .archived
        try chain.send(archive.command)
        try chain.send(.receive(Receive(lines: [line(.tea, 5, at: .tokyo)])))
        #expect(Set(try await lists()[0].entries.map(\.sku)) == Set(goods.dropFirst()))
    }

    @Test
    func `accuracy comes from the random items alone, and a recount corrects a false difference`()
        async throws
    {
        let list = try await lists()[0]
        let random = list.entries.filter { $0.reason == .random }
        for entry in list.entries where entry.reason != .random { try count(entry, of: list, 7) }
        for (entry, counted) in zip(random, [10, 9, 9] as [Quantity]) {
            try count(entry, of: list, counted)
        }
        // A customer was carrying the third item's missing unit.
        try chain.sell([(random[2].sku, 1, 100)])
        let again = try #require(try await lists()[0].entries.first { !$0.isCounted })
        #expect((again.sku, again.reason) == (random[2].sku, .soldAfterCount))
        try count(again, of: list, 9, book: 8)

        let report = try await chain.run { _ in
        } _: {
            try $0.countResults()
        }.value
        let lisbon = try #require(report.stores.first { $0.location.id == .lisbon }).results
        #expect(
            [lisbon.random.counts, lisbon.random.right, lisbon.chosen.counts, lisbon.chosen.right]
                == [3, 2, 17, 0]
        )
        #expect(report.days.last == lisbon && report.stores.count == 3)
        let samples = try await chain.run { _ in
        } _: {
            try $0.accuracySamples()
        }.value
        #expect(samples.map { Int($0.value * 100) } == [66, 20, 93, 300])
        #expect(try await lists()[0].entries.allSatisfy(\.isCounted))
    }

    @Test func `stock whose history was dropped is still listed`() async throws {
        try chain.send(SetRetention(days: 8).command)
        for _ in 0..<30 {
            pass(days: 1)
            try chain.send(.receive(Receive(lines: [line(.tea, 1, at: .tokyo)])))
        }
        try chain.archive(isDropping: true)
        #expect(try await lists()[0].entries.count == 20)
    }
}
