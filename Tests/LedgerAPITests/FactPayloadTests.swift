import Foundation
import Ledger
import SwiftProtobuf
import TestSupport
import Testing

@testable import LedgerAPI

@Suite struct `A fact's payload` {
    private let time = LogTime(microseconds: 1_700_000_000_000_000)

    private func decode(
        _ bytes: [UInt8],
        kind: UInt32 = UInt32(JournalRow.Kind.receive.rawValue),
        version: UInt32 = FactPayload.version
    ) -> SubmittedFact.Content {
        FactPayload.decode(kind: kind, version: version, bytes: bytes, at: Samples.store)
    }

    /// Expects the payload to decode as an unknown fact with its bytes unchanged.
    private func expectUnread(
        _ bytes: [UInt8],
        kind: UInt32 = UInt32(JournalRow.Kind.receive.rawValue),
        version: UInt32 = FactPayload.version,
        _ place: SourceLocation = #_sourceLocation
    ) {
        let unread = UnreadFact(kind: kind, version: version, payload: bytes)
        #expect(
            decode(bytes, kind: kind, version: version) == .unknown(unread),
            sourceLocation: place
        )
    }

    private func payload(_ change: (inout ProtoFactPayload) -> Void) throws -> [UInt8] {
        var proto = try ProtoFactPayload(
            serializedBytes: FactPayload.encode(Samples.facts[0], occurredAt: time).bytes
        )
        change(&proto)
        return proto.wireBytes
    }

    @Test func `weights and line totals survive in a version that older nodes quarantine`() {
        var random = SplitMix(seed: 1)
        for _ in 0..<200 {
            let quantity = Quantity.random(in: 1...LedgerLimits.quantityMax, using: &random)
            let line = StockLine(sku: Samples.sku, location: Samples.store, quantity: quantity)
            var fact = Fact(
                command: .sell(Sell(lines: [line], sale: Samples.saleID)),
                prices: [Samples.euros]
            )
            fact.handlesMeasured = true
            fact.totals = [.random(in: 0...LedgerLimits.priceMax, using: &random)]
            let written = FactPayload.encode(fact, occurredAt: time)
            #expect(decode(written.bytes, kind: written.kind, version: 4) == .known(fact))
            expectUnread(written.bytes, kind: written.kind, version: 1)
        }
    }

    @Test(arguments: Samples.facts)
    func `a fact of every kind decodes to what was encoded`(fact: Fact) throws {
        let written = FactPayload.encode(fact, occurredAt: time)
        #expect(written.version == (fact.command.kind == .reportMissing ? 5 : 1))
        let content = FactPayload.decode(
            kind: written.kind,
            version: written.version,
            bytes: written.bytes,
            at: Samples.store
        )
        #expect(content == .known(fact))
        // The time is part of the payload, and so of the fact's hash.
        #expect(
            try ProtoFactPayload(serializedBytes: written.bytes).occurredAtUs == time.microseconds
        )
        #expect(FactPayload.encode(fact).bytes != written.bytes)
    }

    @Test func `the sample facts cover every physical command, with its journal kind number`() {
        let kinds = Samples.facts.map { FactPayload.encode($0).kind }
        #expect(kinds.sorted() == [3, 4, 5, 9, 12, 13, 15, 16, 18, 19, 30, 43, 50])
    }

    @Test func `a payload with the wrong kind or version decodes as unknown, keeping its bytes`()
        throws
    {
        let bytes = FactPayload.encode(Samples.facts[0]).bytes
        #expect(decode(bytes) == .known(Samples.facts[0]))
        expectUnread(bytes, kind: UInt32(JournalRow.Kind.sell.rawValue))
        expectUnread(bytes, kind: UInt32(JournalRow.Kind.reserve.rawValue))
        expectUnread(bytes, kind: .max)
        expectUnread(bytes, version: 0)
        expectUnread(bytes, version: 2)
    }

    @Test
    func `a malformed payload or one with unknown fields decodes as unknown, keeping its bytes`()
        throws
    {
        expectUnread([])
        expectUnread([0xFF])
        let bytes = FactPayload.encode(Samples.facts[0]).bytes
        expectUnread([UInt8](bytes.dropLast()))
        expectUnread([UInt8](repeating: 0, count: 4_096))
        // An unknown field 100 from a newer agent, first in the payload and then in its command.
        let newer: [UInt8] = [0xA0, 0x06, 0x2A]
        expectUnread(bytes + newer)
        expectUnread(
            try payload { proto in
                let receive: [UInt8] = proto.receive.wireBytes + newer
                proto.receive =
                    (try? ProtoReceiveRequest(serializedBytes: receive)) ?? ProtoReceiveRequest()
            }
        )
        expectUnread(bytes + [UInt8](repeating: 0x22, count: LedgerLimits.factBytesMax))
    }

    @Test func `a payload that fails validation decodes as unknown, keeping its bytes`() throws {
        expectUnread(try payload { $0.receive.lines[0].sku = " not one" })
        expectUnread(try payload { $0.receive.lines[0].locationID = "store-8" })
        expectUnread(try payload { $0.receive.lines[0].quantity = -1 })
        expectUnread(try payload { $0.receive.lines = [] })
        expectUnread(try payload { $0.receive.lines[1].sku = $0.receive.lines[0].sku })
        expectUnread(try payload { $0.receive.requestID = "r-1" })
        expectUnread(try payload { $0.receive.actor = "till" })
        expectUnread(try payload { $0.receive.validateOnly = true })
        expectUnread(try payload { $0.rights = [1] })
        expectUnread(try payload { $0.rights[0] = .min })
        expectUnread(try payload { $0.prices = [ProtoMoney(Money(amount: 1, currency: "EUR"))] })
        expectUnread(
            try payload {
                $0.prices = [Money(amount: 1, currency: "EUR"), Money(amount: 1, currency: "euro")]
                    .map(ProtoMoney.init)
            }
        )
        expectUnread(try payload { $0.what = nil })
    }

    @Test func `the fast decoder for sale facts agrees with the generated messages`() {
        let lines = [("tea", 3), ("5601234567890", 200)].map {
            StockLine(sku: SKU(unchecked: $0), location: Samples.store, quantity: $1)
        }
        let sale = Fact(
            command: .sell(
                Sell(
                    lines: lines,
                    document: Reference(unchecked: "bill/7"),
                    sale: SaleID(unchecked: "0193f2a4-7c1e-7b3a-9d42-5e6f7a8b9c0d")
                )
            ),
            rightsEpoch: 300,
            rights: [-2, 200],
            prices: [Money(amount: 0, currency: "EUR"), Money(amount: 1_250, currency: "EUR")]
        )
        let (kind, version, bytes) = FactPayload.encode(sale, occurredAt: time)
        #expect(FactPayload.sale(kind: kind, version: version, bytes: bytes) == sale)
        #expect(FactPayload.sale(kind: kind + 1, version: version, bytes: bytes) == nil)
        #expect(FactPayload.sale(kind: kind, version: version + 1, bytes: bytes) == nil)
        var random = SplitMix(seed: 14)
        let replaced = bytes.indices.flatMap { index in
            (UInt8.min...UInt8.max).map { bytes[..<index] + [$0] + bytes[(index + 1)...] }
        }
        var known = 0
        for spoilt in replaced.map(Array.init) + (0..<4_000).map({ _ in random.spoil(bytes) }) {
            guard let fast = FactPayload.sale(kind: kind, version: version, bytes: spoilt) else {
                continue
            }
            let slow = FactPayload.anyFact(kind: kind, version: version, bytes: spoilt)
            let sound = [fast, slow].map {
                $0?.violations(at: Samples.store).isEmpty == true ? $0 : nil
            }
            #expect(sound[0] == sound[1])
            if sound[0] != nil { known += 1 }
        }
        #expect(known > 1_000)
    }

    @Test func `a payload with any byte corrupted decodes to a valid fact or to its raw bytes`() {
        for fact in Samples.facts {
            let written = FactPayload.encode(fact, occurredAt: time)
            for index in written.bytes.indices {
                var bytes = written.bytes
                bytes[index] ^= 0x55
                let content = FactPayload.decode(
                    kind: written.kind,
                    version: 1,
                    bytes: bytes,
                    at: Samples.store
                )
                switch content {
                case .known(let other): #expect(other.violations(at: Samples.store).isEmpty)
                case .unknown(let unread): #expect(unread.payload == bytes)
                }
            }
        }
    }
}
