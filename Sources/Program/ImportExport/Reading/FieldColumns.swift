import CLIOutput
import Ledger
import LedgerAPI
import Tabular

/// Maps the fields of an item, location or offer to a file's columns, and parses their cells.
struct FieldColumns<Thing: FieldOwner> {
    static var names: [String] { Thing.fields.flatMap(\.columns) }
    static var prefix: String? {
        Thing.fields.contains(where: \.columns.isEmpty) ? "attribute:" : nil
    }

    /// The fields that the file has, each with the index of its first column.
    let fields: [(field: Field<Thing>, index: Int)]
    let numbers: [NumberField]
    private let format: FieldFormat
    private let clearsEmpty: Bool
    private let price: Int?
    private let currency: Int?
    private let attributes: [(index: Int, name: String)]

    init(_ header: TableHeader, _ format: FieldFormat, clearsEmpty: Bool) {
        let attributes = Self.prefix.map(header.prefixed) ?? []
        self.format = format
        self.clearsEmpty = clearsEmpty
        self.attributes = attributes
        price = header.index(of: "price")
        currency = header.index(of: "currency")
        fields = Thing.fields.compactMap { field in
            let index =
                field.columns.isEmpty ? attributes.first?.index : header.index(of: field.column)
            return index.map { (field, $0) }
        }
        numbers = fields.compactMap { field, index in
            switch field.shape {
            case .price, .ownPrice:
                NumberField(index: index, isAmount: true, currency: header.index(of: "currency"))
            case .number: NumberField(index: index)
            default: nil
            }
        }
    }

    /// Returns whether a row sets a field.
    ///
    /// An empty cell doesn't, unless `clearsEmpty` is on and the field can be empty. A price of 0 never does.
    func hasValue(_ row: TableRow, _ field: Field<Thing>, _ index: Int) -> Bool {
        switch field.shape {
        case .attributes: clearsEmpty || attributes.contains { !row.isEmpty($0.index) }
        case .text, .codes, .options: clearsEmpty && !field.isRequired || !row.isEmpty(index)
        case .price, .ownPrice: row.isEmpty(index) ? clearsEmpty : row.hasAmount(index)
        case .number, .flag, .choice: !row.isEmpty(index)
        }
    }

    /// Returns whether a cell has a price for which neither the file nor the user names a currency.
    private func isBare(_ row: TableRow, _ index: Int) -> Bool {
        guard row.hasAmount(index), format.namedCurrency(row, currency).isEmpty else {
            return false
        }
        let number = try? NumberText(format.amount(row, index), format.sign(row, index))
        return number.map { CurrencyMark.currency($0.mark) == nil } ?? false
    }

    func completion(of row: TableRow) -> LineCompletion? {
        var completion = LineCompletion(addsBarcodes: format.guessedBarcodes != nil)
        if let price, isBare(row, price) {
            completion.barePrice = (
                format.amount(row, price), format.sign(row, price), format.ledgerCurrency
            )
        }
        return completion.addsBarcodes || completion.barePrice != nil ? completion : nil
    }

    func read(
        _ field: Field<Thing>,
        _ row: TableRow,
        _ index: Int,
        into thing: inout Thing
    ) throws(Rejection) {
        let text = FieldText.oneLine(row.trimmed(index))
        switch field.shape {
        case .text(let path): thing[path] = field.storedText(text)
        case .codes(let path):
            if let guessed = format.guessedBarcodes, guessed.index == index {
                thing[path] = try guessed.codes(of: row)
                return
            }
            try FieldText.refuseRounded(text, field.column, else: .malformed)
            thing[path] = FieldText.codes(text)
        case .attributes(let path):
            thing[path] = row.attributes(attributes, withEmpty: clearsEmpty)
        case .options(let path):
            guard let options = [Attribute](optionsText: text) else {
                throw Rejection(.malformed, "\(field.column) must be like Size=M|Colour=Blue")
            }
            thing[path] = options
        case .price where isBare(row, index), .ownPrice where isBare(row, index): break
        case .price(let path):
            guard let price = try format.price(row, index, currency: currency) else { return }
            thing[path] = price
        case .ownPrice(let path):
            thing[path] = try format.price(row, index, currency: currency)
        case .number(let path):
            let range = Quantity(Int32.min)...Quantity(Int32.max)
            thing[path] = Int32(
                try format.number(row, index, field.column, in: range)
            )
        case .flag(let path):
            thing[path] =
                try FieldText.choiceIndex(of: text, in: ["yes", "no"], field.column) == 0
        case .choice(let path, let words):
            let choiceIndex = try FieldText.choiceIndex(
                of: text,
                in: words.map { $0.lowercased() },
                field.column
            )
            thing[path] = UInt8(choiceIndex + 1)
        }
    }
}

extension Field {
    /// Returns a text cell in the form that the ledger stores, such as `kg` for `Quilo`.
    func storedText(_ text: String) -> String {
        if name == "opening_hours" { return OpeningHours.notation(of: text) }
        guard level == .thirdRelease else { return text }
        return switch name {
        case "unit": FieldText.unit(named: text) ?? text
        // pandas writes whole numbers as `42.0` in a column that has empty cells.
        case "scale_code": FieldText.code(text.hasSuffix(".0") ? String(text.dropLast(2)) : text)
        case "tax_id": FieldText.code(text).asTaxID
        default: text
        }
    }
}

extension TableRow {
    /// Returns the row's attributes.
    ///
    /// Empty ones are included only with `withEmpty`, where they mean removal.
    fileprivate func attributes(
        _ columns: [(index: Int, name: String)],
        withEmpty: Bool
    ) -> [Attribute] {
        columns.compactMap { index, name in
            let value = FieldText.oneLine(self[index])
            return value.isEmpty && !withEmpty ? nil : Attribute(name: name, value: value)
        }
    }
}
