import LedgerDatabase
import SQLiteSupport

/// What the words of a search stand for.
struct TextMatch {
    /// For the index of titles.
    let expression: String
    /// Beginnings of SKUs, whose items are found besides.
    private(set) var prefixes: [String] = []

    /// Each costs some hundred looks into the index.
    private static let misspeltMax = 3

    /// There is at least one word.
    init(_ words: [String], isForgiving: Bool, in reader: DatabaseReader) throws(DatabaseError) {
        var terms = words.map(Self.quoted)
        terms[terms.count - 1] += " *"
        if isForgiving {
            terms = zip(terms, words).map { Self.either($0, Spelling.numbers(of: $1)) }
            let text = words.joined(separator: " ")
            for prefix in Set([text, text.lowercased(), text.uppercased()])
            where try reader.hasSKU(from: prefix) {
                prefixes.append(prefix)
            }
            if prefixes.isEmpty { try Self.correct(&terms, words, reader) }
        }
        expression = terms.joined(separator: " AND ")
    }

    /// A word that some title has is taken as meant.
    private static func correct(
        _ terms: inout [String],
        _ words: [String],
        _ reader: DatabaseReader
    ) throws(DatabaseError) {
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

extension DatabaseReader {
    fileprivate func hasTitle(_ term: String) throws(DatabaseError) -> Bool {
        let statement = try prepare("SELECT 1 FROM item_search WHERE item_search MATCH ?1 LIMIT 1")
        statement.bind(1, term)
        return try statement.step()
    }

    fileprivate func hasSKU(from prefix: String) throws(DatabaseError) -> Bool {
        let statement = try prepare("SELECT 1 FROM item WHERE sku >= ?1 AND sku < ?2 LIMIT 1")
        statement.bindPrefix(prefix, 1, 2)
        return try statement.step()
    }
}
