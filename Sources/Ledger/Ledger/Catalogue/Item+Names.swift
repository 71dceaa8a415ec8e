/// The names under which people see an item. The web pages follow the same rules in `shared/names.js`.
extension Item {
    /// The title, followed by the options that it doesn't already say, such as `T-shirt · M · Black`.
    ///
    /// It is empty for an item that has neither a title nor options.
    public var displayName: String { Self.displayName(sku: sku, title: title, options: options) }

    /// The name of a variant's product: its title, or else the item's if that says no option, or else its identifier.
    package var productName: String {
        guard productTitle.isEmpty else { return productTitle }
        let isGeneral = !options.isEmpty && !options.contains { title.says($0.value) }
        return isGeneral && !title.isEmpty ? title : product
    }

    package static func displayName(sku: SKU, title: String, options: [Attribute]) -> String {
        guard !options.isEmpty else { return title }
        let unsaid = options.map(\.value).filter { !title.says($0) }
        return ([title.isEmpty ? sku.text : title] + unsaid).joined(separator: " · ")
    }
}

extension String {
    /// Whether the words of `value` follow each other in this text.
    fileprivate func says(_ value: String) -> Bool {
        let (all, wanted) = (nameWords, value.nameWords)
        return !wanted.isEmpty && all.indices.contains { all[$0...].starts(with: wanted) }
    }

    /// Only spaces and list marks end a word, so "Men's" doesn't say size S.
    private var nameWords: [Substring] { lowercased().split { " ,;:/()[]·|".contains($0) } }
}
