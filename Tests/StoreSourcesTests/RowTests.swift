import AgentCore
import ConnectSupport
import Foundation
import Ledger
import TestSupport
import Testing

@testable import StoreSources

@Suite struct RowTests {
    @Test(
        arguments: [
            ("10.250", 1_025, true), (".5", 50, true), ("-2.", -200, true),
            ("1.0e+03", 100_000, true),
            ("2.5499999999999998", 255, false), ("0.005", 1, false), ("4E-3", 0, false),
            ("1e-300", 0, false),
        ] as [(String, Int64, Bool)]
    )
    func `a decimal is scaled exactly, and rounded half up`(
        text: String,
        cents: Int64,
        isExact: Bool
    ) throws {
        let number = try #require(ScaledNumber(text, decimals: 2))
        #expect((number.value, number.isExact) == (cents, isExact))
    }

    @Test func `a quantity in any unit is read exactly, and a further place is refused`() throws {
        var random = SplitMix(seed: 2)
        for _ in 0..<2_000 {
            let measure = Measure(unit: "kg", decimals: random.pick([0, 1, 2, 3, 4]))
            let quantity = Quantity.random(in: -9_999_999...9_999_999, using: &random)
            let text = measure.text(quantity) + (measure.decimals == 0 ? "." : "")
            #expect(try SourceRow(["q": text + "00"]).quantity("q", in: measure) == quantity)
            #expect(throws: BadRow.self) {
                try SourceRow(["q": text + "1"]).quantity("q", in: measure)
            }
        }
    }

    @Test func `any text is a number exactly if it is one for Double`() {
        var random = SplitMix(seed: 1)
        for _ in 0..<5_000 {
            let text = String(
                (0..<random.pick([1, 2, 3, 6])).map { _ in random.pick(Array("00159.-+e,")) }
            )
            guard let value = Double(text), let number = ScaledNumber(text, decimals: 0) else {
                #expect(Double(text) == nil && ScaledNumber(text, decimals: 0) == nil, "\(text)")
                continue
            }
            #expect(Double(number.value) == max(-1e18, min(1e18, value.rounded())), "\(text)")
        }
    }

    @Test(arguments: [
        ("sale", "2", false, "sale A 2"), ("sale", "-2", false, "adjustment A 2 RETURN"),
        ("sale", "-2", true, "sale A 2"), ("return", "2", false, "adjustment A 2 RETURN"),
        ("receipt", "2", false, "receipt A 2"), ("receipt", "-2", false, "adjustment A -2 SOURCE"),
        ("loss", "2", false, "adjustment A -2 LOSS"),
        ("adjustment", "-2", false, "adjustment A -2 SOURCE"),
        ("ignore", "x", false, nil), ("sale", "0", false, nil),
    ])
    func `the kind and the sign decide what is booked`(
        kind: String,
        units: String,
        isSigned: Bool,
        line: String?
    ) throws {
        let store = try settings(
            "connection = 'x'\n[store.movements]\nquery = '??'\nkind = 'kind'\nsigned = \(isSigned)"
        )
        var findings = Findings()
        let row = SourceRow(["sku": "A", "kind": kind, "quantity": units])
        findings.add(movement: row, try #require(store.movements).columns, currency: nil)
        #expect(
            findings.lines.map { $0.split(separator: " ").joined(separator: " ") }
                == [line].compactMap(\.self)
        )
    }

    @Test func `a receipt is one sale, unless an item recurs or it exceeds a fact`() throws {
        let store = try settings(
            "connection = 'x'\n[store.movements]\nquery = '??'\ndocument = 'receipt'"
        )
        var findings = Findings()
        for item in [0, 1] + Array(1...250) {
            let row = SourceRow(["sku": "\(item)", "quantity": "1", "receipt": "7"])
            findings.add(movement: row, try #require(store.movements).columns, currency: nil)
        }
        #expect(findings.batch.entries.map(\.lines.count) == [2, 200, 50])
    }

    @Test(arguments: [
        ("connection = 'x'", "movements is missing"),
        ("[store.balances]\nquery = 'q'", "connection is missing"),
        ("connection = 'x'\n[store.movements]\nquery = 'id > ?'", "two parameters"),
        ("connection = 'x'\n[store.movements]\nquery = '??'\nprice = 'p'", "currency must"),
        (
            "connection = 'x'\n[store.movements]\nquery = '??'\nkind = 'k'\nkinds = { S = 'sold' }",
            "kinds.S must be one of"
        ),
        (
            "connection = 'x'\n[store.balances]\nquery = 'q'\nquantiy = 'q'",
            "quantiy is not a setting"
        ),
        (
            "connection = 'x'\n[store.writeOrders]\nstatement = 's'\nparameters = ['name']",
            "may list only"
        ),
    ])
    func `wrong settings are refused with the key and the remedy`(text: String, words: String) {
        #expect(
            #expect(throws: SettingsError.self) { try settings(text) }?.description.contains(words)
                == true
        )
    }

    @Test func `the quarantine drops the lines of a batch that never committed`() throws {
        let directory = try TemporaryDirectory()
        let file = RowFile(path: directory.path("quarantine.jsonl"), lengthRecord: "length")
        let rows = ["a", "b", "c"].map {
            [QuarantinedRow(section: "s", values: ["sku": "\n"], reason: $0).json]
        }
        let length = try file.append(rows[0], after: .max)
        _ = try file.append(rows[1], after: length)
        _ = try file.append(rows[2], after: length)
        let lines = try String(contentsOfFile: file.path, encoding: .utf8).split(separator: "\n")
        #expect(
            lines.count == 2 && lines[0].contains(#""reason":"a""#)
                && lines[1].contains(#""reason":"c""#)
        )
        extendLifetime(directory)
    }
}
