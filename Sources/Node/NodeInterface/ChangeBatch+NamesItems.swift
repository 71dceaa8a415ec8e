package import Ledger
import LedgerQueries

extension ChangeBatch: NamesItems {
    /// Replaces only the rows that change, so that subscribers go on sharing the encodings of all others.
    package mutating func replaceSKUs(_ name: (SKU) -> SKU) {
        for (index, change) in changes.enumerated() {
            var isChanged = false
            let entry = change.entry.replacingSKUs { sku in
                let new = name(sku)
                isChanged = isChanged || new != sku
                return new
            }
            if isChanged { changes[index] = SharedChange(entry) }
        }
    }
}

extension Stamped: NamesItems where Value: NamesItems {
    package mutating func replaceSKUs(_ name: (SKU) -> SKU) { value.replaceSKUs(name) }
}
