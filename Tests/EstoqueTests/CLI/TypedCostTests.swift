import ArgumentParser
import CLIOutput
import Ledger
import Testing

@testable import CLI

@Suite struct `Typed costs` {
    @Test(arguments: [
        ("0.0149", "EUR", "0.0149"), ("2.5", "EUR", "2.50"), ("3.125", "EUR", "3.1250"),
        ("0.000001000", "EUR", "0.000001"), ("12", "JPY", "12"), ("12.0", "JPY", "12"),
        ("12.5", "JPY", "12.5"), ("1.125", "KWD", "1.125"), ("0", "EUR", "0.00"),
    ])
    func `a cost keeps its fraction of a minor unit`(
        text: String,
        currency: String,
        shown: String
    ) throws {
        let cost = try TypedCost(text, in: currency, named: "the cost")
        #expect(Money.number(exactCost: cost.exact, currency: currency) == shown)
    }

    @Test(arguments: [
        "", ".", "1.", "-0.001", "1.00x", "1.00-1", "1.2.3", "0.0000001", "9999999999.999999",
    ])
    func `anything but a decimal number in range is refused`(text: String) {
        #expect(throws: ValidationError.self) { try TypedCost(text, in: "EUR", named: "the cost") }
    }

    @Test func `a purchase line's unit cost is rounded once, and never to 0`() throws {
        let ham = Measures([SKU(unchecked: "a@b"): Measure(unit: "kg", decimals: 3)])
        func cost(_ text: String) throws -> Int64? {
            try PairArgument.purchase(text).purchaseLine(ham, currency: "EUR").cost
        }
        #expect(try cost("bolt=5000@0.0149") == 7_450)
        #expect(try cost("a@b=2.5@3.999") == 1_000)
        #expect(try cost("a@b=2.5:3.99") == 399)
        #expect(try cost("bolt=5") == nil)
        #expect(throws: ValidationError.self) { try cost("bolt=1@0.004") }
        #expect(throws: ValidationError.self) { try cost("bolt=1@2:3") }
    }
}
