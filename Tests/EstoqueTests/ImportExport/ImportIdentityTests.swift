import Ledger
import Testing

@testable import ImportExport

@Suite struct `Request ids of imported lines` {
    /// The first test vectors of the reference implementation (siphash, vectors_sip128), as little-endian words.
    ///
    /// The input is 00 01 02 …, and the key is 00 01 … 0f.
    @Test(
        arguments: [
            (0, 0xE6A8_25BA_047F_81A3, 0x9302_55C7_1472_F66D),
            (1, 0x44AF_996B_D8C1_87DA, 0x45FC_229B_1159_7634),
        ] as [(Int, UInt64, UInt64)]
    )
    func `SipHash128 matches the reference vectors of SipHash-2-4-128`(
        count: Int,
        first: UInt64,
        last: UInt64
    ) {
        let bytes = (0..<count).map { UInt8($0) }
        let hash = SipHash128(
            bytes.span,
            key: (0x0706_0504_0302_0100, 0x0F0E_0D0C_0B0A_0908)
        )
        #expect(hash.first == first)
        #expect(hash.last == last)
    }

    private func ids(
        _ quantities: [Quantity],
        document: String? = "d",
        kind: String = "k",
        importID: String? = nil,
        file: String = ""
    ) -> [String] {
        var identities = ImportIdentities(kind: kind, importID: importID, file: file)
        return quantities.map { quantity in
            identities.identity(of: Self.receipt(quantity, document)).requestID.text
        }
    }

    private static func receipt(_ quantity: Quantity, _ document: String?) -> Command {
        .receive(
            Receive(
                lines: [
                    StockLine(
                        sku: SKU(unchecked: "a"),
                        location: LocationID(unchecked: "s"),
                        quantity: quantity
                    )
                ],
                document: document.map { Reference(unchecked: $0) }
            )
        )
    }

    @Test func `an imported line's request id is a version 8 UUID`() throws {
        let id = try #require(ids([1]).first)
        #expect(
            id.wholeMatch(of: /[0-9a-f]{8}-[0-9a-f]{4}-8[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}/)
                != nil
        )
    }

    @Test func `imported lines get the same request ids every time, in whatever order they appear`()
    {
        #expect(ids([1, 2, 3]) == ids([1, 2, 3]))
        #expect(Set(ids([1, 2, 3, 3])) == Set(ids([3, 1, 3, 2])))
    }

    @Test
    func
        `request ids differ by a line's content, repetition, document, kind, delivery and attempt`()
    {
        var all = ids([1, 2, 1, 1])
        all += ids([1], document: "e")
        all += ids([1], kind: "l")
        all += ids([1], importID: "i")
        all += ids([1], document: nil, importID: "i")
        var identities = ImportIdentities(kind: "k", importID: nil)
        var identity = identities.identity(of: Self.receipt(1, "d"))
        #expect(identity.requestID.text == all.first)
        for _ in 0..<3 {
            identity.tryAgain()
            all.append(identity.requestID.text)
        }
        #expect(Set(all).count == all.count)
    }

    @Test
    func
        `request ids of lines without a document depend on the file, and catalogue edits always get new ids`()
    {
        #expect(ids([1], document: nil, file: "f") == ids([1], document: nil, file: "f"))
        #expect(ids([1], document: nil, file: "f") != ids([1], document: nil, file: "g"))
        let edit = Command.upsertItem(UpsertItem(sku: SKU(unchecked: "a"), title: "A"))
        var (first, second) = (
            ImportIdentities(kind: "k", importID: "i"), ImportIdentities(kind: "k", importID: "i")
        )
        #expect(first.identity(of: edit).requestID != second.identity(of: edit).requestID)
        #expect(ids([1], document: nil, importID: "i") == ids([1], document: nil, importID: "i"))
    }
}
