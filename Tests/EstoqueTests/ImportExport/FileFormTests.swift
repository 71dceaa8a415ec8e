import Ledger
import TestSupport
import Testing

@testable import CLIOutput
@testable import ImportExport
@testable import ProcessSupport
@testable import Tabular

@Suite struct `File formats in imports` {
    /// The same one-item catalogue, saved in several formats.
    private static let forms: [(name: String, bytes: [UInt8], understood: String?)] = [
        ("as exported", utf8("sku,title,price,currency\ncafe,Café moído,12.90,BRL\n"), nil),
        (
            "semicolons and decimal commas in Windows-1252",
            "sku;title;price;currency\r\ncafe;Café moído;12,90;BRL\r\n".unicodeScalars
                .map { UInt8($0.value) },
            "Read as: semicolons, Windows-1252, decimal commas."
        ),
        (
            "UTF-16 with tabs",
            "\u{FEFF}sku\ttitle\tprice\tcurrency\r\ncafe\tCafé moído\t12,90\tBRL\r\n".utf16
                .flatMap { [UInt8($0 & 0xFF), UInt8($0 >> 8)] },
            "Read as: tabs, UTF-16, decimal commas."
        ),
        (
            "in Portuguese",
            utf8("Código;Descrição;Preço;Moeda\ncafe;Café moído;12,90;BRL\n"),
            "Read as: semicolons, decimal commas; column Código is sku, Descrição is title, "
                + "Preço is price, Moeda is currency."
        ),
        (
            "titles above, rows of separators below, a column too many",
            utf8("sep=;\nCatálogo;;;;\n;;;;\nSKU Code; Title ;Unit Price;Currency;NCM\n")
                + utf8("cafe; Café moído ;R$ 12,90;brl;0901.21;\n;;;;\n\n"),
            "Read as: semicolons, decimal commas; column SKU Code is sku, Unit Price is price; "
                + "not used: NCM."
        ),
        (
            "old Mac lines, accents of their own, a space that doesn't break",
            utf8("sku,title,price,currency\rcafe,Cafe\u{301} moi\u{301}do\u{A0},12.9,BRL\r"), nil
        ),
    ]

    private static func utf8(_ text: String) -> [UInt8] { Array(text.utf8) }

    private static func imported(
        _ bytes: [UInt8],
        _ encoding: TextEncoding,
        into cluster: FakeCluster
    ) async throws -> ImportResult {
        let input = TextInput(encoding: encoding) { () throws(ByteSourceError) in
            ChunkedSource(bytes, sizes: [13, 64])
        }
        return try await runImport(AnalyzedFile<ItemRows>(input, at: cluster), into: cluster)
    }

    @Test(arguments: 0..<6)
    func `files in different formats import the same item, and the report says how each was read`(
        form: Int
    ) async throws {
        let (_, bytes, understood) = Self.forms[form]
        let cluster = FakeCluster()
        let encoding = [1: TextEncoding.windows1252, 2: .utf16][form] ?? .utf8
        let report = try await Self.imported(bytes, encoding, into: cluster)
        #expect(report.tally.imported == 1)
        #expect(report.tallyAddsUp)
        #expect(report.understood == understood)
        let item = try #require(cluster.item("cafe"))
        #expect(item.title == "Café moído")
        #expect(item.price == 1_290)
        #expect(item.currency == "BRL")
    }

    @Test(arguments: [(1, TextEncoding.utf8), (2, .utf8), (0, .windows1252), (0, .utf16)])
    func
        `a file that is read in the wrong encoding imports nothing, and the error names the option`(
            form: Int,
            encoding: TextEncoding
        ) async throws
    {
        let cluster = FakeCluster()
        let error = await #expect(throws: (any Error).self) {
            try await Self.imported(Self.forms[form].bytes, encoding, into: cluster)
        }
        #expect(error.map { "\($0)" }?.contains("--encoding") == true)
        #expect(cluster.journalCount == 0)
    }

    @Test func `columns with unknown names are imported once the user maps them`() async throws {
        let cluster = FakeCluster().stocked()
        let text = "Artikel;Loja;Qty\na;S1;10\n"
        var options = FileOptions()
        for _ in 0..<2 {
            _ = await #expect(throws: FileError.self) {
                try await runImport(text, as: StockRows.self, into: cluster, options)
            }
            options.columns.add("artikel", "sku")
        }
        options.columns.add("Qty", "receive")
        let report = try await runImport(text, as: StockRows.self, into: cluster, options)
        #expect(report.summaries == ["2 ok"])
        #expect(cluster.onHand("a", "s1") == 10)
    }

    @Test func `an import finds a location by its display name unless the name is ambiguous`()
        async throws
    {
        let cluster = FakeCluster().stocked()
        for id in ["p1", "p2"] {
            cluster.apply(
                .upsertLocation(UpsertLocation(id: LocationID(unchecked: id), name: "Porto"))
            )
        }
        cluster.apply(
            .upsertLocation(UpsertLocation(id: LocationID(unchecked: "sp"), name: "São Paulo"))
        )
        let text = "sku,location,receive,document\na,sao paulo,1,d\na,Porto,1,d\na,P1,1,d\n"
        let report = try await runImport(text, as: StockRows.self, into: cluster)
        #expect(report.summaries == ["2 ok", "3 INVALID_LOCATION", "4 ok"])
        #expect(cluster.onHand("a", "sp") == 1)
    }

    @Test(arguments: 0..<60)
    func `importing random bytes gives either an outcome for every row or a file error`(
        seed: UInt64
    ) async throws {
        var random = SplitMix(seed: seed)
        let parts = [
            "sku", "title", "price", ",", ";", "\t", "\n", "\r\n", "\r", "\"", "1.234,56", "12,90",
            "€", "\u{FEFF}", "sep=;", "é", " ", "\u{0}",
        ]
        var bytes = (0..<Int.random(in: 0...60, using: &random)).flatMap { _ in
            Array(parts[Int.random(in: 0..<parts.count, using: &random)].utf8)
        }
        if !bytes.isEmpty, seed % 3 == 0 { bytes[bytes.count / 2] = 0xE9 }
        do {
            let report = try await runImport(bytes, as: ItemRows.self, into: FakeCluster())
            #expect(report.tallyAddsUp)
        } catch let error as FileError {
            #expect(!error.description.isEmpty)
        } catch let error as ByteSourceError {
            #expect(seed % 3 == 0 || bytes.prefix(2).contains(0))
            #expect(error.description.contains("--encoding"))
        }
    }
}

@Suite struct `Number formats in imports` {
    @Test(
        arguments: [
            ("12.90", .point, "12.90"), ("12,90", .comma, "12.90"),
            ("1.234,56", .comma, "1234.56"), ("1,234.56", .point, "1234.56"),
            ("R$ 1.234,56", .comma, "1234.56"), ("€12.90", .point, "12.90"),
            ("12,90 EUR", .comma, "12.90"), ("1 234,5", .comma, "1234.5"),
            ("1\u{A0}234", .point, "1234"), ("1'234.50", .point, "1234.50"), ("-5", .comma, "-5"),
            ("+5", .point, "5"), ("12.900", .comma, "12900"), ("12.900", .point, "12.900"),
            (",5", .comma, "0.5"), ("6.90E+00", .point, "6.90"), ("2.990E+01", .point, "29.90"),
            ("5.00E-01", .point, "0.500"), ("１２．９０", .point, "12.90"),
        ] as [(String, DecimalSign, String)]
    )
    func `numbers with separators, currency signs and exponents are parsed exactly`(
        text: String,
        sign: DecimalSign,
        digits: String
    ) throws {
        #expect(try NumberText(text, sign, decimals: 2).digits == digits)
    }

    @Test(
        arguments: [
            ("12,90", .point, .otherSign(.point)), ("12.90", .comma, .otherSign(.comma)),
            ("1,23,456", .point, .otherSign(.point)), ("about 6", .point, .notANumber),
            ("", .point, .notANumber), ("1.23E+03", .point, .rounded), (".", .point, .notANumber),
            ("1-2", .point, .notANumber), ("٣", .point, .notANumber),
        ] as [(String, DecimalSign, NumberText.ParseError)]
    )
    func `a malformed number, or one with the wrong decimal separator, is refused`(
        text: String,
        sign: DecimalSign,
        parseError: NumberText.ParseError
    ) {
        #expect(throws: parseError) { try NumberText(text, sign, decimals: 2) }
    }

    @Test(arguments: [
        ("12.900", "--decimal"), ("12.90\nb,B,\"12,90\"", "--decimal"),
    ])
    func `an ambiguous decimal separator stops the import until --decimal is given`(
        price: String,
        says: String
    ) async throws {
        let cluster = FakeCluster()
        let text = "sku,title,price,currency\na,A,\(price),BRL\n"
        let error = await #expect(throws: FileError.self) {
            try await runImport(text, as: ItemRows.self, into: cluster)
        }
        #expect(error?.description.contains(says) == true)
        #expect(cluster.journalCount == 0)
        var options = FileOptions()
        options.decimal = .comma
        _ = try await runImport(text, as: ItemRows.self, into: cluster, options)
        #expect(cluster.item("a")?.price == (price == "12.900" ? 1_290_000 : nil))
    }

    @Test
    func `an ambiguous number is resolved by the decimal separator of the file's other numbers`()
        async throws
    {
        let cluster = FakeCluster()
        let text = "sku;title;price;currency\na;A;12.900;BRL\nb;B;9,90;BRL\nc;C;1.250;KWD\n"
        _ = try await runImport(text, as: ItemRows.self, into: cluster)
        #expect(cluster.item("a")?.price == 1_290_000)
        #expect(cluster.item("b")?.price == 990)
    }
}
