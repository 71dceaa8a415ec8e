extension CatalogueIndex {
    /// Filters and sorts `candidates`, and returns the page after the item with key `after`, or the first page for 0.
    ///
    /// `candidates` are the keys that match the query's text and SKU prefix, in ascending order.
    func find(_ query: ItemSearch, among candidates: [Int], after: Int) -> SearchResult {
        let found = fitting(query, among: candidates)
        let sort = query.sort ?? .oldest
        let shown = query.groupsProducts ? onePerProduct(of: found, by: sort) : found
        return SearchResult(
            keys: first(query.pageSize + 1, of: shown, after: after, by: sort),
            facets: query.wantsFacets ? facets(of: found) : []
        )
    }

    private func fitting(_ query: ItemSearch, among candidates: [Int]) -> [Int] {
        var found = candidates
        for text in query.attributes {
            guard let number = numbers.number(of: text) else { return [] }
            found = found.filter { attributes.contains(number, at: $0) }
        }
        return found.filter { query.includes(isActive: rows[$0].isActive) }
    }

    /// Drops each variant that another variant of the same product precedes.
    private func onePerProduct(of found: [Int], by sort: ItemSearch.Sort) -> [Int] {
        let variants = Dictionary(grouping: found.lazy.filter { self.rows[$0].product != 0 }) {
            rows[$0].product
        }
        let leaders = variants.mapValues { first(1, of: $0, after: 0, by: sort)[0] }
        return found.filter { rows[$0].product == 0 || leaders[rows[$0].product] == $0 }
    }

    private func facets(of found: [Int]) -> [UInt32] {
        var isMarked = [Bool](repeating: false, count: numbers.count)
        for key in found {
            for index in attributes.ranges[key] { isMarked[Int(attributes.elements[index])] = true }
        }
        return numbers.choices(among: isMarked)
    }

    private func first(_ count: Int, of found: [Int], after: Int, by sort: ItemSearch.Sort) -> [Int]
    {
        switch sort {
        case .oldest: Array(found.drop { $0 <= after }.prefix(count))
        case .newest: Array(found.reversed().drop { after != 0 && $0 >= after }.prefix(count))
        case .title: first(count, of: found, after: after) { titles.precedes($0, $1) }
        case .price:
            first(count, of: found, after: after) {
                (rows[$0].currency, rows[$0].price, $0) < (rows[$1].currency, rows[$1].price, $1)
            }
        case .priceDescending:
            first(count, of: found, after: after) {
                (rows[$0].currency, rows[$1].price, $0) < (rows[$1].currency, rows[$0].price, $1)
            }
        }
    }

    /// Returns the first `count` items that follow `after` in this order, without sorting all of `found`.
    private func first(
        _ count: Int,
        of found: [Int],
        after: Int,
        by precedes: (Int, Int) -> Bool
    ) -> [Int] {
        // The token may come from a node that is ahead, and name an item that this index doesn't have yet.
        guard after < rows.count else { return [] }
        var best: [Int] = []
        var bound: Int?
        for key in found {
            if let bound, precedes(bound, key) { continue }
            if after == 0 || precedes(after, key) { best.append(key) }
            guard best.count == 2 * count else { continue }
            best.sort(by: precedes)
            best.removeLast(count)
            bound = best.last
        }
        return Array(best.sorted(by: precedes).prefix(count))
    }
}
