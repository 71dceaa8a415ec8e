import Foundation
import ODBC
import ShopCore

/// Finds the orders that have changed, by their times, and returns them in pages.
actor OrderReader {
    private struct Cursor: Codable {
        /// The newest time of a change when the shop was first read, or nil if it had no orders.
        var start: Int64?
        /// The newest time of a change that has been read, as the database wrote it.
        var newest: String?
        /// The time on this machine until which a change with an earlier time may still be committed.
        var overlapsUntil: Date?
        /// Whether the read of all open orders is still in progress.
        var isOfOpenOrders = false
        /// The key of the list that is being returned in pages.
        var list: UUID?

        var text: String {
            let encoder = JSONEncoder()
            encoder.outputFormatting = .sortedKeys
            return String(decoding: (try? encoder.encode(self)) ?? Data(), as: UTF8.self)
        }
    }

    private static let pageSize = 100
    /// No time zone is further ahead.
    ///
    /// A later time is a mistake, which must not hide all changes until then.
    private static let aheadSecondsMax = 15.0 * 3_600

    private let queries: OrderQueries
    private let database: ODBCDatabase
    private let lookBack: Duration
    /// The numbers that are left of each list, and the cursor after them.
    ///
    /// After a restart, a list is made again.
    private var lists: [UUID: (numbers: ArraySlice<String>, end: Cursor)] = [:]

    init(_ queries: OrderQueries, in database: ODBCDatabase, lookBack: Duration) {
        (self.queries, self.database, self.lookBack) = (queries, database, lookBack)
    }

    func orders(after text: String?) async throws -> OrderPage {
        var cursor: Cursor
        if let text {
            cursor = try JSONDecoder().decode(Cursor.self, from: Data(text.utf8))
        } else {
            cursor = try await present()
        }
        var list: (numbers: ArraySlice<String>, end: Cursor)
        if let known = cursor.list.flatMap({ lists[$0] }) {
            list = known
        } else {
            cursor.list = nil
            list = try await changes(after: cursor)
        }
        let orders = try await queries.read(
            Array(list.numbers.prefix(Self.pageSize)),
            // An order that was listed as open must be booked, even if it has been shipped since.
            start: cursor.isOfOpenOrders ? nil : cursor.start,
            in: database
        )
        list.numbers = list.numbers.dropFirst(Self.pageSize)
        if let key = cursor.list { lists[key] = nil }
        guard !list.numbers.isEmpty else {
            return OrderPage(orders: orders, cursor: list.end.text, hasMore: false)
        }
        let key = UUID()
        (lists[key], cursor.list) = (list, key)
        return OrderPage(orders: orders, cursor: cursor.text, hasMore: true)
    }

    func orders(numbered numbers: [String]) async throws -> [ShopOrder] {
        let orders = try await queries.read(numbers, start: nil, in: database)
        guard orders.count < numbers.count else { return orders }
        // A missing order is cancelled, so make sure that it isn't the comparison that fails.
        let missing = Set(numbers).subtracting(orders.map(\.number))
        let listed = try await changes(where: Self.isOpen).filter { missing.contains($0.number) }
        return orders
            + listed.map {
                let reason = "it is listed, but not found by its order_id: CAST that column to text"
                return ShopOrder(number: $0.number, defect: reason)
            }
    }

    /// Any status but the two ends counts, so that an order with a wrong one shows as defective.
    private static let isOpen = "q.status IS NULL OR q.status NOT IN ('shipped', 'cancelled')"

    private func present() async throws -> Cursor {
        var found = try await queries.orders.select("MAX(q.changed_at)", in: database).rows
        if let text = found.first?[0], Self.plausible(text) == nil {
            found = try await queries.orders.select("q.changed_at", in: database).rows
        }
        let newest = found.compactMap { Self.plausible($0[0]) }.max {
            $0.microseconds < $1.microseconds
        }
        return Cursor(
            start: newest?.microseconds,
            newest: newest?.text,
            overlapsUntil: .now + lookBack / .seconds(1),
            isOfOpenOrders: true
        )
    }

    private func changes(after cursor: Cursor) async throws -> (ArraySlice<String>, Cursor) {
        var (end, began) = (cursor, Date.now)
        if cursor.isOfOpenOrders {
            end.isOfOpenOrders = false
            return (try await changes(where: Self.isOpen).map(\.number)[...], end)
        }
        var newest = cursor.newest.flatMap(ShopTime.init)
        let rows: [(number: String, time: ShopTime?)]
        switch (newest, cursor.overlapsUntil) {
        case (nil, _): rows = try await changes(where: "1 = 1")
        case (let time?, nil): rows = try await changes(where: "q.changed_at > ?", [time.parameter])
        case (let time?, _):
            rows = try await changes(
                where: "q.changed_at >= ?",
                [time.parameter(earlierBy: lookBack)]
            )
        }
        if let until = cursor.overlapsUntil, began > until { end.overlapsUntil = nil }
        began = .now
        for case let time? in rows.map(\.time) where time.microseconds > newest?.microseconds ?? -1
        {
            (newest, end.newest) = (time, time.text)
            end.overlapsUntil = began + lookBack / .seconds(1)
        }
        return (rows.map(\.number)[...], end)
    }

    /// Returns each order that meets a condition once, oldest change first.
    private func changes(
        where condition: String,
        _ parameters: [Parameter] = []
    ) async throws -> [(number: String, time: ShopTime?)] {
        let columns = "q.order_id, q.changed_at"
        let table = try await queries.orders.select(
            columns,
            in: database,
            where: condition,
            parameters
        )
        var seen: Set<String> = []
        return try table.rows.compactMap { row -> (number: String, time: ShopTime?)? in
            guard let number = row[0] else {
                throw ShopFailure.failed("the query orders has a row without an order_id")
            }
            return seen.insert(number).inserted ? (number, Self.plausible(row[1])) : nil
        }.sorted { $0.time?.microseconds ?? 0 < $1.time?.microseconds ?? 0 }
    }

    private static func plausible(_ text: String?) -> ShopTime? {
        let latest = (Date.now.timeIntervalSince1970 + aheadSecondsMax) * 1e6
        return text.flatMap(ShopTime.init).flatMap { Double($0.microseconds) <= latest ? $0 : nil }
    }
}
