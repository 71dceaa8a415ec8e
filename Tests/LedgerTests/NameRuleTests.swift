import Ledger
import Testing

@Suite struct NameRuleTests {
    @Test(arguments: [
        "TEA-250", "Camiseta Azul/M", "CAFÉ 250 g", "Nº 7 (½)", "Ψ-12", "Чай 5", "a b c", "~", "é",
        String(repeating: "é", count: 32),
    ])
    func `a SKU may contain inner spaces and common non-ASCII letters`(_ text: String) throws {
        let sku = try #require(SKU(text))
        #expect(sku.text == text)
        #expect(Reference(stored: text) != nil)
        let isPlain = !text.contains { $0 == " " || !$0.isASCII }
        #expect((LocationID(text) != nil) == isPlain)
        #expect((Reference(text) != nil) == isPlain)

        // A request with this SKU must survive encoding and decoding.
        let command = Command.receive(
            Receive(lines: [StockLine(sku: sku, location: .here, quantity: 1)])
        )
        let request = Request(id: RequestID(unchecked: "r"), actor: .till, command: command)
        var bytes: [UInt8] = []
        LedgerEntry.encode(request, into: &bytes)
        let entry = try LedgerEntry.decode(bytes.span.bytes)
        guard case .request(let read, digest: _) = entry.content else {
            Issue.record("not a request")
            return
        }
        #expect(read == request)
    }

    /// Rejects SKUs that people could confuse, such as those with outer or double spaces or with decomposed accents.
    @Test(arguments: [
        "", " ", " a", "a ", "a  b", "a\tb", "a\u{A0}b", "a\u{AD}b", "cafe\u{301}", "\u{212B}",
        "\u{37E}",
        "漢", "a\u{0}", String(repeating: "é", count: 33), String(repeating: "a", count: 65),
    ])
    func `an empty, overlong or easily confused SKU is invalid`(_ text: String) {
        #expect(SKU(text) == nil)
        #expect(Reference(stored: text) == nil)
    }

    /// Checks every byte value at every position of a name.
    ///
    /// The other bytes are the lowest or highest valid one, so that any carry between bytes would change the result.
    @Test(arguments: [1, 7, 8, 9, 16, 17, 64], [0x21, 0x7E] as [UInt8])
    func `a plain name allows only visible ASCII bytes at every position`(
        count: Int,
        neighbour: UInt8
    ) {
        for place in 0..<count {
            var bytes = [UInt8](repeating: neighbour, count: count)
            let accepted = (UInt8.min ... .max).filter { byte in
                bytes[place] = byte
                return bytes.withUnsafeBytes { NameRule.isPlain($0) }
            }
            #expect(accepted == Array(0x21...0x7E))
        }
    }

    @Test func `an entry whose SKU is not valid UTF-8 fails to decode`() {
        let command = Command.receive(
            Receive(lines: [StockLine(sku: SKU(unchecked: "é"), location: .here, quantity: 1)])
        )
        var bytes: [UInt8] = []
        LedgerEntry.encode(
            Request(id: RequestID(unchecked: "r"), actor: .till, command: command),
            into: &bytes
        )
        for broken: UInt8 in [0x29, 0xC3, 0xFF] {
            guard let place = bytes.lastIndex(of: 0xA9) else { return }
            var other = bytes
            other[place] = broken
            #expect(throws: LedgerCodecError.badText) { try LedgerEntry.decode(other.span.bytes) }
        }
    }
}

extension LocationID {
    fileprivate static let here = LocationID(unchecked: "here")
}

extension Ledger.Actor {
    fileprivate static let till = Ledger.Actor(unchecked: "till")
}
