import AgentCore
import AgentTesting
import Doubles
import Ledger
import Testing

@Suite struct `Scanning and searching` {
    private var shop = Shop.deli()

    private static func sku(_ text: String) -> SKU { SKU(unchecked: text) }

    /// Completes twelve digits to an EAN-13.
    private static func label(_ digits: String) -> String {
        let values = digits.compactMap(\.wholeNumberValue)
        let sum = values.enumerated().reduce(0) { $0 + $1.element * (1 + $1.offset % 2 * 2) }
        return "\(digits)\((10 - sum % 10) % 10)"
    }

    /// Returns the SKU, the quantity and the total of a scan, with "?" for what is unknown.
    private mutating func read(_ code: String) -> String {
        let scan = shop.core.scanned(code)
        return [
            scan.stock?.item.sku.text, scan.quantity.map(String.init), scan.total.map(String.init),
        ]
        .map { $0 ?? "?" }.joined(separator: " ")
    }

    @Test mutating func `a scale's label gives a weight, or a price and the weight that it buys`() {
        #expect(read(Self.label("200004200350")) == "HAM 350 ?")
        #expect(read(Self.label("210004200500")) == "HAM 201 500")
        #expect(read(Self.label("200004200000")) == "HAM ? ?")
        #expect(read(Self.label("200004300350")) == "? ? ?")
        #expect(read(Self.label("220004200350")) == "? ? ?")
    }

    @Test mutating func `a label's weight is converted to the item's steps, and never to pieces`() {
        shop.add(Self.sku("SAFFRON")) { ($0.unit, $0.decimals, $0.scaleCode) = ("g", 1, "1") }
        shop.add(Self.sku("FLOUR")) { ($0.unit, $0.decimals, $0.scaleCode) = ("kg", 2, "2") }
        shop.add(Self.sku("ROLL"), price: 40) { $0.scaleCode = "3" }
        #expect(read(Self.label("200000100012")) == "SAFFRON 120 ?")
        #expect(read(Self.label("200000201255")) == "FLOUR 126 ?")
        #expect(read(Self.label("200000300350")) == "ROLL ? ?")
        #expect(read(Self.label("210000300240")) == "ROLL 6 240")
        #expect(read(Self.label("210000300250")) == "ROLL 1 250")
    }

    @Test mutating func `an item's own barcode comes before a layout that fits it`() {
        shop.add(Self.sku("BAG")) { $0.barcodes = [Self.label("200004200350")] }
        #expect(read(Self.label("200004200350")) == "BAG 1 ?")
    }

    @Test mutating func `a GS1 code gives the weight or the count, in the item's kind of unit`() {
        shop.add(Self.sku("EGG")) { ($0.barcodes, $0.cases) = (["96385074"], ["15012345678907=6"]) }
        #expect(read("4006381333931") == "HAM ? ?")
        #expect(read("01040063813339313102000125") == "HAM 1250 ?")
        #expect(read("01040063813339313153001250") == "HAM ? ?")
        #expect(read("01000000963850743103001250") == "EGG 1 ?")
        #expect(read("01000000963850743012") == "EGG 12 ?")
        #expect(read("02150123456789073710") == "EGG 60 ?")
    }

    @Test mutating func `short codes and books' numbers find their item in every spelling`() {
        shop.add(Self.sku("GUM")) { $0.barcodes = ["042100005264"] }
        shop.add(Self.sku("BOOK")) { $0.barcodes = ["0-306-40615-2"] }
        #expect(read("04252614") == "GUM 1 ?")
        #expect(read("978030640615751299") == "BOOK 1 ?")
        #expect(shop.find("978-0-306-40615-7") == [Self.sku("BOOK")])
        #expect(shop.find("scale 42") == [])
    }

    private mutating func grouped(
        _ text: String,
        limit: Int
    ) -> [AgentStock] {
        AgentScan.whole(from: []) {
            shop.core.findItems(matching: text, limit: limit, groupsVariants: true, &$0)
        }
    }

    @Test mutating func `a grouped search has one result for each product, with all its variants`()
    {
        for size in ["S", "M", "L", "XL"] {
            shop.add(Self.sku("A-\(size)")) {
                ($0.product, $0.productTitle) = ("shirt", "Linen shirt")
                $0.options = [Attribute(name: "Size", value: size)]
                if size == "XL" { $0.state = .archived }
            }
        }
        #expect(grouped("", limit: 2).map(\.item.sku.text) == ["A-L", "CUP"])
        let found = grouped("linen m", limit: 5)
        #expect(found.map { $0.variants.map(\.item.sku.text) } == [["A-L", "A-M", "A-S"]])
        #expect(shop.find("linen").count == 4)
    }

}
