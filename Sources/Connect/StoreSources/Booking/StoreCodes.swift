import Barcodes
import Ledger

/// The store's own codes for items that the catalogue has under another SKU, with the same barcode.
struct StoreCodes: Sendable {
    /// By code: the item's first SKU.
    private(set) var items: [SKU: SKU] = [:]
    /// By first SKU: the store's code.
    private(set) var codes: [SKU: SKU] = [:]

    mutating func add(_ code: SKU, for item: SKU) { (items[code], codes[item]) = (item, code) }

    /// Returns the SKU under which the ledger knows a product of the store.
    func item(_ code: SKU) -> SKU { items[code] ?? code }

    /// Returns the SKU under which the store knows an item, given its first SKU.
    func code(_ item: SKU) -> SKU { codes[item] ?? item }
}

extension Product {
    /// The barcode, if it means the same product in every store.
    ///
    /// That is a GTIN with a correct check digit, outside the ranges that GS1 leaves to each shop.
    var globalBarcode: String? {
        guard let barcode, let gtin = Barcode(barcode).gtin, gtin == ItemCode(barcode).text else {
            return nil
        }
        let restricted = ["02", "002", "004", "0000000", "0000002"]
        return restricted.contains(where: gtin.hasPrefix) ? nil : barcode
    }
}
