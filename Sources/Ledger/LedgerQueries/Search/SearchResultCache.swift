/// What a ``CatalogueIndex`` answers.
struct Finding {
    /// Of a page's items, and of one more if there is a next page.
    var keys: [Int]
    /// See ``AttributeNumbers``.
    var facets: [UInt32]
}

/// Findings by their questions: all visitors of a shop begin with the same few.
struct SearchResultCache {
    static let bytesMax = 8 << 20

    private var findings: [QueryFingerprint: Finding] = [:]
    private var bytes = 0

    subscript(question: QueryFingerprint) -> Finding? { findings[question] }

    /// A full memory begins anew: what is asked for often is back at once.
    mutating func keep(_ finding: Finding, for question: QueryFingerprint) {
        let more = 256 + 2 * question.count + 8 * (finding.keys.count + finding.facets.count)
        if bytes + more > Self.bytesMax { self = SearchResultCache() }
        findings[question] = finding
        bytes += more
    }
}
