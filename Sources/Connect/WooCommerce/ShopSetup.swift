import ProcessSupport
import ShopCore
import Shops

/// Compares the shop's own settings with the connector's.
struct ShopSetup {
    private struct Setting: Decodable { var value: String }

    private struct StatusCount: Decodable {
        var slug: String
        var total: Int
    }

    let shop: RESTClient
    let basics: ShopBasics

    /// Returns why a price of the ledger would mean something else in the shop, or nil if it means the same.
    func priceProblem() async throws -> String? {
        let currency = try await setting("general/woocommerce_currency")
        guard currency == basics.currency else {
            return
                "the shop's currency is \(Printable.shortened(currency)), not \(basics.currency): fix currency"
        }
        guard basics.pushesPrices, try await setting("general/woocommerce_calc_taxes") == "yes",
            try await setting("tax/woocommerce_prices_include_tax") != "yes"
        else { return nil }
        return "the shop would add tax to the ledger's prices, which include it: "
            + "enter prices with tax in WooCommerce's tax settings, or set prices = false"
    }

    /// Fails unless the shop keeps stock numbers, and the key may change them.
    func checkStock() async throws {
        guard try await setting("products/woocommerce_manage_stock") == "yes" else {
            throw ShopFailure.failed(
                "the shop keeps no stock numbers: enable stock management in WooCommerce's product settings"
            )
        }
        let _: [Int] = try await shop.post("products/batch", ["update": [Int]()])
    }

    /// Fails if an order has a status whose meaning is unknown, or the settings name one that the shop lacks.
    func checkStatuses(_ statuses: [String: ShopOrder.Status]) async throws {
        let counts: [StatusCount] = try await shop.get("reports/orders/totals").value
        let added = counts.filter { BuiltInStatus(rawValue: $0.slug) == nil }
        if let unknown = added.first(where: { $0.total > 0 && statuses[$0.slug] == nil }) {
            throw ShopFailure.failed(
                "orders have the status \(Printable.shortened(unknown.slug)): "
                    + "say in [shop.statuses] whether that is open, shipped or cancelled"
            )
        }
        if let absent = Set(statuses.keys).subtracting(added.map(\.slug)).min() {
            throw ShopFailure.failed(
                "the shop has no status \(Printable.shortened(absent)): fix [shop.statuses]"
            )
        }
    }

    private func setting(_ name: String) async throws -> String {
        let setting: Setting = try await shop.get("settings/\(name)", ["_fields": "value"]).value
        return setting.value
    }
}
