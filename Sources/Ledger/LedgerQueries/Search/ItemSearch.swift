package import Ledger

/// A query for one page of catalogue items.
package struct ItemSearch: Equatable, Sendable {
    /// The largest page size that a client may request.
    package static let pageSizeMax = 1_000
    /// The maximum length of the search text, in UTF-8 bytes.
    package static let textBytesMax = 256
    /// The maximum number of words in the search text.
    package static let wordsMax = 16
    package static let attributesMax = 16
    /// The maximum number of variants that a page lists for one product; a search by ``product`` finds them all.
    package static let variantsMax = 250

    /// The order of the results; ties are in creation order, and items without a price come last when sorting by price.
    package enum Sort: String, CaseIterable, Sendable {
        case oldest, newest, title, price
        case priceDescending = "price_descending"
    }

    /// The words that an item's title, product title and option values must contain together, or nil to match any item.
    ///
    /// The last word may be a prefix, and case and accents are ignored.
    package var text: String?
    /// The prefix that SKUs must have; nil or an empty string matches every SKU.
    package var skuPrefix: String?
    package var includesArchived: Bool
    package var includesActive = true
    /// The maximum number of items per page, from 1 to ``pageSizeMax``.
    package var pageSize: Int
    /// The token from the previous page, or nil for the first page.
    package var pageToken: String?
    /// Whether the text also matches plurals, options' other gender and SKU prefixes, and as a last resort typos.
    package var isForgiving = false
    /// The attributes or options that an item must all have, each written as `name:value`.
    package var attributes: [String] = []
    /// The order of the results; the default is by SKU for a search by prefix alone, and otherwise oldest first.
    package var sort: Sort?
    package var wantsFacets = false
    /// The product whose variants to find, or nil to find any item.
    package var product: String?
    /// Whether each product appears once, as its first matching variant, and ``ItemPage/variants`` has the rest.
    package var groupsProducts = false
    /// The masks with which the text is also read as the label of a scale, separated by spaces.
    package var scaleLabels = ""

    package init(
        text: String? = nil,
        skuPrefix: String? = nil,
        includesArchived: Bool = false,
        pageSize: Int = 100,
        pageToken: String? = nil
    ) {
        self.text = text
        self.skuPrefix = skuPrefix
        self.includesArchived = includesArchived
        self.pageSize = pageSize
        self.pageToken = pageToken
    }

    /// A hash of the parameters that select and order items, which binds a page token to this search.
    var fingerprint: UInt64 { selection.value }

    /// Returns the cache key for this search's page after the item `key`.
    func cacheKey(after key: Int) -> QueryFingerprint {
        var cacheKey = selection
        cacheKey.add("\(key) \(pageSize) \(wantsFacets)")
        return cacheKey
    }

    private var selection: QueryFingerprint {
        var hash = QueryFingerprint(kind: 3)
        hash.add(text ?? "")
        hash.add(skuPrefix ?? "")
        hash.add(includesArchived ? 1 : 0 as UInt64)
        if !includesActive { hash.add("archived") }
        if isRefined {
            for part in ["\(isForgiving)", sort?.rawValue ?? ""] + attributes { hash.add(part) }
        }
        if groupsProducts || product != nil { hash.add("group \(groupsProducts) \(product ?? "")") }
        return hash
    }

    func includes(isActive: Bool) -> Bool { isActive ? includesActive : includesArchived }

    /// Whether the item's state and product suit the search.
    func includes(_ item: Item) -> Bool {
        includes(isActive: item.state == .active) && (product == nil || product == item.product)
    }

    var isRefined: Bool {
        isForgiving || sort != nil || !attributes.isEmpty || product != nil || groupsProducts
    }

    /// Whether the search needs a ``CatalogueIndex``, which its reader then keeps in memory.
    package var needsIndex: Bool { isRefined || wantsFacets }

    func words() throws(LedgerQueryError) -> [String] {
        guard let text else { return [] }
        guard text.utf8.count <= Self.textBytesMax,
            !text.utf8.contains(where: { $0 < 0x20 || $0 == 0x7F })
        else {
            throw .malformed(
                field: "text",
                reason: "must have at most \(Self.textBytesMax) bytes, and no control characters"
            )
        }
        // Drop words without a letter or digit, because the full-text index doesn't contain them.
        let words = text.split(separator: " ").filter { word in
            word.unicodeScalars.contains {
                $0.properties.isAlphabetic || $0.properties.numericType != nil
            }
        }
        guard words.count <= Self.wordsMax else {
            throw .malformed(field: "text", reason: "must have at most \(Self.wordsMax) words")
        }
        return words.map(String.init)
    }

    /// Returns an upper bound for all SKUs with this prefix, by appending a character that no SKU contains.
    static func end(ofPrefix prefix: String) -> String { prefix + "\u{10FFFF}" }
}

/// A page of items.
package struct ItemPage: Equatable, Sendable {
    package var items: [Item]
    /// The token for the next page, or nil if this is the last page.
    package var nextPageToken: String?
    /// The attribute values by which all results can be filtered further, or nil unless facets were requested.
    package var facets: [Attribute]?
    /// In a grouped search, the variants of each product in `items`, oldest first, whether or not they match the text.
    package var variants: [String: [Item]] = [:]
}
