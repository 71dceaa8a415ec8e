package import Ledger
package import NFe

/// One line of an invoice with its item and its quantity, as far as they are known.
package struct LineMatch: Equatable, Sendable {
    /// How the item was found, by the names that JSON shows.
    package enum Basis: String, CaseIterable, Sendable {
        case gtin = "GTIN"
        case code = "CODE"
        case answer = "ANSWER"
    }

    struct Pack: Equatable {
        var size: Quantity
        /// The name that the supplier's invoices give this pack.
        var unit: String
    }

    package let line: NFe.Line
    package var item: Item?
    package var basis: Basis?
    package var isSkipped = false
    /// The line's quantity in the item's smallest step, or nil if the user must say what one invoiced unit holds.
    package private(set) var quantity: Quantity?
    /// The pack that the ledger should remember for the supplier's code.
    private(set) var pack: Pack?

    init(_ line: NFe.Line) { self.line = line }

    /// Whether the line needs an answer before the invoice can be booked.
    package var isOpen: Bool { !isSkipped && quantity == nil }

    /// The suppliers' names for a single piece.
    private static let pieces: Set = [
        "UN", "UN1", "UND", "UNI", "UNID", "PC", "PÇ", "PCA", "PECA", "PEÇA",
    ]

    /// Converts the invoiced count to the item's quantity, and leaves it unknown rather than guess.
    ///
    /// `listed` has the supplier's entries for the item, and `answered` is a pack size that the user gave.
    mutating func count(listed: [SupplierItem], answered: Quantity?) {
        guard let item else { return }
        let (sold, one) = (line.sold, item.measure.one)
        let entry = listed.first { $0.code == line.code } ?? listed.first { $0.code.isEmpty }
        if answered == nil, sold.amount > 0, let taxed = taxedQuantity(of: item) {
            let size = taxed.share(NFe.Count.one, of: sold.amount, rounding: .nearest)
            (quantity, pack) = (
                taxed, Pack(size: max(1, size), unit: sold.unit)
            )
        } else if let size = answered ?? sizeOfUnit(of: item, entry) {
            (quantity, pack) = (
                Self.quantity(of: sold, each: size, item), Pack(size: size, unit: sold.unit)
            )
            // An invoice in single units doesn't change the pack in which the item is ordered.
            if let entry, size == one, entry.packUnit != sold.unit, Self.isUnit(sold.unit, of: item)
            {
                pack = Pack(size: entry.packSize, unit: entry.packUnit)
            }
        }
    }

    /// Returns the quantity that the unit of taxation gives, if that says more than the unit of sale.
    ///
    /// It is the only source for cases whose weight varies.
    private func taxedQuantity(of item: Item) -> Quantity? {
        let (sold, taxed) = (line.sold, line.taxed)
        guard Self.isUnit(taxed.unit, of: item) else { return nil }
        if let code = taxed.gtin.map({ ItemCode($0) }), taxed.gtin != sold.gtin {
            // Another product's barcode means that the item is the pack, as a six-pack is of cans.
            guard item.has(code), item.units(of: code) == 1 else { return nil }
        } else if Self.isUnit(sold.unit, of: item) {
            return nil
        }
        // Many suppliers copy the count of cases into the field for the unit of taxation.
        guard taxed.amount != sold.amount else { return nil }
        return Self.quantity(of: taxed, each: item.measure.one, item)
    }

    /// Returns the quantity in one invoiced unit, or nil if neither the catalogue nor an earlier answer gives it.
    private func sizeOfUnit(of item: Item, _ entry: SupplierItem?) -> Quantity? {
        let (sold, one) = (line.sold, item.measure.one)
        if let entry, entry.packUnit == sold.unit { return entry.packSize }
        if let units = sold.gtin.map({ item.units(of: ItemCode($0)) }), units > 1 {
            return item.measure.steps(wholeUnits: units)
        }
        if Self.isUnit(sold.unit, of: item) { return one }
        // A pack that was entered by hand has no unit, and is taken for the supplier's case.
        guard let entry, entry.packUnit.isEmpty, entry.packSize > one else { return nil }
        return entry.packSize
    }

    private static func isUnit(_ name: String, of item: Item) -> Bool {
        item.measure.isMeasured ? Measure.unit(named: name) == item.unit : pieces.contains(name)
    }

    /// Returns a count times a size, or nil unless that is a whole number of steps above zero.
    ///
    /// A count has four decimals, so a third of a dozen is 0.3333; an error that this rounding explains is accepted.
    /// A weight may have more decimals than its item, and is rounded.
    private static func quantity(
        of count: NFe.Count,
        each size: Quantity,
        _ item: Item
    ) -> Quantity? {
        let exact = Int128(count.amount) * Int128(size)
        let steps = exact.share(1, of: Int128(NFe.Count.one), rounding: .nearest)
        let isWhole = abs(steps * Int128(NFe.Count.one) - exact) < size
        guard isWhole || item.decimals > 0, steps > 0 else { return nil }
        return Quantity(exactly: steps)
    }
}
