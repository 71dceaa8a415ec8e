import Ledger

/// The items that a search finds, as parts of a statement in which they are `i`.
///
/// The parameters 1 and 2 are left to that statement.
struct ItemSelection {
    private var source = "item i"
    /// By which the source is in order already.
    private(set) var key = "i.key"
    private var conditions = ["1"]
    private var texts: [String] = []

    /// Each costs some hundred looks into the index.
    private static let misspeltMax = 3

    init(_ query: ItemSearch, _ words: [String], in reader: StoreReader) throws(StoreError) {
        if !words.isEmpty { try find(words, isForgiving: query.isForgiving, reader) }
        if !query.includesArchived { conditions.append("i.state = \(Item.State.active.rawValue)") }
        if let prefix = query.skuPrefix, !prefix.isEmpty { conditions.append(skus(from: prefix)) }
        for attribute in query.attributes {
            conditions.append(
                """
                EXISTS (SELECT 1 FROM item_attribute
                    WHERE item = i.key AND name || ':' || value = \(parameter(attribute)))
                """
            )
        }
    }

    var clauses: String { "FROM \(source) WHERE \(conditions.joined(separator: " AND "))" }

    /// Binds what ``clauses`` need.
    func prepare(_ sql: String, in reader: StoreReader) throws(StoreError) -> Statement {
        let statement = try reader.prepare(sql)
        for (index, text) in texts.enumerated() { statement.bind(Int32(index + 3), text) }
        return statement
    }

    private mutating func parameter(_ text: String) -> String {
        texts.append(text)
        return "?\(texts.count + 2)"
    }

    private mutating func skus(from prefix: String) -> String {
        "sku >= \(parameter(prefix)) AND sku < \(parameter(ItemSearch.end(ofPrefix: prefix)))"
    }

    private mutating func find(
        _ words: [String],
        isForgiving: Bool,
        _ reader: StoreReader
    ) throws(StoreError) {
        var terms = words.map(Self.quoted)
        terms[terms.count - 1] += " *"
        var prefixes: [String] = []
        if isForgiving {
            terms = zip(terms, words).map { Self.either($0, Spelling.numbers(of: $1)) }
            let text = words.joined(separator: " ")
            for prefix in [text, text.lowercased(), text.uppercased()]
            where try reader.hasSKU(from: prefix) {
                prefixes.append(prefix)
            }
            if prefixes.isEmpty { try Self.correct(&terms, words, reader) }
        }
        let match = "item_search MATCH \(parameter(terms.joined(separator: " AND ")))"
        guard !prefixes.isEmpty else {
            (source, key) = ("item_search s JOIN item i ON i.key = s.rowid", "s.rowid")
            return conditions.append(match)
        }
        let bySKU = prefixes.map { " UNION ALL SELECT key FROM item WHERE \(skus(from: $0))" }
        conditions.append(
            "i.key IN (SELECT rowid FROM item_search WHERE \(match)\(bySKU.joined()))"
        )
    }

    /// A word that some title has is taken as meant.
    private static func correct(
        _ terms: inout [String],
        _ words: [String],
        _ reader: StoreReader
    ) throws(StoreError) {
        var unknown: [Int] = []
        for index in terms.indices where try !reader.hasTitle(terms[index]) {
            unknown.append(index)
        }
        guard unknown.count <= misspeltMax else { return }
        for index in unknown {
            terms[index] = either(terms[index], Spelling.neighbours(of: words[index]))
        }
    }

    private static func either(_ term: String, _ others: [String]) -> String {
        "(\(([term] + others.map(quoted)).joined(separator: " OR ")))"
    }

    /// Quoted, nothing in a word is taken for the search engine's own language.
    private static func quoted(_ word: String) -> String {
        "\"" + word.replacing("\"", with: "\"\"") + "\""
    }
}

extension StoreReader {
    fileprivate func hasTitle(_ term: String) throws(StoreError) -> Bool {
        let statement = try prepare("SELECT 1 FROM item_search WHERE item_search MATCH ?1 LIMIT 1")
        statement.bind(1, term)
        return try statement.step()
    }

    fileprivate func hasSKU(from prefix: String) throws(StoreError) -> Bool {
        let statement = try prepare("SELECT 1 FROM item WHERE sku >= ?1 AND sku < ?2 LIMIT 1")
        statement.bindPrefix(prefix, 1, 2)
        return try statement.step()
    }
}
