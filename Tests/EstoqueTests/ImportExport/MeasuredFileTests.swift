import CLIOutput
import JSON
import Ledger
import LedgerClient
import TestSupport
import Testing

@testable import ImportExport
@testable import ProcessSupport
@testable import Tabular

@Suite struct `Files with goods by weight and variants` {
    private let cluster = FakeCluster().stocked()

    /// Adds `ham` in kg with three decimals, `cloth` in metres with two, and `saffron` in whole grams.
    init() async throws {
        let text = "sku,title,unit\nham,Ham,Quilo\ncloth,Cloth,m\nsaffron,Saffron,g\n"
        _ = try await runImport(text, as: ItemRows.self, into: cluster)
    }

    /// Writes rows as an export does, and imports the file.
    private func throughFile<Rows: RowMapping>(
        _ records: [[String]],
        named name: String,
        as rows: Rows.Type,
        into cluster: FakeCluster
    ) async throws -> ImportResult {
        let directory = try TemporaryDirectory()
        defer { withExtendedLifetime(directory) {} }
        var file = try RecordFile(directory.path(name), numberColumns: ExportRows.numbers)
        for record in records { try file.write(record) }
        try file.close()
        let table = try TableFile(directory.path(name))
        defer { withExtendedLifetime(table) {} }
        return try await runImport(AnalyzedFile<Rows>(table.input, at: cluster), into: cluster)
    }

    // MARK: - Items and locations

    @Test func `a unit changes an item that never had stock, and refuses the line of any other`()
        async throws
    {
        _ = try await runImport("sku,location,receive\nb,s1,1\n", as: StockRows.self, into: cluster)
        let text = "sku,title,Unidade\na,Apples,KG\nb,Beans,KG\nfigs,Figs,KG\n"
        let result = try await runImport(text, as: ItemRows.self, into: cluster)
        #expect(result.summaries == ["2 ok", "3 UNIT_FIXED", "4 ok"])
        #expect(["a", "b", "figs"].map { cluster.item($0)?.unit } == ["kg", "", "kg"])
    }

    @Test func `an unknown unit refuses its own line, and the other lines keep theirs`()
        async throws
    {
        let text = "sku,title,unit\nbrie,Brie,kg\nrope,Rope,fathom\n"
        let result = try await runImport(text, as: ItemRows.self, into: cluster)
        #expect(result.summaries == ["2 ok", "3 MALFORMED"])
        #expect(cluster.item("brie")?.unit == "kg")
        let fixed = text.replacing("fathom", with: "m")
        let again = try await runImport(fixed, as: ItemRows.self, into: cluster)
        #expect(again.summaries == ["2 there", "3 ok"])
    }

    @Test func `a unit has its usual decimals, unless the file or the item has others`()
        async throws
    {
        #expect(["ham", "cloth", "saffron"].map { cluster.item($0)?.decimals } == [3, 2, 0])
        let text = "sku,title,unit,decimals\nham,Ham,kg,1\ncloth,Cloth,CX,\n"
        _ = try await runImport(text, as: ItemRows.self, into: cluster)
        #expect(cluster.item("cloth")?.measure == .piece)
        let again = try await runImport("sku,unit\nham,KG\n", as: ItemRows.self, into: cluster)
        #expect(again.summaries == ["2 there"])
        #expect(cluster.item("ham")?.decimals == 1)
    }

    @Test(arguments: ["items.csv", "items.xlsx"])
    func `an export of items gives the same items`(name: String) async throws {
        let text = """
            sku,title,unit,decimals,tolerance,scale_code,product,product_title,options
            coal,Coal,kg,0,10,'0042,,,
            tee-s,"Tee, S",,,,,007,=Tee,Size=S|Colour=Blue
            """
        #expect(try await runImport(text, as: ItemRows.self, into: cluster).tally.imported == 2)
        let items = ["coal", "tee-s"].compactMap { cluster.item($0) }
        #expect(items.map(\.scaleCode) == ["0042", ""])
        let later = ExportRows.laterItemFields(
            used: Set(items.flatMap(\.presentFields).map(\.name))
        )
        let records =
            [ExportRows.items + later.flatMap(\.columns)]
            + items.map { ExportRows.fields($0, attributes: [], later: later) }
        let same = try await throughFile(records, named: name, as: ItemRows.self, into: cluster)
        #expect(same.summaries == ["2 there", "3 there"])
        let other = FakeCluster()
        _ = try await throughFile(records, named: name, as: ItemRows.self, into: other)
        #expect(["coal", "tee-s"].compactMap { other.item($0) } == items)
    }

    @Test(arguments: [
        ("Unit", "6 x 330"), ("options", "red, large"), ("decimals", "2"), ("tolerance", "±1 mm"),
    ])
    func `an invalid cell of a measure or a variant refuses its line`(
        column: String,
        cell: String
    ) async throws {
        let text = "sku;Product;\(column)\nnew;New;\(cell)\n"
        let result = try await runImport(text, as: ItemRows.self, into: cluster)
        #expect(result.message(of: 2) != nil)
        #expect(cluster.item("new") == nil)
    }

    @Test func `abbreviated units, and whole numbers with a point, are understood`() async throws {
        let text = "sku,title,unit,decimals,scale_code\nnuts,Nuts,Kg.,2.0,42.0\n"
        _ = try await runImport(text, as: ItemRows.self, into: cluster)
        #expect(cluster.item("nuts")?.measure == Measure(unit: "kg", decimals: 2))
        #expect(cluster.item("nuts")?.scaleCode == "42")
    }

    @Test func `beside options, the column product is not the title`() async throws {
        _ = try await runImport(
            "sku,product,options\na,tee,Size=S\n",
            as: ItemRows.self,
            into: cluster
        )
        #expect([cluster.item("a")?.title, cluster.item("a")?.product] == ["a", "tee"])
    }

    @Test func `a location has its scale labels, and its tax id without punctuation`() async throws
    {
        let text = "id;nome;CNPJ;scale_labels\ns1;Centro;11.222.333/0001-81;20IIIIIWWWWWC\n"
        _ = try await runImport(text, as: LocationRows.self, into: cluster)
        let location = try await cluster.location(LocationID(unchecked: "s1"), from: Position(0))
        #expect([location?.taxId, location?.scaleLabels] == ["11222333000181", "20IIIIIWWWWWC"])
    }

    // MARK: - Quantities

    @Test(
        arguments: [
            ("ham,s1,1.250", 1_250), ("ham;s1;1,250", 1_250), ("ham;s1;0,350", 350),
            ("ham,s1,2", 2_000),
            ("ham;s1;1.250,5", 1_250_500), ("ham,s1,1.25 kg", 1_250), ("ham,s1,0.3500", 350),
            ("cloth,s1,1.5", 150), ("saffron,s1,12", 12),
        ] as [(String, Quantity)]
    )
    func `a quantity is a decimal number of the item's unit`(
        line: String,
        steps: Quantity
    ) async throws {
        let header = line.contains(";") ? "sku;location;receive" : "sku,location,receive"
        _ = try await runImport("\(header)\n\(line)\n", as: StockRows.self, into: cluster)
        #expect(cluster.onHand(String(line.prefix(while: \.isLetter)), "s1") == steps)
    }

    @Test(arguments: [
        "sku;location;receive\nham;s1;1.250", "sku,location,receive\nham,s1,\"1,250\"",
        "sku,location,receive\nham,s1,1.250\na,s1,1.250", "sku,location,receive\nsaffron,s1,1.250",
    ])
    func `a separator that could mark thousands stops the import`(text: String) async throws {
        let error = await #expect(throws: FileError.self) {
            try await runImport(text, as: StockRows.self, into: cluster)
        }
        #expect(error?.description.contains("--decimal") == true)
    }

    @Test func `a quantity that would be rounded, multiplied or in another unit is refused`()
        async throws
    {
        let text = """
            sku;location;receive;unit
            ham;s1;0,3505;kg
            ham;s1;1.250;kg
            ham;s1;350;g
            ham;s1;350 g;
            saffron;s1;0,5;g
            a;s1;1,250;un
            a;s1;2;kg
            a;s1;1.250;un
            """
        let result = try await runImport(text, as: StockRows.self, into: cluster)
        let causes = [
            "at most 3 decimal places", "a thousand times", "counted in kg", "0.001 kg to",
            "in whole g", "by the piece", "unit is 'kg', but a is counted by the piece",
        ]
        for (index, cause) in causes.enumerated() {
            #expect(result.message(of: index + 2)?.contains(cause) == true)
        }
        #expect(["ham", "saffron", "a"].map { cluster.onHand($0, "s1") } == [0, 0, 1_250])
    }

    @Test func `a dry run and its refusals state weights with their unit`() async throws {
        _ = try await runImport(
            "sku,location,opening\nham,s1,0.5\n",
            as: StockRows.self,
            into: cluster
        )
        let text = "sku,location,receive\nham,s1,0.75\na,s1,3\n"
        let (effects, _) = try await dryRun(text, as: StockRows.self, at: cluster)
        #expect(effects.json.rendered.contains(#""before":0,"change":3,"after":3"#))
        #expect(
            effects.json.rendered.contains(
                #""unit":"kg","decimals":3,"before":"0.500","change":"0.750""#
            )
        )
        for text in ["sku,location,opening\nham,s1,2\n", "sku,location,counted,book\nham,s1,1,3\n"]
        {
            let (_, result) = try await dryRun(text, as: StockRows.self, at: cluster)
            #expect(result.message(of: 2)?.contains("0.500 kg") == true)
        }
        let hold = "reservation,owner,sku,location,quantity\nh,customer:c,ham,s1,0.6\n"
        let (_, held) = try await dryRun(hold, as: ReservationRows.self, at: cluster)
        #expect(held.message(of: 2)?.contains("0.600 kg") == true)
        let (_, changed) = try await dryRun("sku,unit\nham,g\n", as: ItemRows.self, at: cluster)
        #expect(changed.summaries == ["2 UNIT_FIXED"])
    }

    @Test(arguments: 1...20 as ClosedRange<UInt64>, ["export.csv", "export.xlsx"])
    func `quantities survive an export and an import`(seed: UInt64, name: String) async throws {
        var random = SplitMix(seed: seed)
        let location = LocationID(unchecked: "s1")
        var sheet = [ExportRows.stock + ["unit"]]
        var expected: [(sku: String, steps: Quantity)] = []
        func quantity() -> Quantity {
            .random(
                in: 1...random.pick([9, 9_999, 999_999, LedgerLimits.quantityMax]),
                using: &random
            )
        }
        // Short files matter most, because they have no other number that shows the decimal separator.
        for number in 0..<(seed.isMultiple(of: 2) ? 1 : 25) {
            var item = UpsertItem(sku: SKU(unchecked: "item-\(number)"), title: "Item")
            let decimals = (Int(seed) / 2 + number) % 6
            item.values.measure = decimals == 5 ? .piece : Measure(unit: "kg", decimals: decimals)
            cluster.apply(item.command)
            let line = StockLine(sku: item.sku, location: location, quantity: quantity())
            cluster.apply(.receive(Receive(lines: [line])))
            let levels = try await cluster.levels([line.level], from: Position(0))
            var record = ExportRows.fields(levels[0], item.values.measure)
            let counted = quantity()
            record[2] = item.values.measure.text(counted)
            sheet.append(record)
            expected.append((item.sku.text, counted))
        }
        let counts = try await throughFile(sheet, named: name, as: StockRows.self, into: cluster)
        #expect(counts.tally.imported == expected.count)
        for (sku, steps) in expected { #expect(cluster.onHand(sku, "s1") == steps) }

        var holds = [ExportRows.reservations + ["unit"] + ExportRows.laterOfReservations]
        for (sku, steps) in expected {
            let id = ReservationID(unchecked: sku)
            let line = StockLine(sku: SKU(unchecked: sku), location: location, quantity: steps)
            let owner = Owner(kind: .customer, reference: Reference(unchecked: "c"))
            cluster.apply(
                .reserve(
                    Reserve(reservation: id, owner: owner, lines: [line], ttl: LedgerLimits.ttlMax)
                )
            )
            var hold = try #require(try await cluster.reservation(id, from: Position(0)))
            hold.expireTime = LogTime.now.advanced(by: Milliseconds(3_600_000))
            holds += ExportRows.fields(hold, cluster.measures)
        }
        // A hold counts as already there only if its quantities are the same.
        let again = try await throughFile(
            holds,
            named: name,
            as: ReservationRows.self,
            into: cluster
        )
        #expect(again.tally.alreadyThere == expected.count)
    }
}
