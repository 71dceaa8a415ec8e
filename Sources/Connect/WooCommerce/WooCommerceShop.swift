import AsyncHTTPClient
package import ConnectSupport
import NIOCore
import ProcessSupport
package import ShopCore
package import Shops
import Synchronization

/// The adapter for WooCommerce 3.5 and later, and for its fork Classic Commerce.
package final class WooCommerceShop: ShopAdapter {
    package static let kind = "woocommerce"
    /// Each poll makes the shop start WordPress twice.
    package static let pollInterval = Duration.seconds(5)

    private let settings: WooCommerceSettings
    private let basics: ShopBasics
    private let orderReader: OrderReader
    /// The connections, which are opened on first use, because settings are also read by commands that never close them.
    private let connections = Mutex<HTTPClient?>(nil)

    package init(_ table: SettingsTable, shop: ShopBasics) throws(SettingsError) {
        let settings = try WooCommerceSettings(table)
        self.settings = settings
        basics = shop
        orderReader = OrderReader(statuses: settings.statuses)
    }

    package func check() async throws {
        try await call { shop in
            let setup = ShopSetup(shop: shop, basics: basics)
            if let problem = try await setup.priceProblem() { throw ShopFailure.failed(problem) }
            try await setup.checkStock()
            try await setup.checkStatuses(settings.statuses)
        }
    }

    package func orders(after cursor: String?) async throws -> OrderPage {
        try await call { try await orderReader.page(after: cursor, from: $0) }
    }

    package func orders(numbered numbers: [String]) async throws -> [ShopOrder] {
        try await call { try await orderReader.orders(numbers.map(Self.id), from: $0) }
    }

    package func products(page: String?) async throws -> ProductPage {
        try await call {
            try await ProductReader(shop: $0, currency: basics.currency).page(at: page)
        }
    }

    package func products(_ known: [ShopProduct]) async throws -> [ShopProduct] {
        try await call {
            try await ProductReader(shop: $0, currency: basics.currency)
                .products(withSKUs: known.map(\.sku))
        }
    }

    package func write(_ writes: [ProductWrite]) async throws -> [ProductWrite.Result] {
        try await call { shop in
            let setup = ShopSetup(shop: shop, basics: basics)
            let problem = writes.contains { $0.price != nil } ? try await setup.priceProblem() : nil
            return try await ProductWriter(
                shop: shop,
                currency: basics.currency,
                priceProblem: problem
            ).write(writes)
        }
    }

    package func report(_ report: OrderReport) async throws {
        try await call { shop in
            // Setting a status would revive an order that was cancelled meanwhile, and send the customer another e-mail.
            guard let row = try await OrderReader.order(Self.id(report.number), from: shop) else {
                return
            }
            guard let order = try? row.result.get(),
                let state = order.state(with: settings.statuses)
            else { throw ShopFailure.refused("its status can't be read: set it in the shop") }
            guard state == .open else { return }
            // Cash on delivery is `processing`, and is paid by being completed.
            if report.end == .shipped, order.paid == nil,
                [.pending, .onHold].contains(order.builtInStatus)
            {
                throw ShopFailure.refused(
                    "it awaits payment, and completing it would mark it as paid: confirm the payment in the shop"
                )
            }
            let status: BuiltInStatus = report.end == .shipped ? .completed : .cancelled
            do {
                let _: Checked<Order> = try await shop.post(
                    "orders/\(row.id)",
                    ["status": status.rawValue]
                )
            } catch let error as APIError {
                throw ShopFailure.refused("\(error)")
            }
        }
    }

    package func close() async {
        try? await connections.withLock { $0.take() }?.shutdown()
    }

    /// Runs the requests of one call, within the time that a call may take.
    private func call<Value>(_ body: (RESTClient) async throws -> Value) async throws -> Value {
        let client = connections.withLock { client in
            let open = client ?? RESTClient.connections()
            client = open
            return open
        }
        do {
            return try await body(RESTClient(settings, client: client, timeout: .seconds(110)))
        } catch let error as APIError {
            throw ShopFailure.failed("the shop refuses a request: \(error)")
        }
    }

    private static func id(_ number: String) throws -> Int {
        guard let id = Int(number) else {
            throw ShopFailure.failed("\(Printable.shortened(number)) is not the id of an order")
        }
        return id
    }
}
