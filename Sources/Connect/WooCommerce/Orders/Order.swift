/// The order statuses of WooCommerce and WordPress themselves.
enum BuiltInStatus: String {
    case pending, processing, completed, cancelled, refunded, failed, trash, draft
    case onHold = "on-hold"
    case checkoutDraft = "checkout-draft"
    case autoDraft = "auto-draft"

    static let open: [Self] = [.pending, .onHold, .processing]

    /// Whether the order is only a cart, or a form that staff haven't saved.
    var isDraft: Bool { [.draft, .checkoutDraft, .autoDraft].contains(self) }
}

/// An order as the API returns it.
struct Order: Row {
    struct Address: Decodable {
        var firstName, lastName, company, street, extra, postcode, city, state, country: String?
        var email, phone: String?

        enum CodingKeys: String, CodingKey {
            case firstName = "first_name"
            case lastName = "last_name"
            case street = "address_1"
            case extra = "address_2"
            case company, postcode, city, state, country, email, phone
        }
    }

    struct ShippingLine: Decodable {
        var method: String?

        enum CodingKeys: String, CodingKey { case method = "method_id" }
    }

    struct RefundTotal: Decodable {
        var id: Int
        /// The amount, which is negative.
        var total: Number
    }

    static let fields = CodingKeys.allCases.map(\.rawValue).joined(separator: ",")

    var id: Int
    var status: String
    var currency: String
    var created: Timestamp
    var modified: Timestamp
    var paid: Timestamp?
    var completed: Timestamp?
    /// The amount that the customer pays, with tax and before refunds.
    var total: Number
    var shippingTotal: Number
    var shippingTax: Number
    var lines: [LineItem]
    var shippingLines: [ShippingLine]
    var refunds: [RefundTotal]
    var billing: Address?
    var shipping: Address?

    var builtInStatus: BuiltInStatus? { BuiltInStatus(rawValue: status) }

    enum CodingKeys: String, CodingKey, CaseIterable {
        case id, status, currency, total, refunds, billing, shipping
        case created = "date_created_gmt"
        case modified = "date_modified_gmt"
        case paid = "date_paid_gmt"
        case completed = "date_completed_gmt"
        case shippingTotal = "shipping_total"
        case shippingTax = "shipping_tax"
        case lines = "line_items"
        case shippingLines = "shipping_lines"
    }
}

/// A line of an order, or of a refund, where its numbers are negative.
struct LineItem: Decodable {
    /// One entry of `meta_data`, in which plugins store values of any form.
    struct Note: Decodable {
        var key: String?
        var value: Number?

        enum CodingKeys: CodingKey { case key, value }

        init(from decoder: any Decoder) throws {
            let container = try decoder.container(keyedBy: CodingKeys.self)
            key = try? container.decode(String.self, forKey: .key)
            value = try? container.decode(Number.self, forKey: .value)
        }
    }

    var id: Int
    var productID: Int
    /// The variation, or 0.
    var variationID: Int
    /// The SKU that the product has now, or nil if the product was deleted.
    var sku: String?
    var quantity: Number
    /// The amount after coupons, without tax.
    var total: Number
    var tax: Number
    var notes: [Note]

    /// The id of the product or variation that was sold.
    var soldID: Int { variationID == 0 ? productID : variationID }
    /// Whether WooCommerce has lowered a stock number for this line, and not raised it again.
    var hasReducedStock: Bool { note("_reduced_stock") != nil }

    func note(_ key: String) -> Number? { notes.first { $0.key == key }?.value }

    enum CodingKeys: String, CodingKey {
        case id, sku, quantity, total
        case productID = "product_id"
        case variationID = "variation_id"
        case tax = "total_tax"
        case notes = "meta_data"
    }
}

/// A refund with its lines, which its order doesn't include.
struct Refund: Row {
    static let fields = CodingKeys.allCases.map(\.rawValue).joined(separator: ",")

    var id: Int
    var created: Timestamp
    var lines: [LineItem]

    enum CodingKeys: String, CodingKey, CaseIterable {
        case id
        case created = "date_created_gmt"
        case lines = "line_items"
    }
}
