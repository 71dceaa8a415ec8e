import Foundation
package import Ledger

/// A row of a location's count list: an item with its title and shelf.
package struct ShelfEntry: Comparable, Sendable {
    var view: LevelView
    var measure: Measure
    package var title = ""
    package var shelf = ""

    package init(_ view: LevelView, _ measure: Measure) {
        self.view = view
        self.measure = measure
    }

    /// Sorts by shelf in natural order (A2 before A10), then by title.
    ///
    /// Entries without a shelf come last.
    package static func < (left: Self, right: Self) -> Bool {
        guard left.shelf.isEmpty == right.shelf.isEmpty else { return right.shelf.isEmpty }
        for (first, second) in [(left.shelf, right.shelf), (left.title, right.title)] {
            switch first.localizedStandardCompare(second) {
            case .orderedAscending: return true
            case .orderedDescending: return false
            case .orderedSame: continue
            }
        }
        return left.view.sku < right.view.sku
    }
}

extension [Attribute] {
    /// Returns the value of the named attribute, or an empty string if there is none.
    package func value(of name: String) -> String { first { $0.name == name }?.value ?? "" }
}
