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
        /// Whether the row has no SKU, so that one was made from its id or its product's handle.
        var isSKUDerived: Bool
        var isDraft: Bool
        /// Whether the quantity is arbitrary, or is that of a bundle, whose parts have the same units.
        var isUntracked: Bool
    }

    private struct Product {
        var id = ""
        var title = TableCell("")
        var optionNames: [String] = []
        var isDraft = false
        var isWeighed = false
    }

    private let columns: ExportColumns
    /// The products, by each text with which a variant may refer to them.
    private var products: [String: Product] = [:]
    /// The texts with which variants refer to the rows of their products.
    private var parents: Set<String> = []
    /// The handles that have a variant with real options, and not only the system's placeholder.
    private var varied: Set<String> = []
    /// The SKUs of the items that consist of other items.
    private var bundles: Set<String> = []
    /// The variants that a product's row lists, by SKU.
    private var listed: [String: (product: String, options: [Attribute])] = [:]

    private static let optionsMax = 8
    /// The names in a list of variants that are not options.
    private static let variantSettings: Set = ["sku", "default", "display", "price", "image"]

    init(_ columns: ExportColumns) { self.columns = columns }

    mutating func note(_ row: TableRow) {
        guard row.text(columns[.translation]).isEmpty else { return }
        let (sku, id) = (row.text(columns[.sku]), row.text(columns[.id]))
        guard row.text(columns[.part]).isEmpty else {
            bundles.insert(sku)
            return
        }
        var product = Product(
            id: sku.isEmpty ? columns.system.idPrefix + id : sku,
            title: row.cell(columns[.title]),
            optionNames: columns.options.map { row.text($0.name) },
            isDraft: columns.row(row, is: .draft),
            isWeighed: columns.row(row, is: .weighed)
        )
        let (handle, parent) = (handle(of: row), row.text(columns[.parent]))
        if !handle.isEmpty {
            product.id = handle
            if products[handle]?.title.text.isEmpty != false { products[handle] = product }
            if !hasOnlyPlaceholder(options(of: row, nil)) { varied.insert(handle) }
        } else if !parent.isEmpty {
            parents.insert(parent)
        } else if columns[.parent] ?? columns[.variants] ?? columns[.translation] != nil {
            if !id.isEmpty { products["id:" + id] = product }
            if !sku.isEmpty { products[sku] = product }
        }
        for variant in row.text(columns[.variants]).split(separator: "|") {
            let (pairs, labels) = (pairs(String(variant)), pairs(row.text(columns[.optionLabels])))
            let options = pairs.filter { !Self.variantSettings.contains($0.name) }.map { pair in
                let label = labels.value(of: pair.name)
                return Attribute(name: label.isEmpty ? pair.name : label, value: pair.value)
            }
            if !pairs.value(of: "sku").isEmpty { listed[pairs.value(of: "sku")] = (sku, options) }
        }
    }

    /// Returns the item that a row describes, or nil for a group, a part, a further picture or a translation.
    func variant(of row: TableRow) -> Variant? {
        var (sku, title) = (row.cell(columns[.sku]), row.cell(columns[.title]))
        guard isItem(row, sku: sku.text) else { return nil }
        let (handle, parent) = (handle(of: row), row.text(columns[.parent]))
        let reference = listed[sku.text]?.product ?? (handle.isEmpty ? parent : handle)
        let product = products[reference]
        var options = listed[sku.text]?.options ?? []
        if options.isEmpty, !reference.isEmpty { options = self.options(of: row, product) }
        if !varied.contains(handle), hasOnlyPlaceholder(options) { options = [] }
        let byID = parent.hasPrefix("id:") ? columns.system.idPrefix + parent.dropFirst(3) : nil
        var productID = product?.id ?? byID ?? reference
        if !handle.isEmpty, options.isEmpty { productID = "" }
        // Under a handle, a row with a title of its own also has its own traits.
        let heir = handle.isEmpty || title.text.isEmpty ? product : nil
        let titleIsOptions = columns[.optionList] == columns[.title] && !options.isEmpty
        if title.text.isEmpty || titleIsOptions, let product { title = product.title }
        // A variant's own name usually has its options already, and a product's name never has.
        let ownWords = handle.isEmpty ? Self.words(title.text) : ""
        let missing = options.map(\.value).filter { !ownWords.contains(Self.words($0)) }
        if !title.text.isEmpty, !missing.isEmpty {
            title.text += " - " + missing.joined(separator: ", ")
        }
        let derived = sku.text.isEmpty && sku.problem == nil ? derivedSKU(row, options) : nil
        if let derived { sku = TableCell(derived) }
        return Variant(
            sku: sku,
            title: title,
            product: (
                FieldText.code(productID), productID.isEmpty ? "" : product?.title.text ?? ""
            ),
            options: Self.valid(options),
            isWeighed: columns.row(row, is: .weighed) || heir?.isWeighed == true,
            isSKUDerived: derived != nil,
            isDraft: columns.row(row, is: .draft) || heir?.isDraft == true,
            isUntracked: columns.row(row, is: .untracked) || bundles.contains(sku.text)
        )
    }

    /// Returns a row's barcode or cost, from the first of its columns that has one, or else from the further fields.
    func cell(_ role: ShopSystem.Role, of row: TableRow) -> TableCell {
        let cells = columns.all(role).map { row.cell($0) }
        let filled = cells.first {
            $0.problem != nil || !$0.text.isEmpty && !NumberText.isZero($0.text)
        }
        if let filled { return filled }
        let names = (columns.system.columns[role] ?? "").split(separator: "|").map(String.init)
        let extra = pairs(row.text(columns[.extras])).first { names.contains($0.name.lowercased()) }
        return extra.map { TableCell($0.value) } ?? cells.first ?? TableCell("")
    }

    private func isItem(_ row: TableRow, sku: String) -> Bool {
        let isParent = row.text(columns[.parent]).isEmpty && parents.contains(sku)
        let isTranslation = !row.text(columns[.translation]).isEmpty && products[sku] != nil
        let own = [columns[.sku], columns[.title], columns[.price], columns.options.first?.value]
        let isPicture = columns[.handle] != nil && own.allSatisfy { row.text($0).isEmpty }
        return !isParent && !isTranslation && !isPicture && !columns.row(row, is: .group)
            && row.text(columns[.part]).isEmpty
    }

    /// Returns the handle of a row's product, which is made from its title if the system has none.
    private func handle(of row: TableRow) -> String {
        let text = row.text(columns[.handle])
        return columns[.handle] == columns[.title] && !text.isEmpty
            ? Self.validSKU(text.lowercased()) : text
    }

    private func derivedSKU(_ row: TableRow, _ options: [Attribute]) -> String? {
        let (id, handle) = (row.text(columns[.id]), handle(of: row))
        // A rounded id stays as it is, so that the line is refused for that reason.
        if FieldText.isRounded(id) { return id }
        if !id.isEmpty { return Self.validSKU(columns.system.idPrefix + id) }
        guard !handle.isEmpty else { return nil }
        return Self.validSKU(
            ([handle] + options.map { $0.value.lowercased() }).joined(separator: "-")
        )
    }

    private func hasOnlyPlaceholder(_ options: [Attribute]) -> Bool {
        options.allSatisfy { columns.system.noOption.contains($0.value) }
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

    private func options(of row: TableRow, _ product: Product?) -> [Attribute] {
        var options: [Attribute] = columns.options.enumerated().compactMap { number, column in
            // WooCommerce escapes a comma in a value.
            let value = row.trimmed(column.value).replacing("\\,", with: ",")
            guard !value.isEmpty else { return nil }
            let name = row.text(column.name)
            return Attribute(
                name: FieldText.oneLine(name.isEmpty ? product?.optionNames[number] ?? "" : name),
                value: value
            )
        }
        // A list that serves as the variant's title may begin with the product's.
        let list = row.text(columns[.optionList])
        let start = columns[.optionList] == columns[.title] ? product?.title.text ?? "" : ""
        options += pairs(String(list.trimmingPrefix(start + " ")))
        let name = row.text(columns[.variantName])
        return options.isEmpty && !name.isEmpty
            ? [Attribute(name: "Variation", value: name)] : options
    }

    /// Parses a text such as `name=value,name=value`, in which a value may have the separator and may be quoted.
    private func pairs(_ text: String) -> [Attribute] {
        guard !text.isEmpty else { return [] }
        let (between, within) = columns.system.pairSigns
        var pairs: [Attribute] = []
        for part in text.components(separatedBy: between) where !part.isEmpty {
            if let sign = part.firstRange(of: within) {
                let (name, value) = (part[..<sign.lowerBound], part[sign.upperBound...])
                pairs.append(Attribute(name: String(name), value: String(value)))
            } else if !pairs.isEmpty {
                pairs[pairs.count - 1].value += between + part
            }
        }
        return pairs.map { pair in
            let value = pair.value.trimmingCharacters(in: .whitespaces)
            let isQuoted = value.count > 1 && value.first == "\"" && value.last == "\""
            return Attribute(
                name: pair.name.trimmingCharacters(in: .whitespaces),
                value: isQuoted ? String(value.dropFirst().dropLast()) : value
            )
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
