package import JSON
package import Ledger

/// A product with its variants, or an item that belongs to no product.
package struct ProductGroup {
    /// The items, of which there is at least one.
    private var variants: [Item]

    /// Groups a list in which the variants of each product follow each other.
    package static func all(of items: [Item]) -> [ProductGroup] {
        var groups: [ProductGroup] = []
        for item in items {
            if !item.product.isEmpty, groups.last?.variants[0].product == item.product {
                groups[groups.count - 1].variants.append(item)
            } else {
                groups.append(ProductGroup(variants: [item]))
            }
        }
        return groups
    }

    package var json: JSONValue {
        [
            "product": .text(product),
            "title": .string(title),
            "variants": .array(variants.map(\.json)),
        ]
    }

    fileprivate var name: String { product ?? variants[0].sku.text }
    fileprivate var count: Int { variants.count }

    private var product: String? { variants[0].product.isEmpty ? nil : variants[0].product }

    fileprivate var title: String {
        variants.first { !$0.productTitle.isEmpty }?.productTitle ?? variants[0].title
    }

    /// Each option with all of its values, such as `Size: S, M; Colour: Blue`.
    fileprivate var optionsText: String {
        let options = variants.flatMap(\.options)
        let values = Dictionary(grouping: options, by: \.name)
        return Self.distinct(options.map(\.name)).map { name in
            "\(name): "
                + Self.distinct(values[name, default: []].map(\.value)).joined(separator: ", ")
        }.joined(separator: "; ")
    }

    private static func distinct(_ texts: [String]) -> [String] {
        var seen = Set<String>()
        return texts.filter { seen.insert($0).inserted }
    }
}

extension Table {
    /// Returns a list of items, with columns for units and variants only if an item has them.
    package static func items(_ items: [Item]) -> Table {
        let optional: [(title: String, text: (Item) -> String)] = [
            ("UNIT", \.unit), ("PRODUCT", \.product), ("OPTIONS", \.options.optionsText),
        ]
        let used = optional.filter { column in items.contains { !column.text($0).isEmpty } }
        return list(
            items,
            more: used.map { column in .left(column.title) { Cell(column.text($0)) } }
        )
    }

    package static func products(_ products: [ProductGroup]) -> Table {
        Table(
            of: products,
            .left("PRODUCT") { Cell($0.name) },
            .left("TITLE") { Cell($0.title) },
            .right("VARIANTS") { "\($0.count)" },
            .left("OPTIONS") { Cell($0.optionsText) }
        )
    }
}
