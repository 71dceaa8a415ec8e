import AgentCore
import Foundation
import Ledger
import Synchronization
import TestSupport
import Testing

@testable import StoreSources

/// Tables as tills have them: several rows for an item, several locations, and movements that change.
@Suite final class DebeziumTableTests {
    private let booked = Booked()
    private let destination: MemoryDestination
    private var position = 0
    private var reader: DebeziumReader?

    private static let balances = "[store.balances]\ntable = 'stock'\n"
    private static let depots = balances + "key = ['id']\n"
    private static let movements =
        "[store.movements]\ntable = 'moves'\nprice = 'price'\ndocument = 'doc'\n"
    private static let heartbeat = #"{"ts_ms":5000}"#

    init() { destination = booked.destination() }

    /// Books events with a new reader, as after a restart, or with the last one.
    private func post(_ events: [String], _ sections: String, restarts: Bool = true) async throws {
        let directory = try TemporaryDirectory()
        defer { extendLifetime(directory) }
        try Data("0123456789abcdef".utf8).write(to: URL(filePath: directory.path("secret")))
        let store = try settings(
            "debeziumSecretFile = 'secret'\ncurrency = 'EUR'\nrefresh = '1ms'\n\(sections)",
            in: directory.path
        )
        let body = Data("[\(events.joined(separator: ","))]".utf8)
        #expect(try await DebeziumInbox(store, destination: destination).receive(body))
        var current = (restarts ? nil : reader) ?? DebeziumReader(store, destination: destination)
        current.nextComparison = .now
        while try await !current.read() {}
        reader = current
    }

    /// Returns an event at the next position; `row` and `before` are pairs such as `id=1 sku=A`.
    private func event(
        _ operation: String,
        _ table: String,
        _ row: String,
        before: String? = nil,
        snapshot: String = "false",
        schema: String = "public",
        time: Int = 1_000,
        at place: String? = nil
    ) -> String {
        func json(_ pairs: String?) -> String {
            guard let pairs else { return "null" }
            let members = pairs.split(separator: " ").map {
                "\"\($0.replacing("=", with: "\":\""))\""
            }
            return "{\(members.joined(separator: ","))}"
        }
        position += 1
        let (old, new) = operation == "d" ? (row, nil) : (before, row) as (String?, String?)
        return """
            {"op":"\(operation)","before":\(json(old)),"after":\(json(new)),"source":{"db":"till","schema":"\(schema)",\
            "table":"\(table)","snapshot":"\(snapshot)","ts_ms":\(time),\(place ?? "\"lsn\":\(position)")}}
            """
    }

    private func snapshot(_ table: String, _ rows: [String], time: Int = 1_000) -> [String] {
        rows.enumerated().map { index, row in
            let part = index == rows.count - 1 ? "last" : index == 0 ? "first" : "true"
            return event("r", table, row, snapshot: part, time: time)
        }
    }

    private func sale(_ id: Int, _ operation: String = "c", quantity: Int = 1) -> String {
        event(operation, "moves", "id=\(id) sku=A quantity=\(quantity) price=2 doc=r\(id)")
    }

    private func failure(_ events: [String], _ sections: String) async -> String {
        let error = await #expect(throws: SourceError.self) {
            try await self.post(events, sections)
        }
        return error?.description ?? ""
    }

    // MARK: Balances

    @Test func `an item's rows are added up, and a deleted one is found by its key`() async throws {
        let events =
            snapshot("stock", ["id=1 sku=A quantity=4", "id=2 sku=A quantity=50"]) + [
                event("u", "stock", "id=2 sku=A quantity=49"),
                event("u", "stock", "id=1 sku=B quantity=4"), event("d", "stock", "id=2"),
            ]
        for event in events + events { try await post([event], Self.depots) }
        #expect(
            booked.lines == [
                "count A 54", "adjustment A -1 SOURCE", "adjustment A -4 SOURCE", "count B 4",
                "adjustment A -49 SOURCE",
            ]
        )
    }

    @Test(arguments: ["r", "c"])
    func `a second row of an item stops the store unless there is a key`(operation: String) async {
        let rows = ["id=1 sku=A quantity=4", "id=2 sku=A quantity=4"]
        let events =
            operation == "r" ? snapshot("stock", rows) : rows.map { event("c", "stock", $0) }
        #expect(await failure(events, Self.balances).contains("several rows for A"))
        #expect(booked.lines.isEmpty)
    }

    @Test(arguments: ["id=1", "id=1 sku=0 quantity=0"])
    func `a deletion that doesn't name its item is quarantined unless there is a key`(
        row: String
    ) async throws {
        let events = snapshot("stock", ["id=1 sku=7 quantity=4"]) + [event("d", "stock", row)]
        try await post(events, Self.balances)
        #expect(booked.lines.map { $0.contains("primary key") } == [false, true])
    }

    @Test(arguments: [balances, depots])
    func `only the rows that the filter admits count`(sections: String) async throws {
        let rows = ["id=1 sku=A quantity=4 depot=x", "id=2 sku=A quantity=50 depot=y"]
        let changes = [
            event("u", "stock", "id=2 sku=A quantity=49 depot=y"),
            event("u", "stock", "id=1 sku=A quantity=4 depot=y", before: rows[0]),
        ]
        try await post(snapshot("stock", rows) + changes, sections + "where = { depot = 'x' }")
        #expect(booked.lines == ["count A 4", "adjustment A -4 SOURCE"])
    }

    @Test func `rows from before a truncation or a new snapshot no longer count`() async throws {
        let first = snapshot("stock", ["id=1 sku=A quantity=4", "id=2 sku=A quantity=5"])
        let reload = [event("t", "stock", ""), event("c", "stock", "id=3 sku=A quantity=7")]
        try await post(first + reload + reload, Self.depots)
        try await post(
            snapshot("stock", ["id=4 sku=A quantity=1", "id=5 sku=A quantity=1"], time: 2_000),
            Self.depots
        )
        #expect(
            booked.lines.filter { !$0.hasPrefix("quarantine") } == [
                "count A 9", "adjustment A -2 SOURCE", "adjustment A -5 SOURCE",
            ]
        )
    }

    @Test func `floating point is rounded to the item's step`() async throws {
        let sections = Self.balances + "[store.products]\ntable = 'stock'\nunit = 'unit'"
        var findings = Findings()
        findings.products = [
            Product(sku: SKU(unchecked: "A"), title: "A", attributes: [], unit: "kg")
        ]
        try await destination.take(findings)
        try await post([event("u", "stock", "sku=A unit=kg quantity=9.950000000000001")], sections)
        #expect(booked.lines.last == "count A 9.950 kg")
    }

    @Test func `changes that share a position are told apart by their content`() async throws {
        let rows = [5, 4, 5, 4, 3].map { "sku=A quantity=\($0)" }
        let events = (1..<5).map { index in
            let place = #""file":"log.1","pos":40,"row":\#(index == 1 ? 3 : 0)"#
            return event("u", "stock", rows[index], before: rows[index - 1], at: place)
        }
        try await post(events + events, Self.balances)
        let changes = [1, -1, -1].map { "adjustment A \($0) SOURCE" }
        #expect(booked.lines == ["count A 4"] + changes)
    }

    @Test func `a log of an unknown kind stops the store`() async {
        let change = event("u", "stock", "sku=A quantity=1", at: #""offset":1"#)
        #expect(await failure([change], Self.balances).contains("no log position"))
    }

    // MARK: Names

    @Test(arguments: ["STOCK", "public.stock", "till.stock", "Till.Public.Stock"])
    func `a table and its columns are named in any case, and with or without a schema`(
        name: String
    ) async throws {
        let change = event("u", "stock", "SKU=A Quantity=1")
        try await post([change], "[store.balances]\ntable = '\(name)'")
        #expect(booked.lines == ["count A 1"])
    }

    @Test(arguments: ["stock", "public.stock"])
    func `a table of the same name in another schema is never booked`(name: String) async throws {
        let sections = "[store.balances]\ntable = '\(name)'"
        try await post([event("u", "stock", "sku=A quantity=1")], sections)
        let other = [event("u", "stock", "sku=A quantity=9", schema: "archive")]
        if name == "stock" {
            #expect(await failure(other, sections).contains("till.archive.stock"))
        } else {
            try await post(other, sections)
        }
        #expect(booked.lines == ["count A 1"])
    }

    @Test func `a table without events is reported, but not during the snapshot`() async throws {
        let sections = Self.balances + Self.movements
        try await post([event("r", "stock", "sku=A quantity=1", snapshot: "first")], sections)
        try await post([event("r", "other", "id=1", snapshot: "last")], sections)
        try await post([sale(1)], sections)
        #expect(booked.findings.withLock { $0.compactMap(\.silentTables) } == [["moves"], []])
    }

    // MARK: Movements

    @Test func `a deleted receipt is reversed once, at its price`() async throws {
        let events = [sale(1), sale(2, quantity: 3), event("d", "moves", "id=2"), sale(3)]
        for event in events + events { try await post([event], Self.movements) }
        #expect(
            booked.lines.dropFirst(2) == [
                "adjustment A 3 2.00 EUR RETURN document r2", "sale A 1 2.00 EUR document r3",
            ]
        )
    }

    @Test(arguments: [([3, 1, 2], 2_000), ([5], 700_000_000), (Array(2...30), 2_000)])
    func `a purge undoes nothing`(ids: [Int], time: Int) async throws {
        try await post((1...31).map { sale($0) }, Self.movements)
        let deletions = ids.map { event("d", "moves", "id=\($0)", time: time) }
        try await post(deletions + [Self.heartbeat, Self.heartbeat], Self.movements)
        let later = booked.lines.dropFirst(31)
        #expect(later.map { $0.contains("deleted at once") } == (ids.count > 20 ? [true] : []))
    }

    @Test func `an edit of a counted movement changes only the stock`() async throws {
        let row = "id=1 sku=A price=2 quantity="
        try await post(
            snapshot("moves", [row + "5"]) + [event("u", "moves", row + "1")],
            Self.movements
        )
        #expect(booked.lines == ["adjustment A 5 SOURCE", "adjustment A -1 SOURCE"])
    }

    @Test func `a movement is booked when an update lets it pass the filter`() async throws {
        let row = "id=2 sku=A quantity=1 state="
        let events =
            snapshot("moves", ["id=1 sku=A quantity=1 state=done"])
            + [event("c", "moves", row + "open")]
            + ["done", "paid", "void"].map { event("u", "moves", row + $0) }
        try await post(events, Self.movements + "where = { state = ['done', 'paid'] }")
        #expect(booked.lines == ["sale A 1", "adjustment A 1 RETURN"])
    }

    @Test func `a bad movement that is corrected leaves the quarantine`() async throws {
        let events = [event("c", "moves", "id=1 sku=A quantity=x"), sale(1, "u")]
        try await post(events, Self.movements)
        #expect(booked.lines == ["sale A 1 2.00 EUR document r1"])
    }

    @Test(arguments: ["1798761600000", "1798761600000000", "2027-01-01T00:00:00.5Z"])
    func `a movement has the time of its column`(time: String) async throws {
        let change = event("c", "moves", "id=1 sku=A quantity=1 at=\(time)")
        try await post([change], Self.movements + "time = 'at'")
        let times = booked.findings.withLock { $0.flatMap(\.batch.entries).map(\.time) }
        #expect(times == [LogTime(microseconds: 1_798_761_600_000_000)])
    }

    // MARK: Comparing

    private func beat(_ count: Int) async throws {
        for _ in 0..<count {
            try await post([Self.heartbeat], Self.balances + Self.movements, restarts: false)
        }
    }

    @Test func `a balance that changes without a movement is corrected`() async throws {
        let events =
            snapshot("stock", ["sku=A quantity=10", "sku=B quantity=10"])
            + [
                sale(1), event("u", "stock", "sku=A quantity=9"),
                event("u", "stock", "sku=B quantity=0"),
            ]
        try await post(events, Self.balances + Self.movements)
        try await beat(5)
        #expect(booked.lines.dropFirst(3) == ["adjustment B -10 SOURCE"])
    }

    @Test func `the records of release 0.3.0 are followed, and their old balances not compared`()
        async throws
    {
        try await destination.store([
            "row/balances/A": "0 1000 10 ", "row/balances/B": "0 1000 10 ",
            "row/movements/1": "1000 0 x 00000000000000000000",
            "inbox/0000000000000000000":
                #"{"operation":"c","table":"moves","position":"0","time":1000,"before":{},"after":{"id":"2","sku":"B","quantity":"1"}}"#,
        ])
        try await post([event("u", "stock", "sku=A quantity=7")], Self.balances + Self.movements)
        try await beat(5)
        #expect(booked.lines == ["sale B 1"])
        #expect(booked.findings.withLock { $0.compactMap(\.silentTables).joined().isEmpty })
        let change = event("u", "stock", "sku=A quantity=6")
        try await post([change], Self.balances + Self.movements)
        try await beat(5)
        #expect(booked.lines == ["sale B 1", "adjustment A -1 SOURCE"])
    }

    @Test func `a balance of release 0.3.0 changes by its difference`() async throws {
        try await destination.store(["row/balances/A": "0 1000 10 ", "row/balances/B": "0 1000 3 "])
        let events = [event("u", "stock", "sku=A quantity=7"), event("d", "stock", "sku=B")]
        try await post(events, Self.balances)
        #expect(booked.lines == ["adjustment A -3 SOURCE", "adjustment B -3 SOURCE"])
        #expect(await failure([], Self.depots).contains("another key"))
    }
}
