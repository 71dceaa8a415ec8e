import Foundation
import ShopCore

/// Reads a shop's orders, with the refunds and products that are needed to understand them.
actor OrderReader {
    /// The shop rounds each amount and its tax apart, unless it is asked for more decimal places.
    private static let precision = ["dp": "6"]
    private static let cacheLimit = 10_000

    private let statuses: [String: ShopOrder.Status]
    private var filter: ChangeFilter?
    /// The shop's time minus this machine's, in seconds.
    private var clockDifference = 0
    /// The refunds that were read, by id, which can be cached because WooCommerce can't edit a refund.
    private var refunds: [Int: Refund] = [:]
    /// Whether each product or variation is a service or download, by id.
    private var isService: [Int: Bool] = [:]

    init(statuses: [String: ShopOrder.Status]) { self.statuses = statuses }

    private var shopTime: Int { Int(Date().timeIntervalSince1970) + clockDifference }

    func page(after text: String?, from shop: RESTClient) async throws -> OrderPage {
        var cursor = try text.map(OrderCursor.init(text:)) ?? OrderCursor()
        var query = Self.precision
        let changesAfter = cursor.changesAfter
        if let changesAfter {
            if filter == nil { filter = try await ChangeFilter.of(shop) }
            query.merge(filter?.query(after: changesAfter, now: cursor.began ?? shopTime) ?? [:]) {
                $1
            }
            query["status"] = cursor.isInTrash ? "trash" : "any"
        } else {
            // The open orders are listed now and then, which is the time to notice an upgrade or a changed product.
            if text == nil { (filter, isService) = (nil, [:]) }
            let added = statuses.filter { $0.value == .open }.keys.sorted()
            query["status"] = (BuiltInStatus.open.map(\.rawValue) + added).joined(separator: ",")
        }
        let page: (rows: [Checked<Order>], next: ListPosition?, time: Int) =
            try await shop.page(of: "orders", query, at: cursor.position)
        clockDifference = page.time - Int(Date().timeIntervalSince1970)
        let hasMore = cursor.advance(to: page.next, time: page.time)
        let wanted = page.rows.filter { row in
            guard let order = try? row.result.get() else { return true }
            // Older versions don't date the edit of a line.
            return order.builtInStatus?.isDraft != true
                && (order.modified.seconds > changesAfter ?? 0
                    || order.state(with: statuses) == .open)
        }
        let orders = try await translate(wanted, firstRead: cursor.firstRead, from: shop)
        return OrderPage(orders: orders, cursor: try cursor.text(), hasMore: hasMore)
    }

    func orders(_ ids: [Int], from shop: RESTClient) async throws -> [ShopOrder] {
        guard !ids.isEmpty else { return [] }
        var query = Self.precision
        query["include"] = ids.map(String.init).joined(separator: ",")
        var rows: [Checked<Order>] = try await shop.all(of: "orders", query)
        // The list leaves out the trash, drafts, and the statuses of plugins that were removed.
        for id in Set(ids).subtracting(rows.map(\.id)).sorted() {
            if let row = try await Self.order(id, from: shop) { rows.append(row) }
        }
        return try await translate(rows, firstRead: nil, from: shop)
    }

    /// Reads one order, or returns nil if the shop says that it doesn't exist.
    static func order(_ id: Int, from shop: RESTClient) async throws -> Checked<Order>? {
        do {
            return try await shop.get("orders/\(id)", precision).value as Checked<Order>
        } catch let error as APIError where error.isMissing {
            return nil
        }
    }

    private func translate(
        _ rows: [Checked<Order>],
        firstRead: Int?,
        from shop: RESTClient
    ) async throws -> [ShopOrder] {
        let lines = rows.flatMap { (try? $0.result.get().lines) ?? [] }
        let services = try await services(among: lines, from: shop)
        var orders: [ShopOrder] = []
        for row in rows {
            switch row.result {
            case .success(let order):
                let details = try await refunds(of: order, from: shop)
                var translated =
                    details.map {
                        order.shopOrder(statuses: statuses, details: $0, services: services)
                    }
                    ?? ShopOrder(
                        number: "\(row.id)",
                        defect: "the shop doesn't list all its refunds"
                    )
                translated.predatesFirstRead = order.created.seconds < firstRead ?? 0
                orders.append(translated)
            case .failure(let error):
                let defect = "\(error.decodingCause): open the order in the shop, and save it"
                orders.append(ShopOrder(number: "\(row.id)", defect: defect))
            }
        }
        return orders
    }

    /// Returns the refunds that the order names, or nil if one can't be read.
    private func refunds(of order: Order, from shop: RESTClient) async throws -> [Refund]? {
        guard order.state(with: statuses) != .cancelled else { return [] }
        let cached = order.refunds.compactMap { refunds[$0.id] }
        guard cached.count < order.refunds.count else { return cached }
        // A refund is listed before all its lines are saved, so a new one is not cached.
        let settled = shopTime - 10
        let rows: [Checked<Refund>]
        do {
            rows = try await shop.all(of: "orders/\(order.id)/refunds", Self.precision)
        } catch is APIError {
            return nil
        }
        let named = Set(order.refunds.map(\.id))
        let read = rows.compactMap { try? $0.result.get() }.filter { named.contains($0.id) }
        if refunds.count > Self.cacheLimit { refunds = [:] }
        for refund in read where refund.created.seconds < settled { refunds[refund.id] = refund }
        return read.count == named.count ? read : nil
    }

    /// Returns the ids of the lines' products that are virtual and have no stock number.
    ///
    /// A deleted product counts as goods.
    private func services(among lines: [LineItem], from shop: RESTClient) async throws -> Set<Int> {
        let doubtful = lines.filter { !$0.hasReducedStock && $0.sku != nil && $0.productID != 0 }
        let unknown = doubtful.filter { isService[$0.soldID] == nil }
        let byParent = Dictionary(grouping: unknown) { $0.variationID == 0 ? 0 : $0.productID }
        for (parent, lines) in byParent.sorted(by: { $0.key < $1.key }) {
            let ids = Set(lines.map(\.soldID)).sorted()
            for start in stride(from: 0, to: ids.count, by: RESTClient.pageSize) {
                let chunk = ids[start...].prefix(RESTClient.pageSize)
                let products: [Product] = try await shop.all(
                    of: Product.list(under: parent),
                    ["include": chunk.map(String.init).joined(separator: ",")]
                )
                let found = Set(products.filter(\.isService).map(\.id))
                for id in chunk { isService[id] = found.contains(id) }
            }
        }
        return Set(doubtful.map(\.soldID).filter { isService[$0] == true })
    }
}
