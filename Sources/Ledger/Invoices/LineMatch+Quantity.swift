import Ledger
import NFe

/// Converts a line's invoiced count to its item's quantity.
extension LineMatch {
    /// The suppliers' names for a single piece.
    private static let pieces: Set = [
        "UN", "UN1", "UND", "UNI", "UNID", "PC", "PÇ", "PCA", "PECA", "PEÇA",
    ]
    /// The percentage by which the weight of a case may vary.
    private static let weightTolerance: Int128 = 25

    /// Finds the quantity on which all evidence agrees, or adds a question.
    ///
    /// `entry` is the supplier's entry for the item, and `answered` is a pack size that the user gave. `isTaxedAsOther`
    /// says that the barcode of the unit of taxation is another item's, as a can's is beside its six-pack.
    mutating func count(
        _ item: Item,
        entry: SupplierItem?,
        answered: Quantity?,
        isTaxedAsOther: Bool
    ) {
        let earlier = Fingerprint(of: entry)
        let isSameProduct = earlier?.product ?? fingerprint.product == fingerprint.product
        let stated = soldEvidence(item) + (isTaxedAsOther ? [] : taxedEvidence(item))
        fingerprint.count = Fingerprint.hash(
            [line.sold.unit] + stated.map { "\($0.source.rawValue) \($0.packSize ?? 0)" }
        )
        var known = entry.flatMap { packEvidence($0, item) }
        known?.isWeak = !isSameProduct
        let all = stated + (known.map { [$0] } ?? [])
        let agreed = Self.agreed(all, isSoldByCase: !Self.isUnit(line.sold.unit, of: item))
        var decision = agreed
        if let answered {
            // The evidence's quantity is exact, where its pack size may be rounded.
            decision = all.first { $0.packSize == answered } ?? each(answered, item, .remembered)
        } else if agreed == nil, isSameProduct, earlier?.count == fingerprint.count {
            decision = known
        }
        guard let size = decision?.packSize, let found = decision?.quantity else {
            let differ = answered == nil && Set(all.map(\.quantity)).count > 1
            questions.append(differ ? .quantitiesDiffer : .noPack)
            evidence = all
            return
        }
        (quantity, pack) = (found, Pack(size: size, unit: line.sold.unit))
        // An invoice in single units doesn't change the pack in which the item is ordered.
        guard let entry, entry.packUnit != line.sold.unit, size == item.measure.one,
            Self.isUnit(line.sold.unit, of: item), agreed?.packSize == size,
            isSameProduct || basis == .gtin
        else { return }
        pack = Pack(size: entry.packSize, unit: entry.packUnit)
        guard let earlier else { return }
        if isSameProduct { fingerprint.count = earlier.count } else { fingerprint = earlier }
    }

    /// Returns the evidence that decides, if some is strong enough and none contradicts it.
    private static func agreed(_ all: [Evidence], isSoldByCase: Bool) -> Evidence? {
        let strong = all.filter { !$0.isWeak }
        guard let best = strong.first(where: { $0.source == .taxedQuantity }) ?? strong.first,
            let quantity = best.quantity.map({ Int128($0) })
        else { return nil }
        // Only the taxed weight is exact for cases whose weight varies.
        let varies = isSoldByCase && best.item.measure.isMeasured && best.source == .taxedQuantity
        let agrees = all.allSatisfy {
            guard let other = $0.quantity.map({ Int128($0) }) else { return false }
            return abs(other - quantity) * 100 <= (varies ? other * weightTolerance : 0)
        }
        return agrees ? best : nil
    }

    private func soldEvidence(_ item: Item) -> [Evidence] {
        let caseSize = Self.sizeOfCase(line.sold.gtin, of: item)
        let unitSize = Self.isUnit(line.sold.unit, of: item) ? item.measure.one : nil
        return [
            caseSize.map { each($0, item, .soldBarcode) },
            unitSize.map { each($0, item, .soldQuantity) },
        ].compactMap { $0 }
    }

    /// Returns the quantity that the unit of taxation gives, unless that only repeats the unit of sale.
    private func taxedEvidence(_ item: Item) -> [Evidence] {
        let (sold, taxed) = (line.sold, line.taxed)
        let barcode = taxed.gtin.map { ItemCode($0) }
        let hasOwnBarcode =
            barcode.map(item.has) == true && barcode != sold.gtin.map { ItemCode($0) }
        guard sold.amount > 0,
            taxed.amount != sold.amount || taxed.unit != sold.unit || hasOwnBarcode
        else { return [] }
        var size = hasOwnBarcode ? Self.sizeOfCase(taxed.gtin, of: item) : nil
        let isPiece =
            hasOwnBarcode && !item.measure.isMeasured && Measure.unit(named: taxed.unit) == nil
        if size == nil, isPiece || Self.isUnit(taxed.unit, of: item) { size = item.measure.one }
        guard let size, let total = Self.quantity(of: taxed, each: size, item) else { return [] }
        // Without its own barcode, a taxed piece may be one cup of a pack that the shop sells whole. And many suppliers
        // copy the count of cases into the taxed quantity.
        let isStrong = taxed.amount != sold.amount && (hasOwnBarcode || item.measure.isMeasured)
        let pack = total.share(NFe.Count.one, of: sold.amount, rounding: .nearest)
        return [
            Evidence(
                source: .taxedQuantity,
                item: item,
                packSize: max(1, pack),
                quantity: total,
                isWeak: !isStrong
            )
        ]
    }

    private func packEvidence(_ entry: SupplierItem, _ item: Item) -> Evidence? {
        if entry.packUnit == line.sold.unit { return each(entry.packSize, item, .remembered) }
        // A pack that was entered by hand has no unit, and is taken for the supplier's case.
        guard entry.packUnit.isEmpty, entry.packSize > item.measure.one,
            !Self.isUnit(line.sold.unit, of: item)
        else { return nil }
        return each(entry.packSize, item, .listedPack)
    }

    /// Returns the evidence that one unit of sale holds `size`.
    private func each(_ size: Quantity, _ item: Item, _ source: Evidence.Source) -> Evidence {
        let quantity = Self.quantity(of: line.sold, each: size, item)
        return Evidence(source: source, item: item, packSize: size, quantity: quantity)
    }

    private static func sizeOfCase(_ gtin: String?, of item: Item) -> Quantity? {
        guard let units = gtin.map({ item.units(of: ItemCode($0)) }), units > 1 else { return nil }
        return item.measure.steps(wholeUnits: units)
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
