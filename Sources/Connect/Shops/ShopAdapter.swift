package import ConnectSupport
package import ShopCore

/// Translates between one kind of shop and the core, which makes every decision.
///
/// Calls come one at a time. An adapter doesn't retry or sleep, and ends each call within two minutes. It throws a
/// ``ShopFailure``; any other error counts as `failed`.
package protocol ShopAdapter: Sendable {
    /// The value of `kind` in a `[[shop]]` section that selects this adapter.
    static var kind: String { get }
    /// The default time between two reads of the orders.
    static var pollInterval: Duration { get }

    /// Reads the adapter's own keys from the `[[shop]]` section, and contacts nothing.
    init(_ table: SettingsTable, shop: ShopBasics) throws(SettingsError)

    /// Verifies, without changing anything, what reading orders and products doesn't show, such as the shop's currency.
    func check() async throws

    /// Returns the orders that were placed or changed after `cursor`.
    ///
    /// Without a cursor, the pages hold all open orders, and the last page's cursor stands for the moment before the
    /// first page. Every later cursor remembers that moment, for ``ShopOrder/predatesFirstRead``. Reads must overlap,
    /// so that a change that becomes visible late isn't missed; repeated orders do no harm.
    func orders(after cursor: String?) async throws -> OrderPage

    /// Returns up to 100 orders. One that is left out counts as deleted, so never leave one out for another reason.
    func orders(numbered numbers: [String]) async throws -> [ShopOrder]

    /// Returns a page of all products that have a SKU; nil asks for the first.
    func products(page: String?) async throws -> ProductPage

    /// Returns up to 100 products as they are now, past any cache, and leaves out those that are gone.
    func products(_ known: [ShopProduct]) async throws -> [ShopProduct]

    /// Changes up to 100 products, and returns a result for each, in the same order.
    ///
    /// A sale since the product was read must not be undone: compare and set, or else apply the difference, if the shop can.
    func write(_ writes: [ProductWrite]) async throws -> [ProductWrite.Result]

    /// Marks an open order as shipped or cancelled. A repeat must do no harm.
    func report(_ report: OrderReport) async throws

    /// Releases the adapter's connections.
    func close() async
}

/// The settings of every shop that an adapter needs too.
package struct ShopBasics: Sendable {
    package var name: String
    /// The currency of the shop's prices.
    package var currency: String
    /// Whether the ledger's prices are written to the shop.
    package var pushesPrices: Bool

    package init(name: String, currency: String, pushesPrices: Bool) {
        (self.name, self.currency, self.pushesPrices) = (name, currency, pushesPrices)
    }
}
