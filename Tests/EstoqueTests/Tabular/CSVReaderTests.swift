import TestSupport
import Testing

@testable import ImportExport
@testable import Tabular

@Suite struct `Reading CSV` {
    /// A CSV text, and the records that it should be read as.
    struct Sample: Sendable, CustomTestStringConvertible {
        var name: String
        var text: String
        var rows: [Row]
        var testDescription: String { name }
    }

    static let samples = [
        Sample(name: "nothing", text: "", rows: []),
        Sample(name: "one field", text: "a", rows: [Row(line: 1, fields: ["a"])]),
        Sample(
            name: "LF, CRLF, no line end",
            text: "a,b\nc,d\r\ne,f",
            rows: [
                Row(line: 1, fields: ["a", "b"]), Row(line: 2, fields: ["c", "d"]),
                Row(line: 3, fields: ["e", "f"]),
            ]
        ),
        Sample(name: "empty fields", text: ",,\n", rows: [Row(line: 1, fields: ["", "", ""])]),
        Sample(
            name: "blank lines",
            text: "\n\r\na\n",
            rows: [
                Row(line: 1, fields: [""]), Row(line: 2, fields: [""]), Row(line: 3, fields: ["a"]),
            ]
        ),
        Sample(
            name: "byte order mark",
            text: "\u{FEFF}a,b\n",
            rows: [Row(line: 1, fields: ["a", "b"])]
        ),
        Sample(
            name: "quotes, commas and line ends inside quotes",
            text: "\"a \"\"b\"\"\",\"c,d\",\"e\r\nf\ng\"\nnext\n",
            rows: [
                Row(line: 1, fields: ["a \"b\"", "c,d", "e\r\nf\ng"]),
                Row(line: 4, fields: ["next"]),
            ]
        ),
        Sample(
            name: "quoted and empty",
            text: "\"\",\"\"\r\n\"\"",
            rows: [Row(line: 1, fields: ["", ""]), Row(line: 2, fields: [""])]
        ),
        Sample(
            name: "text after a closing quote costs its line",
            text: "\"a\"b,c\nd\n",
            rows: [Row(line: 1, problem: .textAfterQuote), Row(line: 2, fields: ["d"])]
        ),
        Sample(
            name: "a quote inside a plain field costs its line",
            text: "a\"b,c\nd\n",
            rows: [Row(line: 1, problem: .quoteInField), Row(line: 2, fields: ["d"])]
        ),
        Sample(
            name: "a stray carriage return costs its line",
            text: "a\rb\nd\n",
            rows: [Row(line: 1, problem: .strayCarriageReturn), Row(line: 2, fields: ["d"])]
        ),
        Sample(
            name: "a carriage return may end the file",
            text: "a\nb\r",
            rows: [Row(line: 1, fields: ["a"]), Row(line: 2, fields: ["b"])]
        ),
        Sample(
            name: "an unclosed quote costs its line only",
            text: "a\n\"b,c\nd,e\nf\n",
            rows: [
                Row(line: 1, fields: ["a"]), Row(line: 2, problem: .unclosedQuote),
                Row(line: 3, fields: ["d", "e"]), Row(line: 4, fields: ["f"]),
            ]
        ),
        Sample(
            name: "an unclosed quote that a later line closes costs its line only",
            text: "\"b,c\n\"d\",e\nf\n",
            rows: [
                Row(line: 1, problem: .textAfterQuote), Row(line: 2, fields: ["d", "e"]),
                Row(line: 3, fields: ["f"]),
            ]
        ),
        Sample(
            name: "letters beyond ASCII",
            text: "Çaça,日本,🫖\n",
            rows: [Row(line: 1, fields: ["Çaça", "日本", "🫖"])]
        ),
    ]

    @Test(arguments: samples, [1, 2, 3, 7, 4_096])
    func `CSV records are the same whatever the size of the input chunks`(
        _ sample: Sample,
        chunk: Int
    ) throws {
        #expect(try rows(of: ChunkedSource(sample.text, sizes: [chunk])) == sample.rows)
    }

    @Test(
        arguments: [
            [0x61, 0x0A, 0xFF, 0x0A, 0x62], [0x61, 0x0A, 0xC3, 0x2C, 0xA9, 0x0A, 0x62],
            [0x61, 0x0A, 0xED, 0xA0, 0x80, 0x0A, 0x62], [0x61, 0x0A, 0xC0, 0x80, 0x0A, 0x62],
        ] as [[UInt8]]
    )
    func `invalid UTF-8 ends the reading, with an error that names the line and the option`(
        _ bytes: [UInt8]
    ) throws {
        let error = #expect(throws: ByteSourceError.self) { try rows(of: ChunkedSource(bytes)) }
        #expect(error?.description.hasPrefix("line 2 is not UTF-8 text") == true)
        #expect(error?.description.contains("--encoding windows-1252") == true)
    }

    @Test(arguments: ["a\0,\0b\0", "\0a\0,\0b"])
    func `UTF-16 without a byte-order mark doesn't pass for UTF-8`(text: String) {
        let error = #expect(throws: ByteSourceError.self) { try rows(of: ChunkedSource(text)) }
        #expect(error?.description.hasPrefix("line 1 is not UTF-8 text") == true)
    }

    @Test func `a file that ends within a character is an error, however late that is`() {
        let bytes = Array(String(repeating: "é\n", count: 3_000).utf8) + [0xC3]
        let error = #expect(throws: ByteSourceError.self) { try rows(of: ChunkedSource(bytes)) }
        #expect(error?.description.hasPrefix("line 3001 is not UTF-8 text") == true)
    }

    @Test(arguments: [false, true], [[1], [3, 2], [4_096]])
    func `a UTF-16 file gives the same records as UTF-8`(isBigEndian: Bool, sizes: [Int]) throws {
        let bytes = "\u{FEFF}sku,título\r\na,\"🫖, é\"\r\n".utf16.flatMap { unit in
            let pair = [UInt8(unit & 0xFF), UInt8(unit >> 8)]
            return isBigEndian ? Array(pair.reversed()) : pair
        }
        #expect(
            try rows(of: ChunkedSource(bytes, sizes: sizes), encoding: .utf16) == [
                Row(line: 1, fields: ["sku", "título"]), Row(line: 2, fields: ["a", "🫖, é"]),
            ]
        )
    }

    @Test(
        arguments: [[0xEF, 0xBB, 0xBF, 0x61], [0xFF, 0xFE, 0x61, 0], [0xE2, 0x80, 0x9D]]
            as [[UInt8]]
    )
    func `Unicode text that is read as Windows-1252 gets the other encodings as its remedy`(
        _ bytes: [UInt8]
    ) {
        let error = #expect(throws: ByteSourceError.self) {
            try rows(of: ChunkedSource(bytes), encoding: .windows1252)
        }
        let remedy =
            "line 1 is not Windows-1252 text: leave out --encoding for UTF-8, or use --encoding utf-16"
        #expect(error?.description.hasPrefix(remedy) == true)
    }

    @Test func `a Windows-1252 file has its own signs where Latin-1 has control characters`() throws
    {
        let source = ChunkedSource([0x80, 0x2C, 0x93, 0xE3, 0x94])
        #expect(
            try rows(of: source, encoding: .windows1252) == [Row(line: 1, fields: ["€", "“ã”"])]
        )
    }

    @Test func `lines that end with a bare carriage return, as on old Macs, are read`() throws {
        #expect(
            try rows(of: ChunkedSource("a,b\r\"c\rd\",e\r")) == [
                Row(line: 1, fields: ["a", "b"]), Row(line: 2, fields: ["c\nd", "e"]),
            ]
        )
    }

    @Test func `spaces around fields and quotes are dropped, and spaces inside quotes are kept`()
        throws
    {
        #expect(
            try rows(of: ChunkedSource("a , \"b, c\" ,\" d \" ,\te\n")) == [
                Row(line: 1, fields: ["a", "b, c", " d ", "e"])
            ]
        )
    }

    static let small = {
        var limits = CSVLimits()
        (limits.recordBytesMax, limits.fieldBytesMax) = (64, 16)
        (limits.fieldsMax, limits.chunkBytes) = (4, 8)
        return limits
    }()

    @Test func `an oversized field or record is reported, and the rest of the file is read`()
        throws
    {
        let long = String(repeating: "x", count: 17)
        let text = """
            a,\(long)
            1,2,3,4,5
            b
            "\(String(repeating: "z\n", count: 40))
            c
            """
        let found = try rows(of: ChunkedSource(text), limits: Self.small)
        #expect(found[0] == Row(line: 1, problem: .fieldTooLong(max: 16)))
        #expect(found[1] == Row(line: 2, problem: .tooManyFields(max: 4)))
        #expect(found[2] == Row(line: 3, fields: ["b"]))
        #expect(found[3] == Row(line: 4, problem: .unclosedQuote))
        #expect(found[4] == Row(line: 5, fields: ["z"]))
        #expect(found.last == Row(line: 45, fields: ["c"]))
    }

    @Test(arguments: ["", "\""])
    func `an endless line ends the reading`(start: String) {
        let text = "a\n" + start + String(repeating: "y", count: 1_000) + "\nb\n"
        let error = #expect(throws: ByteSourceError.self) {
            try rows(of: ChunkedSource(text), limits: Self.small)
        }
        #expect(error?.description.hasPrefix("line 2 is longer than 64 bytes") == true)
    }

    @Test(arguments: 0..<40)
    func `random quoted CSV fields are read back unchanged`(seed: UInt64) throws {
        var random = SplitMix(seed: seed)
        let alphabet = ["a", "é", "🫖", ",", "\"", "\n", "\r\n", " ", "", "long text"]
        var text = ""
        var expected: [Row] = []
        var line = 1
        for _ in 0..<30 {
            let fields = (0..<Int.random(in: 1...5, using: &random)).map { _ in
                (0..<Int.random(in: 0...4, using: &random)).map { _ in
                    alphabet[Int.random(in: 0..<alphabet.count, using: &random)]
                }.joined()
            }
            let record = fields.map(RejectSink.quoted).joined(separator: ",")
            expected.append(Row(line: line, fields: fields))
            text += record + (Bool.random(using: &random) ? "\n" : "\r\n")
            line += 1 + record.utf8.count { $0 == UInt8(ascii: "\n") }
        }
        let sizes = (0..<5).map { _ in Int.random(in: 1...40, using: &random) }
        #expect(try rows(of: ChunkedSource(text, sizes: sizes)) == expected)
    }

    @Test(arguments: 0..<200)
    func `random bytes give the same records in any chunk size, and no line is lost`(
        seed: UInt64
    ) throws {
        var random = SplitMix(seed: seed)
        let alphabet = Array("ab,,\"\"\n\n\r\0".utf8)
        // A line beyond the limit of a record would end the reading, and so would a zero at the start.
        let bytes = (0..<Int.random(in: 0...400, using: &random)).map { index -> UInt8 in
            if index % 50 == 49 { return UInt8(ascii: "\n") }
            let byte = alphabet[Int.random(in: 0..<alphabet.count, using: &random)]
            return index < 2 && byte == 0 ? UInt8(ascii: "a") : byte
        }
        let whole = try rows(of: ChunkedSource(bytes, sizes: [1_000]), limits: Self.small)
        let chunked = try rows(of: ChunkedSource(bytes, sizes: [1, 5, 2]), limits: Self.small)
        #expect(whole == chunked)
        #expect(zip(whole, whole.dropFirst()).allSatisfy { $0.line < $1.line })
        // Check that every line belongs to a record, so that none is skipped.
        let end = UInt8(ascii: bytes.contains(UInt8(ascii: "\n")) ? "\n" : "\r")
        let lines = bytes.split(separator: end, omittingEmptySubsequences: false)
        let last = bytes.last == end || bytes.isEmpty ? lines.count - 1 : lines.count
        #expect(whole.isEmpty == bytes.isEmpty)
        for (row, next) in zip(whole, whole.dropFirst()) where next.line > row.line + 1 {
            // Only a quoted line break can make a record span several lines.
            let breaks = row.fields.joined().utf8.count { $0 == UInt8(ascii: "\n") }
            #expect(row.problem != nil || breaks == next.line - row.line - 1)
        }
        if let final = whole.last { #expect(final.line <= last) }
    }
}
