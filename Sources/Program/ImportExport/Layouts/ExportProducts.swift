import Foundation
import Ledger
import Tabular

/// The products of another system's export, from which each variant's row is completed.
///
/// They are collected in a pass of their own, so the order of the rows doesn't matter.
struct ExportProducts: Sendable {
    /// A variant, or a product that has none, as an item.
    struct Variant {
        var sku: TableCell
        var title: TableCell
        /// The identifier and the title of the variant's product, which are empty for a product without variants.
        var product: (id: String, title: String)
        var options: [Attribute]
        var isWeighed: Bool
        /// Whether the row has no SKU, so that one was made from the product's handle or id.
        var isSKUDerived: Bool
        var isInactive: Bool
    }

    private struct Product {
        var id = ""
        var title = TableCell("")
        var optionNames: [String] = []
        var isInactive = false
        var isWeighed = false
    }

    private let columns: ExportColumns
    /// The products, by each text with which a variant may refer to them.
    private var products: [String: Product] = [:]
    /// The variants that a product's row lists, by SKU.
    private var listed: [String: (product: String, options: [Attribute])] = [:]

    private static let optionsMax = 8
    /// The names in Magento's list of variants that are not options.
    private static let variantSettings: Set = ["sku", "default", "display", "price", "image"]

    init(_ columns: ExportColumns) { self.columns = columns }

    mutating func note(_ row: TableRow) {
        var product = Product(
            title: row.cell(columns.title),
            optionNames: columns.options.map { row.text($0.name) },
            isInactive: isInactive(row),
            isWeighed: isWeighed(row)
        )
        let sku = row.text(columns.sku)
        switch columns.system.grouping {
        case .handle:
            let handle = row.text(columns.key)
            guard !handle.isEmpty, products[handle]?.title.text.isEmpty != false else { return }
            products[handle] = product
        case .parent:
            guard isGroup(row) else { return }
            product.id = sku.isEmpty ? "wc-" + row.text(columns.key) : sku
            products["id:" + row.text(columns.key)] = product
            if !sku.isEmpty { products[sku] = product }
        case .list:
            guard row.text(columns.view).isEmpty else { return }
            if columns.view != nil || isGroup(row) { products[sku] = product }
            let labels = Self.pairs(row.text(columns.optionLabels)[...])
            for variant in row.text(columns.relatives).split(separator: "|") {
                let pairs = Self.pairs(variant)
                guard let own = pairs.first(where: { $0.name == "sku" }) else { continue }
                let options = pairs.filter { !Self.variantSettings.contains($0.name) }.map { pair in
                    let label = labels.value(of: pair.name)
                    return Attribute(name: label.isEmpty ? pair.name : label, value: pair.value)
                }
                listed[own.value] = (sku, options)
            }
        }
    }

    /// Returns whether a row only groups other products, and so is not something that a shop has on its shelves.
    func isGroup(_ row: TableRow) -> Bool {
        types(row).contains { $0.hasPrefix("variable") || $0 == "configurable" || $0 == "grouped" }
    }

    /// Returns the item that a row describes, or nil for a group, a further picture or a translation.
    func variant(of row: TableRow) -> Variant? {
        guard !isGroup(row) else { return nil }
        var (sku, title) = (row.cell(columns.sku), row.cell(columns.title))
        var product: Product?
        var options: [Attribute] = []
        var (productID, derived) = ("", "")
        switch columns.system.grouping {
        case .handle:
            let own = [columns.sku, columns.title, columns.price, columns.options.first?.value]
            guard own.contains(where: { !row.text($0).isEmpty }) else { return nil }
            let handle = row.text(columns.key)
            product = products[handle]
            options = self.options(of: row, product)
            if !options.isEmpty { productID = handle }
            if !handle.isEmpty {
                derived = ([handle] + options.map { $0.value.lowercased() }).joined(separator: "-")
            }
        case .parent:
            if types(row).contains(where: { $0.hasSuffix("variation") }) {
                let parent = row.text(columns.relatives)
                product = products[parent]
                productID =
                    product?.id ?? (parent.hasPrefix("id:") ? "wc-\(parent.dropFirst(3))" : parent)
                options = self.options(of: row, product)
            }
            if !row.text(columns.key).isEmpty { derived = "wc-" + row.text(columns.key) }
        case .list:
            guard row.text(columns.view).isEmpty || products[sku.text] == nil else { return nil }
            if let variant = listed[sku.text] {
                (productID, options) = variant
                product = products[productID]
            }
        }
        // A variant's own name usually has its options already, and a product's name never has.
        let ownWords = columns.system.grouping == .handle ? "" : Self.words(title.text)
        if title.text.isEmpty, let product { title = product.title }
        let missing = options.map(\.value).filter { !ownWords.contains(Self.words($0)) }
        if !title.text.isEmpty, !missing.isEmpty {
            title.text += " - " + missing.joined(separator: ", ")
        }
        let isDerived = sku.text.isEmpty && sku.problem == nil && !derived.isEmpty
        if isDerived { sku = TableCell(Self.validSKU(derived)) }
        return Variant(
            sku: sku,
            title: title,
            product: (
                FieldText.code(productID), productID.isEmpty ? "" : product?.title.text ?? ""
            ),
            options: Self.valid(options),
            isWeighed: isWeighed(row) || product?.isWeighed == true,
            isSKUDerived: isDerived,
            isInactive: isInactive(row) || product?.isInactive == true
        )
    }

    /// Returns a row's barcode, from its own column or else from the list of further fields.
    func barcode(of row: TableRow) -> TableCell {
        let cell = row.cell(columns.barcode)
        guard cell.text.isEmpty else { return cell }
        let extra = Self.pairs(row.text(columns.extras)[...]).first {
            ["barcode", "ean", "ean13", "gtin", "upc", "isbn"].contains($0.name.lowercased())
        }
        return extra.map { TableCell($0.value) } ?? cell
    }

    private func isInactive(_ row: TableRow) -> Bool {
        columns.system.status.inactive.contains(row.text(columns.status).lowercased())
    }

    private func isWeighed(_ row: TableRow) -> Bool {
        guard let index = columns.isWeighed, !row.isEmpty(index) else { return false }
        return (try? FieldText.choiceIndex(of: row.trimmed(index), in: ["yes", "no"], "")) == 0
    }

    /// Adapts options to the ledger's rules, which are stricter than those of other systems.
    private static func valid(_ options: [Attribute]) -> [Attribute] {
        var valid: [Attribute] = []
        for option in options.filter({ !$0.value.isEmpty }).prefix(optionsMax) {
            var name = option.name.replacing("|", with: "/").replacing("=", with: ":")
            if name.isEmpty || valid.contains(where: { $0.name == name }) {
                name = "\(name.isEmpty ? "Option" : name) \(valid.count + 1)"
            }
            valid.append(Attribute(name: name, value: option.value.replacing("|", with: "/")))
        }
        return valid
    }

    private func types(_ row: TableRow) -> [String] {
        row.text(columns.type).lowercased().split { $0 == "," || $0 == " " }.map(String.init)
    }

    private func options(of row: TableRow, _ product: Product?) -> [Attribute] {
        columns.options.enumerated().compactMap { number, column in
            // WooCommerce escapes a comma in a value, and Shopify gives a product without options a placeholder.
            let value = row.trimmed(column.value).replacing("\\,", with: ",")
            guard !value.isEmpty, value != "Default Title" else { return nil }
            let name = row.text(column.name)
            return Attribute(
                name: FieldText.oneLine(name.isEmpty ? product?.optionNames[number] ?? "" : name),
                value: value
            )
        }
    }

    /// Parses Magento's `name=value,name=value`, in which a value may have commas and may be quoted.
    private static func pairs(_ text: Substring) -> [Attribute] {
        var pairs: [Attribute] = []
        for part in text.split(separator: ",") {
            if let equals = part.firstIndex(of: "=") {
                let value = String(part[equals...].dropFirst())
                pairs.append(Attribute(name: String(part[..<equals]), value: value))
            } else if !pairs.isEmpty {
                pairs[pairs.count - 1].value += "," + part
            }
        }
        return pairs.map { pair in
            let isQuoted =
                pair.value.count > 1 && pair.value.first == "\"" && pair.value.last == "\""
            let value = isQuoted ? String(pair.value.dropFirst().dropLast()) : pair.value
            return Attribute(name: pair.name, value: value)
        }
    }

    /// Returns a text's words with a space on each side of each, so that a search finds only whole words.
    private static func words(_ text: String) -> String {
        " " + text.lowercased().split { !$0.isLetter && !$0.isNumber }.joined(separator: " ") + " "
    }

    /// Makes a SKU of a text, with a hash in place of what is too long or has other characters than a SKU may.
    ///
    /// The result must never change, or a later export would create the items again.
    private static func validSKU(_ text: String) -> String {
        let joined = text.split(whereSeparator: \.isWhitespace).joined(separator: "-")
        guard SKU(joined) == nil else { return joined }
        let bytes = Array(joined.utf8)
        // A SKU that began with a hyphen would be taken for an option on the command line.
        let start = bytes.filter { 0x21...0x7E ~= $0 }.drop { $0 == UInt8(ascii: "-") }.prefix(50)
        let hash = String(SipHash128(bytes.span).first, radix: 36)
        return (start.isEmpty ? "item" : String(decoding: start, as: UTF8.self)) + "-" + hash
    }
}

extension TableRow {
    /// Returns the trimmed text of a column that the file may not have.
    func text(_ index: Int?) -> String { index.map(trimmed) ?? "" }
}
