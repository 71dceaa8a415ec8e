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

    package let line: NFe.Line
    package var item: Item?
    package var basis: Basis?
    package var isSkipped = false
    /// The line's quantity in the item's smallest step, or nil if the user must say what one invoiced unit holds.
    package private(set) var quantity: Quantity?
    /// The pack size that the ledger should remember for the supplier's code.
    package private(set) var packSize: Quantity?

    init(_ line: NFe.Line) { self.line = line }

    /// Whether the line needs an answer before the invoice can be booked.
    package var isOpen: Bool { !isSkipped && quantity == nil }

    /// The suppliers' names for a single piece.
    private static let pieces: Set = ["UN", "UN1", "UND", "UNI", "UNID", "PC", "PÇ", "PCA", "PECA", "PEÇA"]

    /// Converts the invoiced count to the item's quantity, and leaves it unknown rather than guess.
    ///
    /// `listed` has the supplier's entries for the item, and `answered` is a pack size that the user gave.
    mutating func count(listed: [SupplierItem], answered: Quantity?) {
        guard let item else { return }
        let one = item.measure.one
        if let answered {
            (quantity, packSize) = (Self.quantity(of: line.sold, each: answered), answered)
        } else if let taxed = taxedQuantity(of: item), line.sold.amount > 0 {
            quantity = taxed
            let sold = Int128(line.sold.amount)
            packSize = max(1, Quantity(clamping: (Int128(taxed) * Int128(NFe.Count.one) + sold / 2) / sold))
        } else if let size = sizeOfUnit(of: item, listed.first { $0.code == line.code }) {
            quantity = Self.quantity(of: line.sold, each: size)
            // An invoice in single units doesn't change the pack in which the item is ordered.
            let ordered = listed.first { $0.code == line.code } ?? listed.first { $0.code.isEmpty }
            packSize = size == one && line.cost > 0 ? ordered?.packSize ?? one : size
        }
    }

    /// Returns the quantity that the unit of taxation gives, if that says more than the unit of sale.
    ///
    /// It is the only source for cases whose weight varies.
    private func taxedQuantity(of item: Item) -> Quantity? {
        let (sold, taxed) = (line.sold, line.taxed)
        guard Self.isUnit(taxed.unit, of: item) else { return nil }
        let code = taxed.gtin.map(ItemCode.init)
        guard code.map({ item.has($0) && item.units(of: $0) == 1 }) ?? (sold.gtin == nil) || taxed.gtin == sold.gtin
        else { return nil }
        // Many suppliers copy the count of cases into the field for pieces.
        guard taxed.amount != sold.amount || item.measure.isMeasured else { return nil }
        guard !Self.isUnit(sold.unit, of: item) || taxed.gtin != sold.gtin else { return nil }
        return Self.quantity(of: taxed, each: item.measure.one)
    }

    /// Returns the quantity in one invoiced unit, or nil if neither the catalogue nor an earlier answer gives it.
    private func sizeOfUnit(of item: Item, _ remembered: SupplierItem?) -> Quantity? {
        let one = item.measure.one
        if let units = line.sold.gtin.map({ item.units(of: ItemCode($0)) }), units > 1 {
            return item.measure.steps(wholeUnits: units)
        }
        guard Self.isUnit(line.sold.unit, of: item) else { return remembered?.packSize }
        guard let remembered, remembered.packSize != one, !item.measure.isMeasured else { return one }
        // "1 UN" of something that comes in packs may be a piece or a pack. The two prices differ by the pack size, so
        // the nearer one decides.
        guard let packCost = remembered.packCost, packCost > 0, line.cost > 0, line.sold.amount > 0
        else { return nil }
        let unitCost = Double(line.cost) * Double(NFe.Count.one) / Double(line.sold.amount)
        return unitCost * Double(remembered.packSize).squareRoot() > Double(packCost)
            ? remembered.packSize : one
    }

    private static func isUnit(_ name: String, of item: Item) -> Bool {
        item.measure.isMeasured ? Measure.unit(named: name) == item.unit : pieces.contains(name)
    }

    /// Returns a count times a size, or nil unless that is a whole number of steps above zero.
    ///
    /// A count has four decimals, so a third of a dozen is 0.3333; an error that this rounding explains is accepted.
    private static func quantity(of count: NFe.Count, each size: Quantity) -> Quantity? {
        let (exact, scale) = (Int128(count.amount) * Int128(size), Int128(NFe.Count.one))
        let steps = (exact + scale / 2) / scale
        guard abs(steps * scale - exact) < size, steps > 0 else { return nil }
        return Quantity(exactly: steps)
    }
}
