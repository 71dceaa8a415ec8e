import Doubles
import Ledger
import SQLiteSupport
import StoreAgent
import Testing

@testable import AgentCore

@Suite("The agent's database")
struct RowsTests {
    private static let shop = LocationID(unchecked: "shop")
    private static let instance = Reference(unchecked: "0123")

    static func open(
        _ folder: Folder,
        location: LocationID = shop
    ) throws -> SQLiteAgentRows {
        try AgentFile.open(folder.file(), location: location, instance: instance)
    }

    @Test(
        "The SQLite rows match the in-memory rows after any sequence of writes",
        arguments: 1...12 as ClosedRange
    )
    func equalsMemory(seed: UInt64) throws {
        let folder = Folder()
        let file = try Self.open(folder)
        var memory = InMemoryAgentRows(location: Self.shop, instance: Self.instance)
        var samples = RowSamples(seed: seed)
        var last: UInt64 = 0
        var first: UInt64 = 1
        for _ in 0..<40 {
            var writes = AgentWrites()
            for _ in 0..<samples.next(8) {
                let kind = AgentKey.Kind.allCases[samples.next(AgentKey.Kind.allCases.count)]
                let name = kind == .head ? AgentKey.head.name : "N\(samples.next(12))"
                let key = AgentKey(kind, name)
                let isGone = kind != .head && samples.next(4) == 0
                writes.records.updateValue(
                    isGone ? nil : samples.record(kind, name),
                    forKey: key
                )
            }
            for _ in 0..<samples.next(4) {
                last += 1
                writes.facts.append(samples.fact(last))
            }
            if samples.next(3) == 0, last > first {
                // Rehash a stored fact without changing its payload, as a new epoch does.
                let again = first + UInt64(samples.next(Int(last - first)))
                if again < writes.facts.first?.sequence ?? .max, var row = memory.fact(again) {
                    row.epoch += 1
                    row.hash = samples.hash()
                    writes.facts.insert(row, at: 0)
                }
            }
            if samples.next(6) == 0 { writes.cleared = [.allotment, .nextItem] }
            if samples.next(6) == 0 { writes.promotesMirror = true }
            if samples.next(7) == 0, last > first + 3 {
                first += 2
                writes.forgottenThrough = first - 1
            }
            memory.commit(writes)
            try file.commit(writes)
            try Self.expectEqual(file, memory, last)
        }
        let after = folder.afterDeath()
        try Self.expectEqual(try Self.reopen(after), memory, last)
    }

    /// Opens the file without its integrity checks, which these random rows would fail.
    private static func reopen(_ folder: Folder) throws -> SQLiteAgentRows {
        let rows = try SQLiteAgentRows(unchecked: folder.file())
        try rows.readCodes()
        return rows
    }

    private static func expectEqual(
        _ file: SQLiteAgentRows,
        _ memory: InMemoryAgentRows,
        _ last: UInt64
    ) throws {
        for kind in AgentKey.Kind.allCases {
            #expect(
                try file.records(kind, after: nil, limit: 100)
                    == memory.records(kind, after: nil, limit: 100)
            )
            #expect(
                try file.records(kind, after: "N3", limit: 2)
                    == memory.records(kind, after: "N3", limit: 2)
            )
        }
        for text in [
            "", "tea", "N1", "TEA green", "ä", "ao", "grêen", "%", "*", "?", "[t]", "pot black tea",
        ] {
            for (name, count, limit) in [(nil, 100, 5), (nil, 2, 2), ("N1", 3, 2)] {
                #expect(
                    try file.items(matching: text, after: name, among: count, limit: limit)
                        == memory.items(matching: text, after: name, among: count, limit: limit),
                    "\(text)"
                )
            }
        }
        for code in RowSamples.codes.map(ItemCode.init(_:)) {
            #expect(try file.item(withCode: code) == memory.item(withCode: code))
        }
        #expect(try file.facts(after: 0, limit: 500) == memory.facts(after: 0, limit: 500))
        #expect(
            try file.facts(after: last / 2, limit: 3) == memory.facts(after: last / 2, limit: 3)
        )
        for sequence in 0...last + 1 {
            #expect(try file.fact(sequence) == memory.fact(sequence))
            let request = RequestID(unchecked: "till-\(sequence)")
            #expect(try file.fact(answering: request) == memory.fact(answering: request))
            let sale = SaleID(unchecked: "sale-till-\(sequence)")
            #expect(try file.fact(selling: sale) == memory.fact(selling: sale))
        }
    }

    @Test("An item can be found by its barcode after the database is reopened")
    func knowsCodes() throws {
        let folder = Folder()
        var samples = RowSamples(seed: 1)
        var item = samples.item("N1")
        item.cases = ["15012345678907=6"]
        var writes = AgentWrites()
        writes.records[AgentKey(.item, "N1")] = .item(item)
        do { try Self.open(folder).commit(writes) }
        #expect(try Self.open(folder).item(withCode: ItemCode("15012345678907")) == item)
    }

    @Test("A database of another store, program or schema version is refused with the reason")
    func refusesOthers() throws {
        let folder = Folder()
        do { _ = try Self.open(folder) }
        let other = #expect(throws: DatabaseError.self) {
            _ = try Self.open(folder, location: LocationID(unchecked: "other"))
        }
        #expect(other?.message.contains("belongs to store shop, not to other") == true)
        #expect(other?.code == .unrecognizedFile)

        let foreign = Folder()
        try Connection(path: foreign.file(), mode: .write, busyMilliseconds: 0)
            .execute("CREATE TABLE t (x)")
        let program = #expect(throws: DatabaseError.self) { _ = try Self.open(foreign) }
        #expect(program?.message.contains("is not a store agent's database") == true)

        try Connection(path: folder.file(), mode: .write, busyMilliseconds: 0)
            .execute("PRAGMA user_version = 3")
        let version = #expect(throws: DatabaseError.self) { _ = try Self.open(folder) }
        #expect(
            version?.message.contains(
                "has schema version 3, but this release supports only versions up to 2"
            ) == true
        )
    }

    @Test("A damaged agent database is refused as corrupt")
    func refusesDamage() throws {
        let folder = Folder()
        do {
            let rows = try Self.open(folder)
            var writes = AgentWrites()
            var samples = RowSamples(seed: 3)
            for number in 0..<400 {
                let key = AgentKey(.item, "N\(number)")
                writes.records[key] = .some(samples.record(.item, key.name))
            }
            try rows.commit(writes)
        }
        var bytes = Folder.read(folder.file())
        #expect(bytes.count > 8_192)
        for index in 4_096..<bytes.count { bytes[index] ^= 0x5A }
        Folder.write(bytes, to: folder.file())
        let damage = #expect(throws: DatabaseError.self) { _ = try Self.open(folder) }
        #expect(damage?.code == .corrupt)
    }

    @Test("A database whose outbox doesn't match its head record is refused")
    func refusesHoles() throws {
        let folder = Folder()
        do {
            let rows = try Self.open(folder)
            guard case .head(var head)? = try rows.record(.head) else { return }
            head.sequence = 2
            var writes = AgentWrites()
            writes.records[.head] = .some(.head(head))
            try rows.commit(writes)
        }
        let hole = #expect(throws: DatabaseError.self) { _ = try Self.open(folder) }
        #expect(hole?.message.contains("does not match its head record") == true)
    }

    @Test("An agent's database can't be opened while another connection has it open")
    func isExclusive() throws {
        let folder = Folder()
        do { _ = try Self.open(folder) }
        // The file is already in WAL mode, and the first connection only reads.
        let first = try Self.open(folder)
        let busy = #expect(throws: DatabaseError.self) {
            _ = try AgentFile.open(
                folder.file(),
                location: Self.shop,
                instance: Self.instance,
                busyMilliseconds: 0
            )
        }
        #expect(busy?.code == .busy)
        #expect(try first.head().location == Self.shop)
    }

    @Test(
        "Every kind of receipt is stored whole, and damaged bytes are refused or decode to what they encode"
    )
    func storesReceipts() throws {
        var samples = RowSamples(seed: 3)
        for receipt in samples.receipts() {
            let till = AnsweredTill(
                request: RequestID(unchecked: "r"),
                digest: 1,
                answer: .done(receipt)
            )
            #expect(try AnsweredTill(till.encoded()) == till)
            for _ in 0..<200 {
                var bytes = till.encoded()
                bytes[samples.next(bytes.count)] = UInt8(samples.next(4))
                if samples.next(3) == 0 { bytes.removeLast(samples.next(bytes.count)) }
                guard let decoded = try? AnsweredTill(bytes) else { continue }
                #expect(try AnsweredTill(decoded.encoded()) == decoded)
            }
        }
    }

    @Test("Decoding a record fails if its bytes are truncated or too long")
    func refusesBytes() {
        var samples = RowSamples(seed: 9)
        for kind in AgentKey.Kind.allCases {
            let bytes = samples.record(kind, "N1").encoded()
            #expect(throws: AgentCodecError.self) { _ = try AgentRecord(kind, bytes + [0]) }
            // A count line without its damaged units is valid, because earlier releases stored it that way.
            var whole = bytes.count
            if case .counted(let line)? = try? AgentRecord(kind, bytes) {
                whole = AgentRecord.counted(OpenCountLine(total: line.total)).encoded().count
            }
            for end in 0..<bytes.count where end != whole {
                #expect(throws: AgentCodecError.self) {
                    _ = try AgentRecord(kind, Array(bytes[..<end]))
                }
            }
        }
    }
}
