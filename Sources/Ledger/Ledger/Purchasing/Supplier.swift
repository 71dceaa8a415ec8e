/// Identifies a supplier; the client chooses it.
public struct SupplierID: ClientIdentifier {
    public let text: String
    public init(unchecked text: String) { self.text = text }
}

/// A company from which goods are bought.
public struct Supplier: Equatable, Sendable {
    public var id: SupplierID
    public var name: String
    /// The tax number without punctuation, such as a CNPJ, or an empty string; no two suppliers share one.
    public var taxID = ""
    /// Free text that says where orders are sent.
    public var contact = ""
    /// The ISO 4217 code of the currency of the supplier's costs.
    public var currency: String
    /// The usual number of days from placing an order to its delivery.
    public var leadDays: UInt32 = 0
    /// The percentage by which a delivery may exceed the ordered quantity.
    public var tolerance: UInt32 = 0
    /// The version, which starts at 1 and increases with each change of the supplier or of its items.
    public var version: UInt64 = 0

    public init(id: SupplierID, name: String, currency: String) {
        self.id = id
        self.name = name
        self.currency = currency
    }
}

/// One way in which a supplier sells an item.
///
/// A supplier may have several codes for an item, such as one for the piece and one for the case. The first of them
/// prices new orders.
public struct SupplierItem: Equatable, Sendable {
    public var sku: SKU
    /// The supplier's own code, or an empty string.
    public var code: String
    /// The quantity in one pack, in the item's smallest step.
    ///
    /// In a command, 0 keeps the listed pack, which is one whole unit for an item that isn't listed yet.
    public var packSize: Quantity
    /// The supplier's name for the pack, such as `CX`, or an empty string.
    public var packUnit: String
    /// The cost of one pack in minor units of the supplier's currency, or nil if it is unknown.
    public var packCost: Int64?
    /// The ten-thousandths of a minor unit, from −5,000 to 5,000, by which the cost differs from the rounded `packCost`.
    public var packCostFraction: Int64 = 0
    /// A text by which an importer recognizes the invoice line that taught this entry, or an empty string.
    public var fingerprint = ""

    public init(
        sku: SKU,
        code: String = "",
        packSize: Quantity = 1,
        packUnit: String = "",
        packCost: Int64? = nil
    ) {
        self.sku = sku
        self.code = code
        self.packSize = packSize
        self.packUnit = packUnit
        self.packCost = packCost
    }

    /// The number of steps of ``packCostFraction`` in one minor unit.
    public static let fractionsPerMinorUnit: Int64 = 10_000

    /// The cost of one pack in ten-thousandths of a minor unit, or nil if it is unknown, as a cost of 0 is.
    public var exactPackCost: Int128? {
        let exact =
            Int128(packCost ?? 0) * Int128(Self.fractionsPerMinorUnit) + Int128(packCostFraction)
        return packCost != nil && exact > 0 ? exact : nil
    }

    /// Divides a cost in ten-thousandths of a minor unit into the rounded cost, at most the largest price, and the rest.
    public static func split(exactCost: Int128) -> (packCost: Int64, fraction: Int64) {
        let steps = Int128(fractionsPerMinorUnit)
        let exact = min(exactCost, Int128(LedgerLimits.priceMax) * steps)
        let rounded = exact.share(1, of: steps, rounding: .nearest)
        return (Int64(clamping: rounded), Int64(clamping: exact - rounded * steps))
    }

    /// Returns the cost of a quantity, or nil if the cost of a pack is unknown.
    public func cost(of quantity: Quantity) -> Int64? {
        let steps = Int128(packSize) * Int128(Self.fractionsPerMinorUnit)
        let cost = exactPackCost?.share(Int128(quantity), of: steps, rounding: .nearest)
        return cost.map { min(Int64(clamping: $0), LedgerLimits.priceMax) }
    }

    /// Returns the cost of a quantity as release 0.3.0 computes it, for which a cost of 0 is known.
    func wholeCost(of quantity: Quantity) -> Int64? { packCost?.cost(of: quantity, per: packSize) }

    /// Gives the pack the cost that its quantity has in `other`; older feature versions round it to minor units.
    package mutating func price(like other: SupplierItem?, exactly: Bool = true) {
        guard exactly, let other, let exact = other.exactPackCost else {
            (packCost, packCostFraction) = (exactly ? nil : other?.wholeCost(of: packSize), 0)
            return
        }
        let scaled = exact.share(Int128(packSize), of: Int128(other.packSize), rounding: .nearest)
        let (rounded, fraction) = Self.split(exactCost: scaled)
        (packCost, packCostFraction) = (rounded, fraction)
    }
}

/// The limits of suppliers, purchase orders and invoices.
extension LedgerLimits {
    /// The maximum length of a supplier's code for an item, in UTF-8 bytes.
    public static let supplierCodeBytesMax = 240
    /// The maximum length of a supplier's name for a pack, in UTF-8 bytes.
    public static let packUnitBytesMax = 24
    /// The maximum number of codes that one supplier has for one item.
    public static let supplierCodesMax = 8
    /// The maximum length of the fingerprint of an invoice line, in UTF-8 bytes.
    public static let fingerprintBytesMax = 64
    public static let leadDaysMax: UInt32 = 730
    /// The maximum number of invoices of one purchase order.
    public static let invoicesPerOrderMax = 100
}

extension Int64 {
    /// Returns the cost of `part` units if `whole` units cost this amount, rounded half up and limited to the largest
    /// price.
    func cost(of part: Quantity, per whole: Quantity) -> Int64 {
        share(part, of: whole, rounding: .nearest, limit: LedgerLimits.priceMax)
    }
}

extension Supplier {
    /// The lead time that is assumed where nobody has stated one.
    package static let leadDaysIfUnknown: UInt32 = 7
}
