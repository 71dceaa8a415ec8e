import ShopCore

/// A row of one of the shop's lists.
protocol Row: Decodable, Sendable {
    /// The members of the JSON object that are needed, so that the shop can leave out the others.
    static var fields: String { get }
    var id: Int { get }
}

/// A place in a list that is sorted by id, and that changes while it is read.
///
/// WooCommerce pages only by offset, so a row that leaves the list would make the next page skip another. Each page
/// therefore begins with the last row of the one before. If it doesn't, the list has moved, and the read steps back.
struct ListPosition: Codable, Equatable, Sendable {
    var offset = 0
    /// The highest id that was returned.
    var lastID = 0

    /// Takes the page at this position, and returns its new rows, and the next position unless the list has ended.
    func advance<Element: Row>(
        over rows: [Element],
        total: Int?
    ) throws(ShopFailure) -> (rows: [Element], next: ListPosition?) {
        guard offset == 0 || rows.first.map({ $0.id <= lastID }) == true else {
            return (
                [], ListPosition(offset: max(0, offset - RESTClient.pageSize / 2), lastID: lastID)
            )
        }
        let new = rows.filter { $0.id > lastID }
        // A page can be short, because the shop removes the rows that it can't load after it has counted them.
        let hasMore =
            total.map { $0 > offset + RESTClient.pageSize } ?? (rows.count >= RESTClient.pageSize)
        guard hasMore else { return (new, nil) }
        guard rows.count > 1, let last = rows.last else {
            throw .failed("the shop hides rows of its lists: make the key's user a shop manager")
        }
        return (new, ListPosition(offset: offset + rows.count - 1, lastID: max(lastID, last.id)))
    }
}

extension RESTClient {
    /// Reads one page of a list, and returns with it the position of the next.
    func page<Element: Row>(
        of path: String,
        _ query: [String: String] = [:],
        at position: ListPosition
    ) async throws -> (rows: [Element], next: ListPosition?, time: Int) {
        let paging = [
            "orderby": "id", "order": "asc", "per_page": "\(Self.pageSize)",
            "offset": "\(position.offset)", "_fields": Element.fields,
        ]
        let answer: Answer<[Element]> = try await get(path, query.merging(paging) { $1 })
        let (rows, next) = try position.advance(over: answer.value, total: answer.total)
        return (rows, next, answer.time)
    }

    /// Reads all pages of a list that is known to be short.
    func all<Element: Row>(of path: String, _ query: [String: String]) async throws -> [Element] {
        var all: [Element] = []
        var next: ListPosition? = ListPosition()
        while let position = next {
            let rows: [Element]
            (rows, next, _) = try await page(of: path, query, at: position)
            all += rows
        }
        return all
    }
}
