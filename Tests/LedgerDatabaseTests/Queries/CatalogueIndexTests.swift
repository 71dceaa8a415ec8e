import Ledger
import SQLiteSupport
import TestSupport
import Testing

@testable import LedgerDatabase
@testable import LedgerQueries

/// Tests each reader's in-memory index for filters, sorting and facets, and that it follows the database.
struct CatalogueIndexTests {
    private typealias Shop = SearchTests.Shop

    /// Words for titles, each mapped to its sort key.
    private static let words = [
        "Água": "agua", "agulha": "agulha", "Pão": "pao", "PERA": "pera", "Zinco": "zinco",
        "Øl": "Øl", "Čaj": "caj",
    ]
    private static let attributes = ["kind:food", "kind:tool", "size:1", "size:2", "size:a:b"]

    private struct Good {
        var number: Int
        var words: [String]
        var price: Int64
        var currency: String
        var attributes: [String]
        var isArchived: Bool

        init(_ number: Int, _ random: inout SplitMix) {
            self.number = number
            words = (0..<random.pick([1, 2])).map { _ in
                random.pick(CatalogueIndexTests.words.keys.sorted())
            }
            price = random.pick([0, 5, 5, 70, 900])
            currency = price == 0 ? "~" : random.pick(["EUR", "BRL"])
            let all = CatalogueIndexTests.attributes
            attributes = [Array(all[..<2]), Array(all[2...])].compactMap {
                random.once(in: 4) ? nil : random.pick($0)
            }
            isArchived = random.once(in: 6)
        }

        var sku: String { "\(number % 2 == 0 ? "even" : "zinco")-\(number)" }
        var title: String { words.joined(separator: " ") }

        func put(into shop: inout Shop) throws {
            let more = attributes.map {
                Attribute(name: String($0.prefix(4)), value: String($0.dropFirst(5)))
            }
            try shop.put(
                sku,
                title,
                archived: isArchived,
                price: price,
                currency: currency,
                more: more
            )
        }

        func fits(_ query: ItemSearch) -> Bool {
            let isByText = query.text.map { text in
                words.contains(text) || query.isForgiving && sku.hasPrefix(text.lowercased())
            }
            return isByText != false && sku.hasPrefix(query.skuPrefix ?? "")
                && query.attributes.allSatisfy(attributes.contains)
                && (query.includesArchived || !isArchived)
        }

        func precedes(_ other: Good, by sort: ItemSearch.Sort) -> Bool {
            switch sort {
            case .oldest: number < other.number
            case .newest: number > other.number
            case .price: (currency, price, number) < (other.currency, other.price, other.number)
            case .priceDescending:
                (currency, -price, number) < (other.currency, -other.price, other.number)
            case .title: (sortedAs, number) < (other.sortedAs, other.number)
            }
        }

        private var sortedAs: String {
            words.compactMap { CatalogueIndexTests.words[$0] }.joined(separator: " ")
        }
    }

    private func question(_ random: inout SplitMix) -> ItemSearch {
        var query = ItemSearch(
            text: random.pick([nil, nil, "Pão", "Zinco"]),
            skuPrefix: random.pick([nil, nil, "even", "zinco-1"]),
            includesArchived: random.once(in: 4),
            pageSize: random.pick([1, 3, 100])
        )
        query.sort = random.pick(ItemSearch.Sort.allCases)
        query.isForgiving = random.once(in: 2)
        query.attributes = (0..<random.pick([0, 1, 2])).map { _ in random.pick(Self.attributes) }
        query.wantsFacets = random.once(in: 2)
        return query
    }

    @Test(arguments: 1...4 as ClosedRange<UInt64>)
    func `a long-lived reader's searches match a scan of all committed items`(seed: UInt64) throws {
        var random = SplitMix(seed: seed)
        let directory = try TemporaryDirectory()
        var shop = try Shop(directory)
        let reader = try shop.file.openReader()
        // Use few distinct queries, so that they repeat and hit the cache.
        let queries = (0..<25).map { _ in question(&random) }
        var (goods, committed) = ([Good](), [Good]())
        for _ in 0..<40 {
            for _ in 0..<random.pick([0, 1, 8]) {
                let isNew = goods.isEmpty || random.once(in: 3)
                let good = Good(isNew ? goods.count : random.pick(goods).number, &random)
                if isNew { goods.append(good) } else { goods[good.number] = good }
                try good.put(into: &shop)
            }
            if !random.once(in: 3) {
                try shop.commit()
                committed = goods
            }
            for query in (0..<8).map({ _ in random.pick(queries) }) {
                let found = committed.filter { $0.fits(query) }
                    .sorted { $0.precedes($1, by: query.sort ?? .oldest) }
                #expect(try shop.find(query, by: reader) == found.map(\.sku), "\(query)")
                let facets = Set(found.flatMap { ["a:\($0.title)"] + $0.attributes }).sorted()
                #expect(
                    try ItemSearcher(reader).search(query).page.facets?.map {
                        "\($0.name):\($0.value)"
                    }
                        == (query.wantsFacets ? facets : nil)
                )
            }
        }
    }

    private var cheapest: ItemSearch {
        var query = ItemSearch(pageSize: 1)
        query.sort = .price
        query.wantsFacets = true
        return query
    }

    @Test
    func `an edit that is committed during a read transaction appears only in the next search`()
        throws
    {
        let directory = try TemporaryDirectory()
        var shop = try Shop(directory)
        let reader = try shop.file.openReader()
        for sku in ["cup", "pot"] { try shop.put(sku, "Thing", price: 5) }
        try shop.commit()
        #expect(try shop.find(cheapest, by: reader) == ["cup", "pot"])
        try shop.put("cup", "Thing", price: 6)
        try shop.commit()
        _ = try reader.pin()
        try shop.put("cup", "Thing", price: 4)
        try shop.put("pan", "Thing", price: 1)
        try shop.commit()
        #expect(try shop.find(cheapest, by: reader) == ["pot", "cup"])
        try reader.unpin()
        #expect(try shop.find(cheapest, by: reader) == ["pan", "cup", "pot"])
    }

    @Test func `a search after one edit does not reload the whole catalogue`()
        throws
    {
        let directory = try TemporaryDirectory()
        var shop = try Shop(directory)
        let tool = [Attribute(name: "kind", value: "tool")]
        for number in 0..<1_000 { try shop.put("n\(number)", "Nail", price: 5, more: tool) }
        try shop.commit()
        let reader = try shop.file.openReader()
        var query = cheapest
        query.attributes = ["kind:tool"]
        let work = WorkCounter()
        reader.connection.countWork(in: work)
        _ = try ItemSearcher(reader).search(query)
        let ofAll = work.steps
        try shop.put("n500", "Nail", price: 4, more: tool)
        try shop.commit()
        #expect(try ItemSearcher(reader).search(query).page.items.map(\.sku.text) == ["n500"])
        #expect(work.steps - ofAll < ofAll / 20)
    }

    @Test func `attribute values that no item has any more do not accumulate in the search index`()
        throws
    {
        let directory = try TemporaryDirectory()
        var shop = try Shop(directory)
        let reader = try shop.file.openReader()
        for number in 0..<30 {
            try shop.put("cup", "Cup \(number)")
            try shop.commit()
            #expect(
                try ItemSearcher(reader).search(cheapest).page.facets?.map(\.value) == [
                    "Cup \(number)"
                ]
            )
        }
        #expect(try #require(reader.searchIndex as? CatalogueIndex).numbers.count <= 3)
    }

    @Test func `facets allow values of up to 60 characters and attributes with up to 100 values`()
        throws
    {
        let directory = try TemporaryDirectory()
        var shop = try Shop(directory)
        let values = [60, 61].map { String(repeating: "ã", count: $0) }
        for number in 0..<100 {
            let more = [Attribute(name: "note", value: values[number % 2])]
            try shop.put("n\(number)", "Nail \(number)", more: more)
        }
        try shop.commit()
        let facets = try ItemSearcher(shop.file.openReader()).search(cheapest).page.facets
        #expect(facets?.map(\.value) == (0..<100).map { "Nail \($0)" }.sorted() + [values[0]])
    }

    @Test(arguments: ItemSearch.Sort.allCases)
    func `a page token that names an unknown item does not make a search fail`(
        sort: ItemSearch.Sort
    ) throws {
        let directory = try TemporaryDirectory()
        var shop = try Shop(directory)
        try shop.put("cup", "Cup")
        try shop.commit()
        var query = ItemSearch()
        query.sort = sort
        for key in [2, UInt64.max] {
            query.pageToken = PageToken(fingerprint: query.fingerprint, number: key).text
            #expect(try shop.find(query) == (sort == .newest ? ["cup"] : []))
        }
    }

    @Test func `a search still finds intact items when other items' rows are missing`() throws {
        let directory = try TemporaryDirectory()
        var shop = try Shop(directory)
        for sku in ["cup", "pot", "pan"] { try shop.put(sku, "Thing") }
        try shop.commit()
        try shop.writer.connection.execute("DELETE FROM item WHERE sku <> 'pot'")
        var query = ItemSearch(text: "thing")
        query.attributes = ["a:Thing"]
        #expect(try shop.find(query) == ["pot"])
    }

    @Test func `the search result cache stays within its size limit`() {
        var kept = SearchResultCache()
        let finding = SearchResult(keys: Array(0..<1_000), facets: [])
        let queries = (0..<2_000).map { ItemSearch().cacheKey(after: $0) }
        for question in queries { kept.insert(finding, for: question) }
        let count = queries.count { kept[$0] != nil }
        #expect((1...SearchResultCache.bytesMax / 8_000).contains(count))
    }
}
