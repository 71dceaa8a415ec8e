import LedgerDatabase
import SQLiteSupport

/// The full-text query and the SKU prefixes into which a search's words expand.
struct TextMatch {
    /// The FTS5 `MATCH` expression for the index of titles and options.
    let expression: String
    /// The SKU prefixes whose items match in addition to those found by words.
    private(set) var prefixes: [String] = []

    /// The maximum number of misspelt words to correct; each costs a few hundred index lookups.
    private static let misspeltMax = 3

    /// Expands the words of a search, of which there must be at least one.
    init(_ words: [String], isForgiving: Bool, in reader: DatabaseReader) throws(DatabaseError) {
        var terms = words.map(Self.quoted)
        terms[terms.count - 1] += " *"
        if isForgiving {
            terms = zip(terms, words).map { term, word in
                let numbers = Spelling.numbers(of: word)
                // Only options match in the other gender, because in a title "bolo" and "bola" are different things.
                let genders = ([word] + numbers).compactMap(Spelling.otherGender)
                return Self.either(term, numbers, orOptions: genders)
            }
            let text = words.joined(separator: " ")
            for prefix in Set([text, text.lowercased(), text.uppercased()])
            where try reader.hasSKU(from: prefix) {
                prefixes.append(prefix)
            }
            if prefixes.isEmpty { try Self.correct(&terms, words, reader) }
        }
        expression = terms.joined(separator: " AND ")
    }

    /// Adds one-letter variants to each term that matches no item; other terms are assumed to be spelt correctly.
    private static func correct(
        _ terms: inout [String],
        _ words: [String],
        _ reader: DatabaseReader
    ) throws(DatabaseError) {
        var unknown: [Int] = []
        for index in terms.indices where try !reader.hasMatch(terms[index]) {
            unknown.append(index)
        }
        guard unknown.count <= misspeltMax else { return }
        for index in unknown {
            terms[index] = either(terms[index], Spelling.neighbours(of: words[index]))
        }
    }

    private static func either(
        _ term: String,
        _ others: [String],
        orOptions options: [String] = []
    ) -> String {
        let terms = [term] + others.map(quoted) + options.map { "options : " + quoted($0) }
        return "(\(terms.joined(separator: " OR ")))"
    }

    /// Quotes a word, so that FTS5 doesn't interpret any of it as query syntax.
    private static func quoted(_ word: String) -> String {
        "\"" + word.replacing("\"", with: "\"\"") + "\""
    }
}

extension DatabaseReader {
    fileprivate func hasMatch(_ term: String) throws(DatabaseError) -> Bool {
        let statement = try prepare("SELECT 1 FROM item_search WHERE item_search MATCH ?1 LIMIT 1")
        return try statement.bind(values: term).step()
    }

    fileprivate func hasSKU(from prefix: String) throws(DatabaseError) -> Bool {
        let statement = try prepare(
            """
            SELECT 1 FROM item WHERE sku >= ?1 AND sku < ?2
            UNION ALL SELECT 1 FROM item_field WHERE name = 'alias' AND value >= ?1 AND value < ?2 LIMIT 1
            """
        )
        statement.bindPrefix(prefix, 1, 2)
        return try statement.step()
    }
}
