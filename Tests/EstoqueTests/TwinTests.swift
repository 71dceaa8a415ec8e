import CSVText
import Foundation
import ImportExport
import Ledger
import LedgerAPI
import Testing

@testable import CLI

/// Tests the rules that the pages have too, by the examples that the browser's checks use.
struct TwinTests {
    private struct Examples: Decodable {
        struct LineTotal: Decodable {
            let price, quantity, total: Int64
            let decimals: Int
        }

        struct Allowance: Decodable {
            let unit: String
            let tolerance: Int32
            let ordered, allowance: Int64
        }

        struct Suggestion: Decodable {
            struct Transfer: Decodable {
                let from: String
                let quantity: Int64
            }

            let sku, location: String
            let transfers: [Transfer]
            let purchase: Int64
            let supplier: String?
        }

        struct Draft: Decodable {
            struct Line: Decodable {
                let sku: String
                let quantity: Int64
            }

            let from, supplier: String?
            let location: String
            let lines: [Line]
        }

        let lineTotals: [LineTotal]
        let allowances: [Allowance]
        let currenciesByDecimals: [String]
        let suggestions: [Suggestion]
        let drafts: [Draft]
    }

    private let examples: Examples

    init() throws {
        let file = URL(fileURLWithPath: #filePath).appending(path: "../../Twins/examples.json")
        examples = try JSONDecoder().decode(
            Examples.self,
            from: Data(contentsOf: file.standardized)
        )
    }

    @Test func `a line's total is rounded once`() {
        for example in examples.lineTotals {
            let measure = Measure(unit: "kg", decimals: example.decimals)
            #expect(measure.total(of: example.quantity, at: example.price) == example.total)
        }
    }

    @Test func `a weight's allowance is rounded down`() {
        for example in examples.allowances {
            var item = Item(blank: SKU(unchecked: "ham"))
            (item.unit, item.tolerance) = (example.unit, example.tolerance)
            #expect(item.allowance(for: example.ordered) == example.allowance)
        }
    }

    @Test func `currencies have their decimals`() {
        for (decimals, currencies) in examples.currenciesByDecimals.enumerated() {
            for currency in currencies.split(separator: " ") {
                #expect(MinorUnits.decimals(of: String(currency)) == decimals)
            }
        }
    }

    @Test func `suggestions become one draft for each source and location`() {
        var drafts = ReorderDrafts()
        for example in examples.suggestions {
            var row = ReorderSuggestion(
                sku: SKU(unchecked: example.sku),
                title: "",
                measure: .piece,
                location: LocationID(unchecked: example.location)
            )
            row.transfers = example.transfers.map {
                .init(from: LocationID(unchecked: $0.from), quantity: $0.quantity)
            }
            (row.purchase, row.supplier) = (
                example.purchase, example.supplier.map(SupplierID.init(unchecked:))
            )
            drafts.add(row)
        }
        #expect(drafts.withoutSupplier == 1 && drafts.lines.all.count == examples.drafts.count)
        for ((route, lines), expected) in zip(drafts.lines.all, examples.drafts) {
            switch route.source {
            case .location(let from): #expect(from.text == expected.from)
            case .supplier(let supplier): #expect(supplier.text == expected.supplier)
            }
            #expect(route.to.text == expected.location)
            #expect(
                lines
                    == expected.lines.map {
                        ItemLine(sku: SKU(unchecked: $0.sku), quantity: $0.quantity)
                    }
            )
        }
    }
}
