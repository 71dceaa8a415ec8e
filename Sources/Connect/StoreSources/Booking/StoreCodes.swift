import Barcodes
import Ledger

/// The store's own codes for items that the catalogue has under another SKU: one with the same barcode, or the
/// code that the store had before.
struct StoreCodes: Sendable {
    /// By code: the item's first SKU.
    private(set) var items: [SKU: SKU] = [:]
    /// By first SKU: the store's code.
    private(set) var codes: [SKU: SKU] = [:]

    mutating func add(_ code: SKU, for item: SKU, isFormer: Bool = false) {
        items[code] = item
        if !isFormer { codes[item] = code }
    }

    /// Returns the SKU under which the ledger knows a product of the store.
    func item(_ code: SKU) -> SKU { items[code] ?? code }
}

/// Tells which of a source's codes mean the same item.
struct ItemNames: Sendable {
    var renames = Renames()
    var codes = StoreCodes()

    /// Returns the first SKU of the item that a code means.
    func first(_ code: SKU) -> SKU { renames.first(codes.item(code)) }
}

/// The finding that the store has given a product another code.
struct CodeChange: Hashable, Sendable {
    let old: SKU
    let new: SKU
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
