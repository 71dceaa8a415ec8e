import Barcodes
import Ledger

/// Finds the item that a scanned code means.
extension AgentCore {
    /// Reads a code by the store's scale layouts, and looks up its item.
    ///
    /// A SKU and an item's own barcode come before a scale's label, so that they keep their meaning if a layout
    /// happens to fit them.
    package mutating func scanned(_ text: String) throws(Rows.Failure) -> ScannedItem {
        try flush()
        let barcode = Barcode(text, layouts: ScaleLayout.list(try shop()?.scaleLabels ?? ""))
        if let sku = SKU(text), let stock = try stock(sku) {
            return ScannedItem(barcode, of: stock, units: stock.item.units(of: ItemCode(text)))
        }
        if let (item, code) = try item(with: barcode) {
            return ScannedItem(barcode, of: try stock(of: item), units: item.units(of: code))
        }
        guard let label = barcode.scaleLabel,
            let item = try staged.item(withCode: ItemCode(scaleCode: "\(label.item)"))
        else { return ScannedItem(unknown: barcode) }
        return ScannedItem(barcode, label.value, of: try stock(of: item))
    }

    /// Returns the item that has the first of a barcode's candidates, and that candidate.
    mutating func item(with barcode: Barcode) throws(Rows.Failure) -> (Item, ItemCode)? {
        // No barcode has a space, unlike the keys of scale codes and products.
        for code in barcode.candidates.filter({ !$0.contains(" ") }).map({ ItemCode($0) }) {
            if let item = try staged.item(withCode: code) { return (item, code) }
        }
        return nil
    }
}
