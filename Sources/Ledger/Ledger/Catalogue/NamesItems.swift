/// A value that names items by SKU, and so must be translated once an item is renamed; see ``Renames``.
package protocol NamesItems {
    mutating func replaceSKUs(_ name: (SKU) -> SKU)
}

extension NamesItems {
    /// Returns the value as the ledger stores it.
    package func withFirstSKUs(_ renames: Renames) -> Self {
        renames.isEmpty ? self : replacingSKUs(renames.first)
    }

    /// Returns the value as people see it.
    package func withPresentSKUs(_ renames: Renames) -> Self {
        renames.isEmpty ? self : replacingSKUs(renames.present)
    }

    package func replacingSKUs(_ name: (SKU) -> SKU) -> Self {
        var copy = self
        copy.replaceSKUs(name)
        return copy
    }
}

extension Renames {
    /// Translates the result of any read to present SKUs, if its type names items.
    package func presenting<Value>(_ value: Value) -> Value {
        guard !isEmpty, let named = value as? any NamesItems else { return value }
        return named.replacingSKUs(present) as? Value ?? value
    }

    /// Translates the result of any read to first SKUs, if its type names items.
    package func storing<Value>(_ value: Value) -> Value {
        guard !isEmpty, let named = value as? any NamesItems else { return value }
        return named.replacingSKUs(first) as? Value ?? value
    }
}

/// A value that concerns one item, such as a line.
package protocol NamesOneItem: NamesItems {
    var sku: SKU { get set }
}

extension NamesOneItem {
    package mutating func replaceSKUs(_ name: (SKU) -> SKU) { sku = name(sku) }
}

/// A value whose only SKUs are in its lines.
package protocol NamesItemsInLines: NamesItems {
    associatedtype Lines: NamesItems
    var lines: Lines { get set }
}

extension NamesItemsInLines {
    package mutating func replaceSKUs(_ name: (SKU) -> SKU) { lines.replaceSKUs(name) }
}

extension SKU: NamesItems {
    package mutating func replaceSKUs(_ name: (SKU) -> SKU) { self = name(self) }
}

extension Array: NamesItems where Element: NamesItems {
    package mutating func replaceSKUs(_ name: (SKU) -> SKU) {
        for index in indices { self[index].replaceSKUs(name) }
    }
}

extension Optional: NamesItems where Wrapped: NamesItems {
    package mutating func replaceSKUs(_ name: (SKU) -> SKU) { self?.replaceSKUs(name) }
}
