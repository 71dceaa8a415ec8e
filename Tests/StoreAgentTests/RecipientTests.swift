import AgentCore
import Foundation
import Ledger
import SQLiteSupport
import TestSupport
import Testing

@testable import StoreAgent

@Suite struct `Recipients in an agent's files` {
    private static let shop = LocationID(unchecked: "shop")

    /// An order whose recipient's name is `Buyer<number>x`, with an address that sometimes spans several pages.
    private static func order(_ number: Int) -> Reservation {
        var order = Reservation(
            id: ReservationID(unchecked: "\(number * 7_919 % 1_009)-\(number)"),
            owner: Owner(kind: .customer, reference: Reference(unchecked: "web")),
            state: .confirmed,
            lines: [ReservationLine(sku: SKU(unchecked: "TEA"), location: shop, requested: 1)],
            expireTime: LogTime(microseconds: 0),
            maxExpireTime: LogTime(microseconds: 0),
            orderReference: nil,
            version: 2
        )
        let address = String(
            repeating: "Buyer\(number)x Straße ",
            count: number % 50 == 0 ? 300 : number % 7
        )
        order.recipient = Recipient(
            name: "Buyer\(number)x",
            contact: "a@example.com",
            address: address
        )
        return order
    }

    private static func key(_ number: Int, _ kind: AgentKey.Kind = .reservation) -> AgentKey {
        AgentKey(kind, order(number).id.text)
    }

    /// Returns the numbers of the buyers whose names are anywhere in a directory's files.
    private static func buyers(in path: String) throws -> Set<Int> {
        var found: Set<Int> = []
        for name in try FileManager.default.contentsOfDirectory(atPath: path) {
            for part in Folder.read("\(path)/\(name)").split(separator: UInt8(ascii: "B"))
            where part.starts(with: "uyer".utf8) {
                let digits = part.dropFirst(4).prefix { (48...57).contains($0) }
                guard part.dropFirst(4 + digits.count).first == UInt8(ascii: "x"),
                    let number = Int(String(decoding: digits, as: UTF8.self))
                else { continue }
                found.insert(number)
            }
        }
        return found
    }

    /// Writes a file as release 0.2.0 left it, in which the orders with odd numbers have closed.
    private static func writeReleasedFile(_ path: String, orders: Range<Int>) throws {
        _ = try AgentFile.open(path, location: shop, instance: Reference(unchecked: "0123"))
        let connection = try Connection(path: path, mode: .write, busyMilliseconds: 0)
        try connection.execute(
            "PRAGMA secure_delete = OFF; PRAGMA user_version = 1; DROP TABLE recipient; BEGIN"
        )
        let insert = try connection.prepare("INSERT INTO record VALUES (5, ?, '', ?)")
        for number in orders {
            insert.bind(1, key(number).name)
            insert.bind(2, AgentRecord.reservation(order(number)).encoded())
            try insert.run()
        }
        try connection.execute(
            "COMMIT; DELETE FROM record WHERE kind = 5 AND substr(name, -1) % 2 = 1"
        )
    }

    @Test(arguments: 1...3 as ClosedRange<UInt64>)
    func `after every commit, the files have exactly the recipients of the open orders`(
        seed: UInt64
    ) throws {
        let folder = Folder()
        let rows = try RowsTests.open(folder)
        var random = SplitMix(seed: seed)
        var (open, next) = ([Int](), 0)
        for round in 0..<24 {
            var writes = AgentWrites()
            open.shuffle(using: &random)
            for _ in 0..<min(open.count, round < 12 ? 10 : 45) {
                let number = open.removeLast()
                let erased = AgentRecord.reservation(Self.order(number).redacted)
                writes.records.updateValue(
                    random.once(in: 2) ? nil : erased,
                    forKey: Self.key(number)
                )
            }
            for _ in 0..<30 {
                writes.records[Self.key(next)] = .reservation(Self.order(next))
                open.append(next)
                next += 1
            }
            try rows.commit(writes)
            #expect(try Self.buyers(in: folder.path) == Set(open))
        }
        for number in open {
            #expect(try rows.record(Self.key(number)) == .reservation(Self.order(number)))
        }
        #expect(
            try rows.connection.integer("SELECT count(*) FROM recipient") < next / 2,
            "erased rows are dropped"
        )
    }

    @Test func `a new mirror keeps the recipients of the orders that it still has, and no others`()
        throws
    {
        let folder = Folder()
        let rows = try RowsTests.open(folder)
        var writes = AgentWrites()
        for number in [1, 2] { writes.records[Self.key(number)] = .reservation(Self.order(number)) }
        for number in [2, 3] {
            writes.records[Self.key(number, .nextReservation)] = .reservation(Self.order(number))
        }
        try rows.commit(writes)
        writes = AgentWrites()
        (writes.cleared, writes.promotesMirror) = ([.reservation], true)
        try rows.commit(writes)
        #expect(try Self.buyers(in: folder.path) == [2, 3])
        #expect(try rows.record(Self.key(2)) == .reservation(Self.order(2)))
    }

    @Test
    func
        `an earlier release's file loses its closed orders' recipients, and the others can be erased`()
        throws
    {
        let folder = Folder()
        try Self.writeReleasedFile(folder.file(), orders: 0..<200)
        let open = Set(stride(from: 0, to: 200, by: 2))
        #expect(try Self.buyers(in: folder.path).isStrictSuperset(of: open))
        let rows = try RowsTests.open(folder)
        #expect(try Self.buyers(in: folder.path) == open)
        for number in open {
            #expect(try rows.record(Self.key(number)) == .reservation(Self.order(number)))
        }
        var writes = AgentWrites()
        writes.records[Self.key(50)] = .reservation(Self.order(50).redacted)
        try rows.commit(writes)
        #expect(try Self.buyers(in: folder.path) == open.subtracting([50]))
    }

    @Test(.enabled(if: SmallDisk.isAvailable))
    func `on a full disk, an earlier release's file opens only if it has the table of recipients`()
        throws
    {
        let disk = try SmallDisk(bytes: 4 << 20)
        let path = disk.path + "/agent.sqlite"
        func order() throws -> AgentRecord? {
            try AgentFile.open(path, location: Self.shop, instance: Reference(unchecked: "0123"))
                .record(Self.key(2))
        }
        try Self.writeReleasedFile(path, orders: 0..<200)
        try disk.fill()
        let error = #expect(throws: DatabaseError.self) { try order() }
        #expect(error?.message.contains("make space, and start again") == true)
        try disk.free()
        #expect(try order() == .reservation(Self.order(2)))
        #expect(try Self.buyers(in: disk.path) == Set(stride(from: 0, to: 200, by: 2)))
        // Release 0.3.0 has the table, and schema 1.
        try Connection(path: path, mode: .write, busyMilliseconds: 0).execute(
            "PRAGMA user_version = 1"
        )
        try disk.fill()
        #expect(try order() == .reservation(Self.order(2)))
    }

    @Test
    func `replaced databases lose all recipients, and a damaged one is reported and left alone`()
        throws
    {
        let folder = Folder()
        defer { try? FileManager.default.removeItem(atPath: folder.path) }
        let (whole, damaged) = (folder.file("old-1"), folder.file("old-2"))
        for path in [whole, damaged] {
            try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: true)
        }
        try Self.writeReleasedFile(whole + "/agent.sqlite", orders: 0..<20)
        Folder.write(Array("Buyer7x".utf8), to: damaged + "/agent.sqlite")
        #expect(
            AgentDirectory(folder.path).eraseRecipientsOfReplacedDatabases(of: Self.shop) == [
                damaged
            ]
        )
        #expect(try Self.buyers(in: whole).isEmpty)
        #expect(try Self.buyers(in: damaged) == [7])
    }
}
