/// The result of a search in a ``CatalogueIndex``.
struct SearchResult {
    /// The keys of the page's items, plus one more if there is a next page.
    var keys: [Int]
    /// The facets, as numbers from ``AttributeNumbers``.
    var facets: [UInt32]
}

/// Caches search results, because most visitors of a storefront begin with the same few searches.
struct SearchResultCache {
    static let bytesMax = 8 << 20

    private var cache: [QueryFingerprint: SearchResult] = [:]
    private var bytes = 0

    subscript(fingerprint: QueryFingerprint) -> SearchResult? { cache[fingerprint] }

    /// Caches a result, first clearing the whole cache if it is full; frequent searches are soon cached again.
    mutating func insert(_ result: SearchResult, for fingerprint: QueryFingerprint) {
        let more = 256 + 2 * fingerprint.count + 8 * (result.keys.count + result.facets.count)
        if bytes + more > Self.bytesMax { self = SearchResultCache() }
        cache[fingerprint] = result
        bytes += more
    }
}
