import AgentCore
import Foundation
import Ledger
import Synchronization
import TestSupport
import Testing

@testable import Debezium
@testable import StoreSources

@Suite struct DebeziumTests {
    private let booked = Booked()
    private let destination: MemoryDestination

    private static let balances =
        "[store.balances]\ntable = 'stock'\nsku = 'code'\nquantity = 'on_hand'\n"
    private static let movements = """
        [store.movements]
        table = 'movements'
        sku = 'code'
        quantity = 'qty'
        price = 'price'
        document = 'receipt'

        """
    private static let counts = ["count CAFÉ 250 10", "count OWED -3", "count TEA 19"]

    init() { destination = booked.destination() }

    private func recorded(_ form: String) throws -> [String] {
        let file = URL(filePath: #filePath).deletingLastPathComponent().appending(
            path: "Recorded/postgresql-\(form).jsonl"
        )
        return try String(contentsOf: file, encoding: .utf8).split(separator: "\n").map(String.init)
    }

    /// Posts the bodies, and books them with a new reader, as after a restart.
    private func post(_ bodies: [String], _ sections: String) async throws {
        let directory = try TemporaryDirectory()
        try "0123456789abcdef".write(
            toFile: directory.path("secret"),
            atomically: false,
            encoding: .utf8
        )
        let store = try settings(
            "debeziumSecretFile = 'secret'\ncurrency = 'EUR'\n\(sections)",
            in: directory.path
        )
        let inbox = DebeziumInbox(store, destination: destination)
        for body in bodies { #expect(try await inbox.receive(Data(body.utf8))) }
        var reader = DebeziumReader(store, destination: destination)
        while try await !reader.read() {}
        extendLifetime(directory)
    }

    private func event(
        _ operation: String,
        _ table: String,
        _ row: String,
        at position: String,
        time: Int = 1
    ) -> String {
        #"{"op":"\#(operation)","after":{\#(row)},"source":{"table":"\#(table)","ts_ms":\#(time),\#(position)}}"#
    }

    @Test(arguments: ["precise-schemas", "precise", "string", "double"], [false, true])
    func `the real engine's movements are booked once in every form`(
        form: String,
        isBatched: Bool
    ) async throws {
        let events = try recorded(form)
        let scales = form == "precise" ? "scales = { qty = 3, price = 3 }" : ""
        for part in [events.prefix(11), events.dropFirst(4), events[...]] {
            let bodies = isBatched ? ["[\(part.joined(separator: ","))]"] : Array(part)
            try await post(bodies, Self.balances + Self.movements + scales)
        }
        #expect(
            booked.lines == Self.counts + [
                "sale TEA 3 2.50 EUR document quick", "sale OWED 1 1.00 EUR document quick",
                "sale CAFÉ 250 2 4.90 EUR document slow",
                "adjustment TEA 1 2.50 EUR RETURN document back",
            ]
        )
    }

    @Test func `the real engine's balances and products are booked once`() async throws {
        let products = "[store.products]\ntable = 'products'\nsku = 'code'\nprice = 'price'"
        for _ in 0..<2 { try await post(recorded("precise-schemas"), Self.balances + products) }
        let changes = ["OWED -1", "TEA -3", "CAFÉ 250 -2", "TEA 1"].map {
            "adjustment \($0) SOURCE"
        }
        #expect(booked.lines.filter { !$0.hasPrefix("product") } == Self.counts + changes)
        #expect(
            booked.lines.filter { $0.hasPrefix("product TEA") } == [
                "product TEA TEA 2.50 EUR", "product TEA TEA 2.75 EUR",
            ]
        )
    }

    @Test(arguments: [
        (#""lsn":99"#, #""lsn":100"#),
        (#""scn":"999""#, #""scn":"1000""#),
        (#""file":"log.999999","pos":900,"row":1"#, #""file":"log.1000000","pos":4,"row":0"#),
        (#""file":"log.000001","pos":4,"row":9"#, #""file":"log.000001","pos":4,"row":10"#),
        (
            #""commit_lsn":"00000027:00000758:0005","event_serial_no":1"#,
            #""commit_lsn":"00000027:00000ac0:0002""#
        ),
    ])
    func `an earlier position is a repeat, or a restore if its time is later`(
        first: String,
        second: String
    ) async throws {
        let old = event("u", "stock", #""code":"A","on_hand":5"#, at: first)
        try await post(
            [old, event("u", "stock", #""code":"A","on_hand":4"#, at: second), old],
            Self.balances
        )
        #expect(booked.lines == ["count A 5", "adjustment A -1 SOURCE"])
        await #expect(throws: SourceRestored.self) {
            try await post(
                [event("u", "stock", #""code":"A","on_hand":9"#, at: first, time: 100_000)],
                Self.balances
            )
        }
    }

    @Test func `an edited movement is booked anew, and a reused key shows a restore`() async throws
    {
        let row = #""id":1,"code":"A","qty":"#
        let events = [("c", 1), ("u", 1), ("u", 2)].enumerated().map {
            event($1.0, "movements", row + "\($1.1)", at: #""lsn":\#($0)"#)
        }
        try await post(events, Self.movements)
        #expect(booked.lines == ["sale A 1", "adjustment A 1 RETURN", "sale A 2"])
        await #expect(throws: SourceRestored.self) {
            try await post([event("c", "movements", row + "1", at: #""lsn":9"#)], Self.movements)
        }
    }

    @Test func `the store is known up to its last change, or a heartbeat after a quiet interval`()
        async throws
    {
        let change = event("u", "stock", #""code":"A","on_hand":5"#, at: #""lsn":1"#, time: 5)
        let (first, second) = (#"{"ts_ms":20}"#, #"{"schema":{},"payload":{"ts_ms":30}}"#)
        try await post([change, first], Self.balances)
        try await post([first, second], Self.balances)
        #expect(
            booked.findings.withLock { $0.compactMap(\.batch.readThrough?.microseconds) } == [
                5_000, 30_000,
            ]
        )
    }

    @Test(arguments: [
        ("KAo=", 3, "10.250"), ("/wY=", 3, "-0.250"), ("AIA=", 0, "128"), ("Bw==", -2, "700"),
    ])
    func `decimals are big-endian two's complement`(text: String, scale: Int, expected: String) {
        #expect(EventDecoder.decimal(base64: text, scale: scale) == expected)
    }

    @Test func `damaged events never crash the reader or make an invalid entry`() async throws {
        var random = SplitMix(seed: 1)
        let events = try recorded("string")
        let pieces = [
            "null", "[]", "{}", "-1", "1e400", "18446744073709551615", #""""#,
            #"{"scale":-9223372036854775808,"value":"gA=="}"#,
        ]
        for _ in 0..<300 {
            var parts = random.pick(events).components(separatedBy: ",")
            let index = Int.random(in: parts.indices, using: &random)
            guard let colon = parts[index].lastIndex(of: ":"),
                !parts[index].contains(where: "}[]\\".contains)
            else { continue }
            parts[index] = parts[index][...colon] + random.pick(pieces)
            do {
                try await post([parts.joined(separator: ",")], Self.balances + Self.movements)
            } catch  where error is SourceRestored || error is SourceError {
                for (name, _) in try await destination.firstRecords(Record.inbox) {
                    try await destination.store([name: nil])
                }
            }
        }
        let lines = booked.findings.withLock { $0.flatMap(\.batch.entries).flatMap(\.lines) }
        #expect(!lines.isEmpty)
        #expect(
            lines.allSatisfy {
                SKU($0.sku.text) != nil && abs($0.quantity) <= LedgerLimits.quantityMax
            }
        )
    }
}
