/// The result of a search in a ``CatalogueIndex``.
struct SearchResult {
    /// Of a page's items, and of one more if there is a next page.
    var keys: [Int]
    /// See ``AttributeNumbers``.
    var facets: [UInt32]
}

/// Caches search results, because most visitors of a storefront begin with the same few searches.
struct SearchResultCache {
    static let bytesMax = 8 << 20

    private var cache: [QueryFingerprint: SearchResult] = [:]
    private var bytes = 0

    subscript(fingerprint: QueryFingerprint) -> SearchResult? { cache[fingerprint] }

    /// A full memory begins anew: what is asked for often is back at once.
    mutating func insert(_ result: SearchResult, for fingerprint: QueryFingerprint) {
        let more = 256 + 2 * fingerprint.count + 8 * (result.keys.count + result.facets.count)
        if bytes + more > Self.bytesMax { self = SearchResultCache() }
        cache[fingerprint] = result
        bytes += more
    }
}
