package import Ledger

/// A question for items of the catalogue.
package struct ItemSearch: Equatable, Sendable {
    /// The greatest page that can be asked for.
    package static let pageSizeMax = 1_000
    /// UTF-8 bytes of the text.
    package static let textBytesMax = 256
    /// Words of the text.
    package static let wordsMax = 16
    package static let attributesMax = 16

    /// Items that are equal in it come as they were created; those without a price after all with one.
    package enum Sort: String, CaseIterable, Sendable {
        case oldest, newest, title, price
        case priceDescending = "price_descending"
    }

    /// Words that are all in the title; the last one may be the beginning of one.
    ///
    /// Case and accents don't matter. Nil: any title.
    package var text: String?
    /// What the SKU begins with; nil or empty: any.
    package var skuPrefix: String?
    package var includesArchived: Bool
    /// 1 to ``pageSizeMax``.
    package var pageSize: Int
    /// What the page before gave; nil for the first.
    package var pageToken: String?
    /// The text finds singulars, plurals and beginnings of SKUs too; and, if nothing else, what is a letter off.
    package var isForgiving = false
    /// Each is `name:value`; an item has them all.
    package var attributes: [String] = []
    /// Nil: by SKU where only a prefix is asked for, else the oldest first.
    package var sort: Sort?
    package var wantsFacets = false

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

    /// What a page token is bound to: everything but the page's size.
    var fingerprint: UInt64 { selection.value }

    /// All that decides what the page behind an item is.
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
        if isRefined {
            for part in ["\(isForgiving)", sort?.rawValue ?? ""] + attributes { hash.add(part) }
        }
        return hash
    }

    var isRefined: Bool { isForgiving || sort != nil || !attributes.isEmpty }

    /// The reader that answers it keeps an index of all items from then on.
    package var needsIndex: Bool { isRefined || wantsFacets }

    func words() throws(LedgerQueryError) -> [String] {
        guard let text else { return [] }
        guard text.utf8.count <= Self.textBytesMax,
            !text.utf8.contains(where: { $0 < 0x20 || $0 == 0x7F })
        else {
            throw .malformed(
                field: "text",
                reason: "must have at most \(Self.textBytesMax) bytes, none of control"
            )
        }
        // What has no letter or digit isn't in the index.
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

    /// What is behind every SKU with the prefix: no SKU has this letter.
    static func end(ofPrefix prefix: String) -> String { prefix + "\u{10FFFF}" }
}

/// A page of items.
package struct ItemPage: Equatable, Sendable {
    package var items: [Item]
    /// Nil when there is nothing behind this page.
    package var nextPageToken: String?
    /// The attributes to choose from among all that was found, by name and value; nil unless asked for.
    package var facets: [Attribute]?
}
