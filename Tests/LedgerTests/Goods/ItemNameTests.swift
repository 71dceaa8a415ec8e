import Ledger
import Testing

@Suite struct ItemNameTests {
    private func item(_ title: String, _ values: [String]) -> Item {
        var item = UpsertItem(sku: SKU(unchecked: "tee-1"), title: title).values
        item.product = "tee"
        item.options = values.enumerated().map { Attribute(name: "Option \($0)", value: $1) }
        return item
    }

    @Test(
        arguments: [
            ("T-shirt", ["M", "Black"], "T-shirt · M · Black"),
            ("T-shirt, m", ["M", "Black"], "T-shirt, m · Black"),
            ("Tee (Navy Blue / XL)", ["XL", "Navy Blue"], "Tee (Navy Blue / XL)"),
            ("Men's T-shirt", ["S", "T"], "Men's T-shirt · S · T"), ("Tee XL", ["L"], "Tee XL · L"),
            ("Tee", ["/"], "Tee · /"), ("", ["M"], "tee-1 · M"), ("", [], ""),
        ] as [(String, [String], String)]
    )
    func `a name has the options that the title doesn't say`(
        title: String,
        values: [String],
        name: String
    ) {
        #expect(item(title, values).displayName == name)
    }

    @Test func `a product is never named after one of its sizes`() {
        #expect(item("T-shirt", ["M"]).productName == "T-shirt")
        #expect(item("T-shirt, M", ["M", "Black"]).productName == "tee")
        #expect(item("T-shirt, M", []).productName == "tee")
    }
}
