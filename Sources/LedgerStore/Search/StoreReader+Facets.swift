import Ledger

extension StoreReader {
    /// Of more items than this, as many are looked at, from all over the catalogue.
    private static let facetItemsMax: Int64 = 20_000

    /// The attributes that people can choose from: those with few values, and short ones.
    func facets(of selection: ItemSelection) throws(StoreError) -> [Attribute] {
        let count = try selection.prepare("SELECT count(*) \(selection.clauses)", in: self)
        guard try count.step() else { return [] }
        // Keys are stirred, since catalogues have patterns: every fourth item may be of one size.
        let statement = try selection.prepare(
            """
            WITH found AS (
                SELECT DISTINCT name, value FROM item_attribute
                WHERE length(value) BETWEEN 1 AND 60 AND item IN (
                    SELECT i.key \(selection.clauses) AND (i.key * 1327217885 % 2147483647) % ?1 < ?2))
            SELECT name, value FROM found
            WHERE name IN (SELECT name FROM found GROUP BY name HAVING count(*) <= 100 LIMIT 64)
            ORDER BY name, value
            """,
            in: self
        )
        statement.bind(1, max(count.integer(0), 1))
        statement.bind(2, Self.facetItemsMax)
        var found: [Attribute] = []
        while try statement.step() {
            found.append(Attribute(name: statement.text(0), value: statement.text(1)))
        }
        return found
    }
}
