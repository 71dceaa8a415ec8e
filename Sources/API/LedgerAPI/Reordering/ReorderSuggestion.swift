public import Ledger

/// What one location should do about one item, with the numbers behind the advice.
///
/// All quantities are in the item's smallest step.
public struct ReorderSuggestion: Equatable, Sendable {
    /// Selects the stock levels that a list of suggestions includes.
    public enum Filter: String, CaseIterable, Sendable {
        /// The levels that need a transfer or a purchase.
        case needed
        /// The levels whose suggested minimum or maximum differs from the stored one.
        case changed
        case all
    }

    /// A minimum and a maximum.
    public struct Bounds: Equatable, Sendable {
        public var minimum: Quantity
        public var maximum: Quantity

        package init(minimum: Quantity, maximum: Quantity) {
            self.minimum = minimum
            self.maximum = maximum
        }
    }

    /// Units that another location can spare.
    public struct Transfer: Equatable, Sendable {
        public var from: LocationID
        public var quantity: Quantity

        package init(from: LocationID, quantity: Quantity) {
            self.from = from
            self.quantity = quantity
        }
    }

    /// The maximum number of suggestions in a page of gRPC, which keeps it below the usual limit of 4 MiB.
    package static let pageSizeMax = 2_000

    public var sku: SKU
    public var title: String
    public var measure: Measure
    public var location: LocationID
    /// The units on hand that are neither promised nor damaged, including allotted ones.
    public var sellable: Quantity = 0
    public var incoming: Quantity = 0
    /// The units that drafts and unshipped transfers will bring, less those that they will take away.
    public var drafted: Quantity = 0
    /// The part of ``incoming`` whose purchase orders are overdue, which doesn't count against a refill.
    public var overdue: Quantity = 0
    /// The part of ``incoming`` and ``drafted`` that is due over a week later than a new order, which doesn't count.
    public var distant: Quantity = 0
    public var stored: Bounds?
    /// The bounds that follow from sales, which apply where none are stored; nil if the level has too little history.
    public var suggested: Bounds?
    /// The units that were sold in ``daysInStock``, and not returned.
    public var sold: Quantity = 0
    /// The days with stock on which the suggested bounds rest.
    public var daysInStock: Int64 = 0
    /// The days over which the forecast spreads ``sold``, which exceed ``daysInStock`` if there were few sales.
    public var forecastDays: Int64 = 0
    public var leadDays: Int64 = 0
    public var transfers: [Transfer] = []
    /// The units to buy, in whole packs.
    public var purchase: Quantity = 0
    /// The supplier to buy from, or nil if none has the item.
    public var supplier: SupplierID?
    public var packSize: Quantity = 1
    /// Why, in English.
    public var reason = ""

    package init(sku: SKU, title: String, measure: Measure, location: LocationID) {
        self.sku = sku
        self.title = title
        self.measure = measure
        self.location = location
    }
}

/// One item at one location.
package struct LevelIdentifiers: Hashable, Sendable {
    /// The maximum number of levels in one request for their minimums.
    package static let perRequestMax = 1_000

    package var sku: SKU
    package var location: LocationID

    package init(_ sku: SKU, at location: LocationID) {
        self.sku = sku
        self.location = location
    }
}

/// The form of suggestions in a CSV file, which is the same from HTTP and from the command line.
extension ReorderSuggestion {
    package static let columns = [
        "sku", "title", "location", "unit", "sellable", "incoming", "drafted", "minimum", "maximum",
        "suggested_minimum", "suggested_maximum", "sold", "days_in_stock", "lead_days", "transfer",
        "transfer_from", "purchase", "supplier", "reason",
    ]

    /// Returns the cells under ``columns``; `guarded` keeps a spreadsheet from running a user's text as a formula.
    package func cells(guarding guarded: (String) -> String) -> [String] {
        let quantities: [Quantity?] = [
            sellable, incoming, drafted, stored?.minimum, stored?.maximum, suggested?.minimum,
            suggested?.maximum, sold,
        ]
        let names = [sku.text, title, location.text, measure.unit].map(guarded)
        let advice = [
            "\(daysInStock)", "\(leadDays)", measure.text(transfers.reduce(0) { $0 + $1.quantity }),
            guarded(transfers.map(\.from.text).joined(separator: " | ")), measure.text(purchase),
            guarded(supplier?.text ?? ""), guarded(reason),
        ]
        return names + quantities.map { $0.map(measure.text) ?? "" } + advice
    }
}
