import Ledger
import TestSupport
import Testing

@testable import LedgerDatabase
@testable import LedgerQueries

/// Tests searches that group variants.
struct VariantSearchTests {
    private let directory: TemporaryDirectory
    private var twin: Twin
    private let reader: DatabaseReader

    init() throws {
        directory = try TemporaryDirectory()
        twin = try Twin(directory.database())
        reader = try twin.file.openReader()
        try put("shirt-s", "Blue shirt", 30, of: "shirt", size: "S")
        try put("mug", "Blue mug", 20)
        try put("shirt-m", "Blue shirt", 10, of: "shirt", size: "M") {
            $0.barcodes = ["5601234567892"]
        }
        try put("shirt-l", "Red shirt", 40, of: "shirt", size: "L")
        try put("shirt-xl", "Blue shirt", 5, of: "shirt", size: "XL") { $0.state = .archived }
        try put("cloth-wide", "Blue cloth", 15, of: "cloth", size: "Wide") {
            ($0.unit, $0.barcodes) = ("m", ["CLOTH-1"])
        }
        try put("cloth-rest", "Blue cloth", 25, of: "cloth", size: "Rest")
    }

    private mutating func put(
        _ sku: String,
        _ title: String,
        _ price: Int64,
        of product: String = "",
        size: String? = nil,
        _ change: (inout UpsertItem) -> Void = { _ in }
    ) throws {
        var edit = UpsertItem(sku: SKU(unchecked: sku), title: title, price: price, currency: "EUR")
        edit.product = product
        edit.options = size.map { [Attribute(name: "Size", value: $0)] } ?? []
        change(&edit)
        try twin.run(edit.command)
        try twin.settle()
    }

    private func page(_ change: (inout ItemSearch) -> Void) throws -> ItemPage {
        var query = ItemSearch()
        change(&query)
        return try ItemSearcher(reader).search(query).page
    }

    /// Returns the SKUs that a search finds in pages of one item.
    private func skus(_ change: (inout ItemSearch) -> Void) throws -> [String] {
        var (found, token) = ([String](), String?.none)
        repeat {
            let page = try page { query in
                change(&query)
                (query.pageSize, query.pageToken) = (1, token)
            }
            found += page.items.map(\.sku.text)
            token = page.nextPageToken
        } while token != nil
        return found
    }

    @Test(
        arguments: [
            (.oldest, ["shirt-s", "mug", "cloth-wide"]),
            (.newest, ["cloth-rest", "shirt-l", "mug"]),
            (.price, ["shirt-m", "cloth-wide", "mug"]),
            (.priceDescending, ["shirt-l", "cloth-rest", "mug"]),
            (.title, ["cloth-wide", "mug", "shirt-s"]),
        ] as [(ItemSearch.Sort, [String])]
    )
    func `each product appears once, as its first variant in the order`(
        sort: ItemSearch.Sort,
        expected: [String]
    ) throws {
        #expect(try skus { ($0.groupsProducts, $0.sort) = (true, sort) } == expected)
    }

    @Test(arguments: [("red", "shirt-l"), ("5601234567892", "shirt-m")])
    func `a hit comes with all active variants of its product`(text: String, hit: String) throws {
        let found = try page { ($0.groupsProducts, $0.text) = (true, text) }
        #expect(found.items.map(\.sku.text) == [hit])
        #expect(
            found.variants.mapValues { $0.map(\.sku.text) } == [
                "shirt": ["shirt-s", "shirt-m", "shirt-l"]
            ]
        )
    }

    @Test func `options are filters and facets`() throws {
        #expect(try skus { ($0.groupsProducts, $0.attributes) = (true, ["Size:M"]) } == ["shirt-m"])
        let found = try page {
            ($0.groupsProducts, $0.text, $0.wantsFacets) = (true, "shirt", true)
        }
        #expect(found.facets?.map(\.value).sorted() == ["L", "M", "S"])
    }

    @Test mutating func `the list of a product's variants follows edits`() throws {
        #expect(try skus { $0.product = "shirt" } == ["shirt-s", "shirt-m", "shirt-l"])
        #expect(try skus { ($0.product, $0.text) = ("shirt", "blue") } == ["shirt-s", "shirt-m"])
        #expect(try skus { $0.product = "none" } == [])
        try put("shirt-m", "Blue shirt", 10) { $0.fields = .product }
        #expect(try skus { $0.product = "shirt" } == ["shirt-s", "shirt-l"])
        #expect(
            try skus { $0.groupsProducts = true } == ["shirt-s", "mug", "shirt-m", "cloth-wide"]
        )
    }

}
