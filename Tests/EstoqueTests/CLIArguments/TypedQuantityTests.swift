import ArgumentParser
import CLIArguments
import CLIOutput
import JSON
import Ledger
import Testing

@Suite struct TypedQuantityTests {
    private static let measures = Measures([
        SKU(unchecked: "cheese"): Measure(unit: "kg", decimals: 3),
        SKU(unchecked: "saffron"): Measure(unit: "g", decimals: 0),
    ])

    @Test(arguments: [
        ("cheese@s=2", 2_000), ("cheese@s=0,350", 350), ("cheese@s=-1.25", -1_250),
        ("cheese@s=+.5", 500), ("cheese@s=1000000", 1_000_000_000), ("saffron@s=7", 7),
        ("tea@s=2", 2),
    ])
    func `a quantity is typed in its item's unit`(text: String, steps: Quantity) throws {
        #expect(try Arguments.signedLine(text).resolved(Self.measures).quantity == steps)
    }

    @Test(arguments: [
        ("cheese@s=0.0005", "at most 3 decimal places"),
        ("cheese@s=1000000.001", "0.001 kg to 1000000.000 kg"),
        ("cheese@s=1.23456", "more than 4 decimal places"),
        ("tea@s=1.5", "counted by the piece"),
        ("tea@s=1.000", "counted by the piece"),
        ("saffron@s=0,5", "counted in whole g"),
    ])
    func `a quantity that doesn't fit its item is refused with the reason`(
        text: String,
        reason: String
    ) {
        let error = #expect(throws: ValidationError.self) {
            try Arguments.line(text).resolved(Self.measures)
        }
        #expect(error?.message.contains(reason) == true, "\(error?.message ?? "")")
    }

    @Test(arguments: 0...Measure.decimalsMax)
    func `a quantity that is printed can be typed again`(decimals: Int) throws {
        let (sku, measure) = (SKU(unchecked: "a"), Measure(unit: "m", decimals: decimals))
        for steps: Quantity in [1, 9, 10, 999, 1_000, 10_001, 123_456_789, 1_000_000_000] {
            for signed in [steps, -steps] {
                let line = try Arguments.signedLine("a@s=\(measure.json(signed).text ?? "")")
                #expect(try line.resolved(Measures([sku: measure])).quantity == signed)
            }
        }
    }
}
