package import Ledger

/// The reads of the ledger that matching an invoice needs, from a client or inside a node.
///
/// Each read includes the writes that were acknowledged before the source was made.
package protocol InvoiceSource: Sendable {
    func suppliers() async throws -> [Supplier]
    func items(of supplier: SupplierID) async throws -> [SupplierItem]
    func locations() async throws -> [Location]
    /// Returns the latest booking of this key, or all invoices.
    func invoices(key: InvoiceKey?) async throws -> [Invoice]
    func order(_ id: PurchaseOrderID) async throws -> PurchaseOrder?
    /// Returns the supplier's orders in any state, newest first.
    func orders(of supplier: SupplierID) async throws -> [PurchaseOrder]
    /// Returns what a location received without an order, newest first.
    func deliveries(at location: LocationID, in period: Range<LogTime>) async throws -> [Delivery]
    /// Returns those of the items that exist.
    func items(_ skus: [SKU]) async throws -> [Item]
    /// Returns the first item that a search finds, which may have the text in its title instead of as a barcode.
    func search(_ text: String) async throws -> Item?
}

/// The user's answers to what an invoice leaves open; each overrides what the invoice says.
package struct InvoiceChoices: Sendable {
    package enum Order: Equatable, Sendable {
        case new
        case existing(PurchaseOrderID)

        /// Parses `new` or an order's number.
        package init?(_ text: String) {
            if text == "new" {
                self = .new
            } else if let id = PurchaseOrderID(text.uppercased()) {
                self = .existing(id)
            } else {
                return nil
            }
        }
    }

    /// The answer for one line, and for the lines that repeat its product.
    package struct Answer: Equatable, Sendable {
        package var sku: SKU?
        package var pack: Pack?
        package var treatment: Treatment?
        package var isSkipped: Bool

        package init(
            sku: SKU? = nil,
            pack: Pack? = nil,
            treatment: Treatment? = nil,
            isSkipped: Bool = false
        ) {
            self.sku = sku
            self.pack = pack
            self.treatment = treatment
            self.isSkipped = isSkipped
        }
    }

    /// How a line's goods are booked, whatever its CFOP says.
    package enum Treatment: String, CaseIterable, Sendable {
        case purchase
        /// The goods cost nothing.
        case bonus
    }

    /// The quantity in one of the units that the invoice counts.
    package enum Pack: Equatable, Sendable {
        case steps(Quantity)
        /// Decimal text, which can only be parsed once the line's item is known.
        case typed(String)
    }

    package var supplier: SupplierID?
    package var location: LocationID?
    package var order: Order?
    /// The journal entries of the deliveries without an order that brought the invoice's goods.
    package var deliveries: [UInt64] = []
    /// The answers, by the number of their line.
    package var answers: [Int: Answer] = [:]
    /// Whether this is the order's last invoice.
    package var isFinal = false
    /// Whether to book an invoice again whose order was cancelled, even without an answer for a line.
    package var booksAgain = false

    package init() {}
}
