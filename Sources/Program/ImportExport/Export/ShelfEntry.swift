import Foundation
package import Ledger

/// A row of a location's count list: an item with its title and shelf.
package struct ShelfEntry: Comparable, Sendable {
    var view: LevelView
    package var title = ""
    package var shelf = ""

    package init(_ view: LevelView) { self.view = view }

    /// A2 comes before A10, and what has no shelf comes last.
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
    /// What a property says; empty where there is none.
    package func value(of name: String) -> String { first { $0.name == name }?.value ?? "" }
}
