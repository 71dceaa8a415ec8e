package import ConnectSupport
import ODBC
package import ShopCore

/// A shop of the chain's own making, whose database is read with queries and written with statements, through ODBC.
package struct SQLShop: ShopAdapter {
    package static let kind = "sql"
    package static let pollInterval = Duration.seconds(1)

    private let currency: String
    private let database: ODBCDatabase
    private let orderQueries: OrderQueries
    private let reader: OrderReader
    private let products: ShopQuery
    private let setStock: NamedStatement
    private let setPrice: NamedStatement?
    private let markShipped: NamedStatement?
    private let markCancelled: NamedStatement?

    package init(_ table: SettingsTable, shop: ShopBasics) throws(SettingsError) {
        currency = shop.currency
        switch (try table.text("connection"), try table.secret(inFile: "connectionFile")) {
        case (let text?, nil), (nil, let text?): database = ODBCDatabase(text)
        default: throw table.error("connection", "or connectionFile must be given, but not both")
        }
        orderQueries = try OrderQueries(table, currency: shop.currency)
        reader = OrderReader(
            orderQueries,
            in: database,
            lookBack: try table.duration("lookBack") ?? .seconds(30)
        )
        products = try table.required("products") { key throws(SettingsError) in
            try ShopQuery(
                table,
                key,
                required: ["sku", "stock"] + (shop.pushesPrices ? ["price"] : []),
                optional: shop.pushesPrices ? [] : ["price"]
            )
        }
        setStock = try Self.stockStatement(in: table)
        setPrice = try NamedStatement(table, "setPrice", required: ["sku", "price"])
        guard (setPrice != nil) == shop.pushesPrices else {
            throw table.error("setPrice", "is needed with prices = true, and only then")
        }
        markShipped = try NamedStatement(table, "markShipped", required: ["order_id"])
        markCancelled = try NamedStatement(table, "markCancelled", required: ["order_id"])
    }

    private static func stockStatement(
        in table: SettingsTable
    ) throws(SettingsError) -> NamedStatement {
        let statement = try table.required("setStock") { key throws(SettingsError) in
            try NamedStatement(table, key, required: ["sku", "stock"], optional: ["expected"])
        }
        let overwrites = try table.flag("overwritesStock") ?? false
        guard overwrites || statement.names.contains("expected") else {
            throw table.error(
                "setStock",
                "could undo a sale: add 'AND stock = :expected', or else set overwritesStock = true"
            )
        }
        return statement
    }

    package func check() async throws { try await orderQueries.check(in: database) }

    package func orders(after cursor: String?) async throws -> OrderPage {
        let page = try await reader.orders(after: cursor)
        await database.finish()
        return page
    }

    package func orders(numbered numbers: [String]) async throws -> [ShopOrder] {
        try await reader.orders(numbered: numbers)
    }

    /// Databases agree on no syntax for a page of rows, and a product is small, so one page has them all.
    package func products(page: String?) async throws -> ProductPage {
        ProductPage(products: try await products.rows(in: database).compactMap(product), next: nil)
    }

    package func products(_ known: [ShopProduct]) async throws -> [ShopProduct] {
        try await products.rows(in: database, where: "sku", isIn: known.map(\.handle))
            .compactMap(product)
    }

    private func product(_ row: ShopQuery.Row) throws -> ShopProduct? {
        guard let sku = row["sku"], !sku.isEmpty else { return nil }
        let stock = row["stock"].map { ShopQuantity($0) }
        if case .some(nil) = stock {
            throw ShopFailure.failed("the stock of \(sku) is no number: correct the query products")
        }
        return ShopProduct(
            sku: sku,
            handle: row.raw("sku") ?? sku,
            stock: stock ?? nil,
            price: row["price"].flatMap { ShopAmount.minorUnits($0, currency: currency) }
        )
    }

    /// Each statement commits by itself, because a transaction over many products could deadlock with a checkout.
    package func write(_ writes: [ProductWrite]) async throws -> [ProductWrite.Result] {
        var results: [ProductWrite.Result] = []
        for change in writes {
            do {
                results.append(try await write(change))
            } catch let error as ODBCError {
                guard error.isAboutValues else {
                    throw ShopFailure.failed("writing a product failed: \(error)")
                }
                results.append(.refused(error.description))
            }
        }
        return results
    }

    private func write(_ change: ProductWrite) async throws -> ProductWrite.Result {
        func number(_ quantity: ShopQuantity) -> Parameter {
            Int64(quantity.text).map { .integer($0) } ?? .text(quantity.text)
        }
        let sku = Parameter.text(change.product.handle)
        if let stock = change.stock, let expected = change.product.stock {
            let values = ["sku": sku, "stock": number(stock), "expected": number(expected)]
            let count = try await setStock.run(in: database, values)
            guard count > 0 else { return .outdated }
            guard count == 1 else { return .refused("setStock changes \(count) rows for this SKU") }
        }
        if let price = change.price, let setPrice {
            let price = Parameter.text(ShopAmount.text(price, currency: currency))
            // A price that didn't change shows when the product is read again.
            _ = try await setPrice.run(in: database, ["sku": sku, "price": price])
        }
        return .written
    }

    package func report(_ report: OrderReport) async throws {
        let (statement, key, status) =
            report.end == .shipped
            ? (markShipped, "markShipped", "shipped")
            : (markCancelled, "markCancelled", "cancelled")
        guard let statement else {
            throw ShopFailure.refused(
                "the settings have no \(key): mark it as \(status) in the shop"
            )
        }
        // The statement may also move the shop's stock, so it must not run again after a lost answer.
        let order = try await orders(numbered: [report.number]).first
        guard order?.status == .open else { return }
        do {
            _ = try await statement.run(in: database, ["order_id": .text(report.number)])
        } catch let error as ODBCError {
            let cause = "\(key) failed: \(error)"
            throw error.isAboutValues ? ShopFailure.refused(cause) : .failed(cause)
        }
    }

    package func close() async { await database.finish() }
}
