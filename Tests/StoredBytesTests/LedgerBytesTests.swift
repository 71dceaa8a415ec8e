import Bytes
import Testing

@testable import Ledger
@testable import LedgerAPI

/// Pins the bytes of the ledger's log entries and records.
struct LedgerBytesTests {
    @Test func `commands keep their bytes`() throws {
        try Pins.with("commands") { pins in
            for (name, command) in Sample.commands {
                try pins.check(name, command, write: \.bytes, read: Command.init(bytes:))
            }
        }
    }

    @Test func `log entries keep their bytes`() throws {
        try Pins.with("entries") { pins in
            for (name, entry) in Sample.entries {
                try pins.check(name, entry) { entry in
                    with([UInt8]()) { entry.encode(into: &$0) }
                } read: {
                    try LedgerEntry.decode($0.span.bytes)
                }
            }
        }
    }

    @Test func `outcomes and refusals keep their bytes`() throws {
        try Pins.with("outcomes") { pins in
            try pins.check(Sample.outcomes)
            try pins.check(Sample.answers)
        }
        try Pins.with("refusals") { try $0.check(Sample.refusals) }
    }

    @Test func `journal rows keep their bytes`() throws {
        try Pins.with("journal") { try $0.check(Sample.rows) }
    }

    @Test func `the catalogue, levels and documents keep their bytes`() throws {
        try Pins.with("records") { pins in
            try pins.check(Sample.items)
            try pins.check(Sample.locations)
            try pins.check(Sample.offers)
            try pins.check(Sample.levels)
            try pins.check(Sample.reservations)
            try pins.check(Sample.sales)
            try pins.check(Sample.transfers)
            try pins.check([("payment", Sample.payment)])
        }
    }

    @Test func `store records keep their bytes`() throws {
        try Pins.with("store-records") { try $0.check(Sample.storeRecords) }
    }

    @Test func `facts keep their bytes in the log`() throws {
        try Pins.with("facts") { pins in
            for (name, fact) in Sample.facts {
                try pins.check(name, fact) { fact in
                    with([UInt8]()) { $0.append(fact: fact) }
                } read: {
                    var cursor = Ledger.ByteCursor()
                    return try cursor.fact($0.span.bytes)
                }
            }
        }
    }

    /// Each line has the kind and the version, and then the payload.
    @Test func `the payloads of facts keep their bytes`() throws {
        try Pins.with("fact-payloads") { pins in
            for (name, fact) in Sample.facts {
                try pins.check(name, fact) {
                    let payload = FactPayload.encode($0, occurredAt: Sample.time(3))
                    return [UInt8(payload.kind), UInt8(payload.version)] + payload.bytes
                } read: {
                    let (kind, version, bytes) = (UInt32($0[0]), UInt32($0[1]), Array($0[2...]))
                    return FactPayload.sale(kind: kind, version: version, bytes: bytes)
                        ?? FactPayload.anyFact(kind: kind, version: version, bytes: bytes)
                }
            }
        }
    }

    /// Stored data is found and recognized by these hashes, although nothing decodes them.
    @Test func `digests and computed keys keep their values`() throws {
        func key(of name: PurchasingName) -> StoreRecordKey { name.find { _ in nil }.key }
        let keys: Named<StoreRecordKey> = [
            ("supplier's id", key(of: .supplier(Sample.supplierID))),
            ("tax id", key(of: .taxID("112"))),
            ("invoice", key(of: .invoice(Sample.invoiceKey))),
            ("supplier's code", key(of: .code("EG-100", supplier: 353))),
            ("grant", .access(of: Sample.clerk)),
            ("grant of a till", .access(of: Sample.clerk, isForTill: true)),
            ("supplier's items", .supplierItems(351, ItemKey(352))),
            ("value in transit", .transitValue(Sample.transferID, to: Sample.levelKey)),
        ]
        try Pins.with("hashes") { pins in
            let digest = Sample.fact.command.payloadDigest()
            try pins.check("digest of a command", bytes: with([]) { $0.append(varint: digest) })
            for (name, key) in keys {
                let numbers = [
                    UInt64(key.kind.rawValue), key.place, key.sequence, UInt64(key.line),
                ]
                let bytes = with([UInt8]()) { for number in numbers { $0.append(varint: number) } }
                try pins.check("key of \(name)", bytes: bytes)
            }
        }
    }
}

extension Pins {
    fileprivate mutating func check<Record: LedgerRecord>(_ samples: Named<Record>) throws {
        for (name, record) in samples {
            try check(name, record, write: \.bytes) { try Record.decode($0.span.bytes) }
        }
    }
}

extension LedgerRecord {
    var bytes: [UInt8] { with([]) { encode(into: &$0) } }
}

extension Command {
    var bytes: [UInt8] { with([]) { write(to: &$0) } }

    init(bytes: [UInt8]) throws {
        var cursor = Ledger.ByteCursor()
        self = try Command.read(&cursor, bytes.span.bytes)
        try cursor.expectEnd(bytes.span.bytes)
    }
}
