import Ledger
import TestSupport
import Testing

@Suite struct MeasureTests {
    @Test(
        arguments: [
            ("0,350", 350), ("1.25", 1_250), (",5", 500), ("2.", 2_000), ("-0.001", -1),
            ("+3", 3_000), ("1.250000", 1_250),
        ] as [(String, Quantity)]
    )
    func `a quantity may have a point or a comma`(text: String, quantity: Quantity) throws {
        #expect(try Measure.kilos.quantity(text) == quantity)
    }

    @Test(arguments: [
        "", "-", ".", "1.2345", "1,000.5", "1e3", "1 kg", " 1", "--1", "٣", "9223372036854776",
    ])
    func `a text that is no exact quantity is an error`(text: String) {
        #expect(throws: Measure.ParseError.self) { try Measure.kilos.quantity(text) }
    }

    @Test func `an error names the places that the item has`() {
        func message(_ measure: Measure, _ text: String) -> String? {
            #expect(throws: Measure.ParseError.self) { try measure.quantity(text) }?.description
        }
        #expect(message(.kilos, "0.0001") == "must have at most 3 decimal places")
        #expect(message(.kilos, "x") == "must be a number such as 1.500")
        #expect(message(.piece, "1.5") == "must be a whole number")
    }

    @Test(arguments: 0...Measure.decimalsMax)
    func `every quantity survives its text`(decimals: Int) throws {
        let measure = Measure(unit: "m", decimals: decimals)
        var random = SplitMix(seed: UInt64(decimals))
        let drawn = (0..<500).map { Quantity(truncatingIfNeeded: random.next()) >> ($0 % 64) }
        for quantity in drawn + [.min, .max] {
            #expect(try measure.quantity(measure.text(quantity)) == quantity)
        }
        #expect(Measure.kilos.label(-50) == "-0.050 kg" && Measure.piece.label(3) == "3")
    }

    @Test func `a random text is refused or read as the number that it spells`() throws {
        var random = SplitMix(seed: 1)
        var accepted = 0
        for _ in 0..<5_000 {
            let text = String(
                (0..<random.pick([1, 3, 6, 9])).map { _ in random.pick(Array("0001259.,-+ é")) }
            )
            guard let quantity = try? Measure.kilos.quantity(text) else { continue }
            let number = try #require(Double(String(text.map { $0 == "," ? "." : $0 })))
            #expect(Quantity((number * 1_000).rounded()) == quantity, "\(text)")
            accepted += 1
        }
        #expect(accepted > 1_000)
    }

    @Test func `a total is the nearest amount, and a half is rounded away from zero`() {
        #expect(Measure.kilos.total(of: 350, at: 2_490) == 872)
        #expect(Measure.kilos.total(of: -350, at: 2_490) == -872)
        #expect(Measure.kilos.total(of: .max, at: .max) == .max)
        var random = SplitMix(seed: 2)
        for _ in 0..<2_000 {
            let measure = Measure(unit: "l", decimals: random.pick(Array(0...Measure.decimalsMax)))
            let quantity = Quantity.random(in: 0...LedgerLimits.quantityMax, using: &random)
            let price = Int64.random(in: 0...100_000_000, using: &random)
            let error = measure.total(of: quantity, at: price) * measure.one - quantity * price
            #expect(-measure.one < 2 * error && 2 * error <= measure.one)
        }
    }

    @Test func `a price label stands for the nearest weight`() {
        #expect(Measure.kilos.quantity(costing: 872, at: 2_490) == 350)
        #expect(Measure.kilos.quantity(costing: 872, at: 0) == nil)
    }

    @Test func `units are known by their usual names`() {
        #expect(
            ["KG", "Litro", "m²", "PIECE", "un", "box"].map(Measure.unit) == [
                "kg", "l", "m2", "", "", nil,
            ]
        )
    }

    @Test func `all valid options survive their text`() {
        var random = SplitMix(seed: 3)
        var valid = 0
        for _ in 0..<3_000 {
            func word() -> String {
                (0..<random.pick([1, 2, 3])).map { _ in
                    random.pick(["a", "B", "é", "\u{301}", "=", "|", " "])
                }.joined()
            }
            var edit = UpsertItem(sku: .apple, title: "")
            edit.options = (0..<random.pick([1, 2])).map { _ in
                Attribute(name: word(), value: word())
            }
            let parsed = [Attribute](optionsText: edit.options.optionsText)
            guard Request(edit.command).validate().isEmpty else { continue }
            #expect(parsed == edit.options)
            valid += 1
        }
        #expect(valid > 200)
    }
}
