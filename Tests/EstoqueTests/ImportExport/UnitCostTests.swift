import Ledger
import Testing

@testable import ImportExport
@testable import Tabular

struct UnitCostTests {
    @Test(arguments: [
        ("2.1", "EUR", "2.10"), ("2.125", "EUR", "2.1250"), ("0.1234565", "EUR", "0.123457"),
        ("0.9999999", "EUR", "1.00"), ("R$ 1,234.5678", "", "1234.5678"), ("12.5", "JPY", "12.5"),
        ("1.125", "KWD", "1.125"), ("3.000000", "EUR", "3.00"),
    ])
    func `a unit cost keeps four more places than its currency`(
        text: String,
        currency: String,
        number: String
    ) throws {
        #expect(try UnitCost(text, .point, currency: currency).number == number)
    }

    @Test(arguments: ["-0.001", "-1", "1.2.3", "free", "£ 1.234"])
    func `a unit cost must be an amount in its line's currency`(text: String) {
        #expect(throws: Rejection.self) { try UnitCost(text, .point, currency: "EUR") }
    }

    @Test(arguments: [("0.014900000", false), ("0.123456", false), ("0.12345601", true)])
    func `a unit cost knows whether it lost digits`(text: String, isRounded: Bool) throws {
        #expect(try UnitCost(text, .point, currency: "EUR").isRounded == isRounded)
    }

    @Test func `a fraction with the other separator is not thousands`() {
        #expect(throws: Rejection.self) { try UnitCost("0.004", .comma, currency: "EUR") }
    }

    @Test func `zero is recognized in any spelling`() {
        #expect(
            ["0", "0,00", "0.000", "R$ 0,00", "-0.00", "0 EUR", "0E-2"].allSatisfy(
                NumberText.isZero
            )
        )
        #expect(
            !["", "0.004", "０.０１", "free", "R$", "-", "#DIV/0!"].contains(where: NumberText.isZero)
        )
    }

    @Test(
        arguments: [
            ("Cost (€)", "€"), ("Custo R$", "R$"), ("unit_cost_USD", "USD"), ("Price£", "£"),
            ("Price incl. VAT", nil), ("PVP", nil), ("unit_cost", nil),
        ] as [(String, String?)]
    )
    func `a column's name may end with its currency`(name: String, mark: String?) {
        #expect(CurrencyMark.ending(name) == mark)
    }

    @Test func `a line's total is rounded once`() throws {
        let cost = try UnitCost("19,999", .comma, currency: "BRL")
        #expect(cost.total(of: 2_500, Measure(unit: "kg", decimals: 3)).amount == 5_000)
        #expect(cost.total(of: 1_000, .piece).amount == 1_999_900)
    }
}
