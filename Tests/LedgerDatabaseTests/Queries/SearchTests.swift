import Ledger
import LedgerQueries
import TestSupport
import Testing

@testable import LedgerDatabase

/// Tests searching for items by the words of their titles and by SKU.
struct SearchTests {
    struct Shop {
        var state: SQLiteLedgerState
        let writer: TransactionWriter
        let file: DatabaseFile
        var position: UInt64 = 0

        init(_ directory: TemporaryDirectory) throws {
            file = directory.database()
            state = try file.openState()
            writer = try file.openWriter()
        }

        mutating func put(
            _ sku: String,
            _ title: String,
            archived: Bool = false,
            price: Int64 = 0,
            currency: String = "EUR",
            more: [Attribute] = []
        ) throws {
            position += 1
            let command = UpsertItem(
                sku: SKU(unchecked: sku),
                title: title,
                attributes: [Attribute(name: "a", value: title)] + more,
                price: price,
                currency: price == 0 ? "" : currency,
                state: archived ? .archived : .active
            )
            let request = Request(
                id: RequestID(unchecked: "r\(position)"),
                actor: Actor(unchecked: "a"),
                command: .upsertItem(command)
            )
            var changes = LedgerChanges()
            let applied = try LedgerRules.apply(
                .request(request, stamp: LogTime(microseconds: position)),
                at: Position(position),
                to: &state,
                changes: &changes
            )
            guard case .version = applied.answer?.outcome else {
                Issue.record("\(applied)")
                return
            }
        }

        mutating func commit() throws {
            let batch = state.seal(term: 1, membership: [])
            try writer.write([batch])
            state.committed(through: batch.number)
        }

        /// Runs a search through all its pages, and returns the SKUs found.
        func find(_ query: ItemSearch, by reader: DatabaseReader? = nil) throws -> [String] {
            let reader = try reader ?? file.openReader()
            var query = query
            var found: [String] = []
            repeat {
                let page = try ItemSearcher(reader).search(query).page
                #expect(page.items.count <= query.pageSize)
                for item in page.items { #expect(item.attributes.first?.value == item.title) }
                found += page.items.map(\.sku.text)
                query.pageToken = page.nextPageToken
            } while query.pageToken != nil
            return found
        }
    }

    private func shop(_ directory: TemporaryDirectory) throws -> Shop {
        var shop = try Shop(directory)
        try shop.put("tea-2", "Green Tea, 100 g")
        try shop.put("tea-1", "Black tea")
        try shop.put("cup", "Cup for green teas")
        try shop.put("old", "Green tea of last year", archived: true)
        try shop.put("uml", "Grüner Tee \"extra\" – fein")
        try shop.put("~", "tilde")
        try shop.commit()
        return shop
    }

    @Test(arguments: [
        ("tea", ["tea-2", "tea-1", "cup"]), ("green", ["tea-2", "cup"]),
        ("GREEN te", ["tea-2", "cup"]), ("te green", []), ("gruner", ["uml"]),
        ("fein - extra", ["uml"]), ("\"extra\"", ["uml"]), ("tea NOT black", []),
        ("tea*", ["tea-2", "tea-1", "cup"]), ("title:tea", []),
        ("-", []), ("☕", []), (" ", ["tea-2", "tea-1", "cup", "uml", "~"]),
        ("nothing", []), ("100 g", ["tea-2"]),
    ])
    func `a search matches whole words in titles, and the last word as a prefix`(
        text: String,
        expected: [String]
    ) throws {
        let directory = try TemporaryDirectory()
        let shop = try shop(directory)
        for pageSize in [1, 2, 100] {
            #expect(try shop.find(ItemSearch(text: text, pageSize: pageSize)) == expected)
        }
    }

    @Test func `items that are written in bulk are found by their newest titles`() throws {
        let directory = try TemporaryDirectory()
        var shop = try Shop(directory)
        let skus = (0..<150).map { "thing-\($0)" }
        for sku in skus { try shop.put(sku, "Plain thing") }
        try shop.commit()
        for sku in skus[10..<110].reversed() { try shop.put(sku, "Fancy thing") }
        try shop.commit()
        #expect(try shop.find(ItemSearch(text: "fancy", pageSize: 40)) == Array(skus[10..<110]))
        #expect(
            try shop.find(ItemSearch(text: "plain", pageSize: 40))
                == Array(skus[..<10] + skus[110...])
        )
    }

    private func market(_ directory: TemporaryDirectory) throws -> Shop {
        var shop = try Shop(directory)
        let (food, tool) = (
            Attribute(name: "kind", value: "food"), Attribute(name: "kind", value: "tool")
        )
        try shop.put("KN-21", "bread knife", price: 900, more: [tool])
        try shop.put("p1", "Pão de limão", price: 300, more: [food])
        try shop.put("p2", "Água mineral", price: 300, more: [food])
        try shop.put("p3", "Broad beans", more: [food])
        try shop.put("p4", "Copper kettle 1500", price: 100, more: [tool])
        try shop.put("p5", "Bread", archived: true, more: [Attribute(name: "kind", value: "old")])
        try shop.commit()
        return shop
    }

    @Test(arguments: [
        ("knives", ["KN-21"]), ("PÃES limoes", ["p1"]), ("aguas minerais", ["p2"]),
        ("bean broad", ["p3"]), ("kn-2", ["KN-21"]), ("P3", ["p3"]), ("k", ["KN-21", "p4"]),
        ("ketle", ["p4"]), ("kettlle", ["p4"]), ("coppre kattle", ["p4"]), ("bread", ["KN-21"]),
        ("braad", ["KN-21", "p3"]), ("katle", []), ("1600", []), ("p5", []), ("\" OR (", []),
    ])
    func `a forgiving search matches plurals, SKU prefixes and one-letter typos, but nothing else`(
        text: String,
        expected: [String]
    ) throws {
        let directory = try TemporaryDirectory()
        var query = ItemSearch(text: text, pageSize: 1)
        query.isForgiving = true
        #expect(try market(directory).find(query) == expected)
    }

    @Test(arguments: [
        (ItemSearch.Sort.newest, ["p4", "p3", "p2", "p1", "KN-21"]),
        (.title, ["p2", "KN-21", "p3", "p4", "p1"]), (.price, ["p4", "p1", "p2", "KN-21", "p3"]),
        (.priceDescending, ["KN-21", "p1", "p2", "p4", "p3"]),
    ])
    func `a search keeps its sort order and filters across pages`(
        sort: ItemSearch.Sort,
        expected: [String]
    ) throws {
        let directory = try TemporaryDirectory()
        let shop = try market(directory)
        var query = ItemSearch(pageSize: 1)
        query.sort = sort
        #expect(try shop.find(query) == expected)
        query.text = "br"
        #expect(try shop.find(query) == expected.filter { $0 == "KN-21" || $0 == "p3" })
        query.attributes = ["kind:food"]
        #expect(try shop.find(query) == ["p3"])
        query.attributes.append("a:bread knife")
        #expect(try shop.find(query) == [])
    }

    @Test func `facets cover all results, and omit attributes with too many values`() throws {
        let directory = try TemporaryDirectory()
        var shop = try market(directory)
        for number in 0..<100 { try shop.put("n\(number)", "Nail \(number)") }
        try shop.commit()
        let reader = try shop.file.openReader()
        var query = ItemSearch(pageSize: 1)
        query.wantsFacets = true
        #expect(
            try ItemSearcher(reader).search(query).page.facets?.map(\.value) == ["food", "tool"]
        )
        query.text = "knife"
        #expect(
            try ItemSearcher(reader).search(query).page.facets?.map(\.value) == [
                "bread knife", "tool",
            ]
        )
    }

    @Test func `a search by SKU prefix returns the matching items in SKU order`() throws {
        let directory = try TemporaryDirectory()
        let shop = try shop(directory)
        for pageSize in [1, 2, 100] {
            func find(
                _ prefix: String,
                archived: Bool = false,
                text: String? = nil
            ) throws -> [String] {
                try shop.find(
                    ItemSearch(
                        text: text,
                        skuPrefix: prefix,
                        includesArchived: archived,
                        pageSize: pageSize
                    )
                )
            }
            #expect(try find("tea") == ["tea-1", "tea-2"])
            #expect(try find("tea", text: "tea") == ["tea-2", "tea-1"])
            #expect(try find("tea-1") == ["tea-1"])
            #expect(try find("~") == ["~"])
            #expect(try find("old") == [])
            #expect(try find("old", archived: true) == ["old"])
            #expect(try find("", archived: true) == ["tea-2", "tea-1", "cup", "old", "uml", "~"])
        }
    }

    @Test func `a search reflects an item's edit only after it is committed`() throws {
        let directory = try TemporaryDirectory()
        var shop = try shop(directory)
        try shop.put("tea-1", "Black coffee")
        #expect(try shop.find(ItemSearch(text: "coffee")) == [])
        try shop.commit()
        #expect(try shop.find(ItemSearch(text: "coffee")) == ["tea-1"])
        #expect(try shop.find(ItemSearch(text: "tea")) == ["tea-2", "cup"])
        try shop.put("tea-1", "Black coffee", archived: true)
        try shop.put("old", "Green tea again")
        try shop.commit()
        #expect(try shop.find(ItemSearch(text: "coffee")) == [])
        #expect(try shop.find(ItemSearch(text: "coffee", includesArchived: true)) == ["tea-1"])
        #expect(try shop.find(ItemSearch(text: "tea")) == ["tea-2", "cup", "old"])
    }

    @Test(arguments: [
        ItemSearch(text: "a", pageSize: 0), ItemSearch(text: "a", pageSize: 1_001),
        ItemSearch(text: String(repeating: "a", count: 257)), ItemSearch(text: "a\u{0}b"),
        ItemSearch(text: String(repeating: "a ", count: 17)), ItemSearch(skuPrefix: "a  b"),
        ItemSearch(skuPrefix: "犬"), ItemSearch(text: "a", pageToken: "x"),
        ItemSearch(skuPrefix: "a", pageToken: "AAAA"),
    ])
    func `an invalid search is rejected as malformed`(query: ItemSearch) throws {
        let directory = try TemporaryDirectory()
        let file = directory.database()
        try file.prepare()
        #expect {
            _ = try ItemSearcher(file.openReader()).search(query)
        } throws: { error in
            if case LedgerQueryError.malformed = error { true } else { false }
        }
    }
}
