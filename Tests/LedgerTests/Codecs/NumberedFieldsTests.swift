import Bytes
import TestSupport
import Testing

@testable import Ledger

/// Tests the encoding with which stored records and commands grow.
struct NumberedFieldsTests {
    private struct Note: HasNumberedFields, Equatable {
        var text: String?
        var isUrgent = false

        static let numbered: [NumberedField<Self>] = [.init(1, \.text), .init(2, flag: \.isUrgent)]
    }

    /// The byte that stands for the older layout behind the fields.
    private static let body: UInt8 = 7

    private func encode(_ note: Note) -> [UInt8] {
        var bytes: [UInt8] = []
        note.numberedFields.writeAsPrefix(to: &bytes)
        return bytes + [Self.body]
    }

    private func decode(_ bytes: [UInt8]) throws(LedgerCodecError) -> Note {
        var cursor = ByteCursor()
        var note = Note()
        try note.load(NumberedFields(prefixAt: &cursor, bytes.span.bytes))
        guard try cursor.byte(bytes.span.bytes) == Self.body else { throw .outOfRange }
        try cursor.expectEnd(bytes.span.bytes)
        return note
    }

    @Test func `each field is stored with its number and length, and no fields take no bytes`()
        throws
    {
        let note = Note(text: "hi", isUrgent: true)
        #expect(encode(note) == [254, 2, 1, 3, 2, 104, 105, 2, 0, Self.body])
        #expect(try decode(encode(note)) == note)
        #expect(encode(Note()) == [Self.body])
        #expect(try decode([Self.body]) == Note())
    }

    @Test(
        arguments: [
            ([254, 1, 3, 0, 7], .unknownField(3)),
            ([254, 0, 7], .notCanonical),
            ([254, 2, 2, 0, 2, 0, 7], .notCanonical),
            ([254, 1, 2, 1, 0, 7], .notCanonical),
            ([254, 1, 1, 2, 0, 0, 7], .notCanonical),
            ([254, 1, 1, 9, 7], .truncated),
        ] as [([UInt8], LedgerCodecError)]
    )
    func `unknown, repeated, padded and truncated fields are errors`(
        bytes: [UInt8],
        error: LedgerCodecError
    ) {
        #expect(throws: error) { try decode(bytes) }
    }

    @Test func `damaged fields are refused, or are the only encoding of another value`() {
        var random = SplitMix(seed: 1)
        for _ in 0..<5_000 {
            var bytes = encode(Note(text: "hi", isUrgent: true))
            for _ in 0..<2 {
                bytes[Int.random(in: bytes.indices, using: &random)] = .random(
                    in: 0...5,
                    using: &random
                )
            }
            if let note = try? decode(bytes) { #expect(encode(note) == bytes) }
        }
    }

    @Test func `a command with a field of a newer release is not decoded`() {
        var bytes: [UInt8] = [254, 1, 200, 0]
        Command.sell(.line(1)).write(to: &bytes)
        #expect(throws: LedgerCodecError.unknownField(200)) {
            var cursor = ByteCursor()
            return try Command.read(&cursor, bytes.span.bytes)
        }
    }
}
