import CLIOutput
import Ledger
import ProcessSupport
import Tabular

/// Parses the cells of a file with costs or quantities to buy, by the standard names of their columns.
///
/// A missing column reads like an empty cell.
struct PurchasingCells: Sendable {
    let header: TableHeader
    let format: FieldFormat

    init(_ header: TableHeader, _ format: FieldFormat) {
        self.header = header
        self.format = format
    }

    var state: PurchasingState { format.purchasing }

    func has(_ column: String) -> Bool { header.index(of: column) != nil }
    func indexes(_ columns: String...) -> [Int] { columns.compactMap(header.index(of:)) }

    func numbers(_ columns: String...) -> [NumberField] {
        columns.compactMap(header.index(of:)).map {
            NumberField(index: $0, sku: header.index(of: "sku"))
        }
    }

    func amounts(_ columns: String...) -> [NumberField] {
        columns.compactMap(header.index(of:)).map {
            NumberField(index: $0, isAmount: true, currency: header.index(of: "currency"))
        }
    }

    func text(_ column: String, _ row: TableRow) -> String {
        header.index(of: column).map { FieldText.oneLine(row.trimmed($0)) } ?? ""
    }

    /// Returns a text that may consist of digits, and refuses it if a spreadsheet has rounded it.
    func code(_ column: String, _ row: TableRow) throws(Rejection) -> String {
        try FieldText.refuseRounded(text(column, row), column, else: .malformed)
        return FieldText.code(text(column, row))
    }

    /// Returns whether the row sets a field that can be empty, which an empty cell does only with `--clear-empty`.
    func sets(_ column: String, _ row: TableRow) -> Bool {
        has(column) && (format.clearsEmpty || !text(column, row).isEmpty)
    }

    /// Returns whether a cell states a cost, which an empty cell and 0 don't.
    func hasAmount(_ column: String, _ row: TableRow) -> Bool {
        header.index(of: column).map(row.hasAmount) ?? false
    }

    func sku(_ row: TableRow) throws(Rejection) -> SKU { try format.sku(text("sku", row)) }

    /// Returns the supplier that the row or the user names, and refuses a row that contradicts the user.
    func supplier(_ row: TableRow) throws(Rejection) -> Supplier {
        let name = try code("supplier", row)
        guard let given = format.supplier else { return try state.suppliers.supplier(name) }
        let supplier = try state.suppliers.supplier(given)
        guard try state.suppliers.supplier(name.isEmpty ? given : name).id == supplier.id else {
            throw Rejection(
                .invalidSupplier,
                "supplier '\(Printable.shortened(name))' is not \(supplier.id), whose list this is"
            )
        }
        return supplier
    }

    func location(_ row: TableRow) throws(Rejection) -> LocationID {
        let name = text("location", row)
        if let known = try format.locationNames.known(name) { return known }
        throw Rejection(Refusal.locationNotFound(try format.locationNames.location(name)))
    }

    /// Parses a quantity of at least `minimum` steps, or returns nil if the cell is empty.
    func quantity(
        _ column: String,
        _ row: TableRow,
        _ measure: Measure,
        from minimum: Quantity = 0
    ) throws(Rejection) -> Quantity? {
        guard let index = header.index(of: column), !row.isEmpty(index) else { return nil }
        let range = minimum...LedgerLimits.quantityMax
        return try format.number(row, index, column, in: range, measure: measure)
    }

    /// Returns the measure of a row's item, and refuses the row if its column `unit` contradicts it.
    func measure(_ row: TableRow) throws(Rejection) -> Measure {
        try format.measure(of: sku(row), row, unit: header.index(of: "unit"))
    }

    /// Returns the currency that the row or the user names, or else `standard`, or else the ledger's.
    func currency(_ row: TableRow, else standard: String = "") -> String {
        let named = format.namedCurrency(row, header.index(of: "currency"))
        return [named, standard].first { !$0.isEmpty } ?? format.ledgerCurrency
    }

    /// Parses the cost of a unit or a pack, or returns nil if the cell states none.
    func exactCost(
        _ column: String,
        _ row: TableRow,
        currency: String
    ) throws(Rejection) -> UnitCost? {
        guard let index = header.index(of: column), row.hasAmount(index) else { return nil }
        let text = format.amount(row, index)
        let cost: UnitCost
        do {
            cost = try UnitCost(text, format.sign(row, index), currency: currency)
        } catch {
            throw error.aboutCost
        }
        guard cost.scaled > 0 else { throw Self.tooSmall(text) }
        if cost.isRounded { format.rounded.add(row.line) }
        return cost
    }

    /// Returns the cost of `part` of a line's `quantity`: its share of `column`, or else of `unit_cost`, or else nil.
    func total(
        _ column: String,
        _ row: TableRow,
        of part: Quantity,
        in quantity: Quantity,
        _ measure: Measure,
        currency: String
    ) throws(Rejection) -> Money? {
        guard let index = header.index(of: column), row.hasAmount(index) else {
            guard let cost = try exactCost("unit_cost", row, currency: currency) else { return nil }
            if !cost.hasExactTotal(of: part, measure) { format.rounded.add(row.line) }
            return cost.total(of: part, measure)
        }
        let (text, sign) = (format.amount(row, index), format.sign(row, index))
        let total: Money
        do {
            total = try FieldText.price(text, sign, currency: currency)
        } catch {
            throw error.aboutCost
        }
        guard quantity > 0 else { return nil }
        return Money(amount: total.amount.share(part, of: quantity), currency: total.currency)
    }

    /// Returns the cost of a pack in ten-thousandths of a minor unit, from `pack_cost` or else `unit_cost`, or else nil.
    func packCost(
        _ row: TableRow,
        of packSize: Quantity,
        _ measure: Measure,
        currency: String
    ) throws(Rejection) -> Int128? {
        if let cost = try exactCost("pack_cost", row, currency: currency) {
            return Int128(cost.scaled)
        }
        guard let cost = try exactCost("unit_cost", row, currency: currency) else { return nil }
        let (unit, size, one) = (Int128(cost.scaled), Int128(packSize), Int128(measure.one))
        if !(unit * size).isMultiple(of: one) { format.rounded.add(row.line) }
        let exact = unit.share(size, of: one, rounding: .nearest)
        guard exact > 0 else { throw Self.tooSmall(text("unit_cost", row)) }
        return exact
    }

    /// Returns a supplier's currency, and refuses a row that states a cost in `column` or `unit_cost` in another one.
    func currency(
        of supplier: Supplier,
        _ column: String,
        _ row: TableRow
    ) throws(Rejection) -> String {
        let currency = currency(row, else: supplier.currency)
        let hasCost = hasAmount(column, row) || hasAmount("unit_cost", row)
        guard currency == supplier.currency || !hasCost else {
            throw Rejection(
                .invalidPrice,
                """
                the cost is in \(Printable.shortened(currency)), but \(supplier.id) sells in \(supplier.currency): \
                convert it
                """
            )
        }
        return supplier.currency
    }

    private static func tooSmall(_ text: String) -> Rejection {
        Rejection(
            .invalidPrice,
            "cost '\(Printable.shortened(text))' would be rounded to 0: give the cost of a larger pack or unit"
        )
    }
}

extension Rejection {
    /// The rejection of a price, reworded for a cost.
    fileprivate var aboutCost: Rejection {
        Rejection(
            reason: reason,
            message: message.replacing("price", with: "cost", maxReplacements: 1)
        )
    }
}

extension TableColumn {
    static let supplier = TableColumn(
        name: "supplier",
        alsoCalled: [
            "supplierid", "vendorid", "codigodofornecedor", "codigofornecedor", "codfornecedor",
            "codigodelproveedor", "codigoproveedor", "vendor", "fornecedor", "proveedor",
            "suppliername", "cnpj",
        ]
    )
    static let currency = optional("currency", Item.otherNames["currency"] ?? [])

    /// Returns a column that exports include for the reader, and imports ignore.
    static func shown(_ name: String) -> TableColumn {
        TableColumn(name: name, isRequired: false, isRead: false)
    }

    static func optional(_ name: String, _ alsoCalled: [String] = []) -> TableColumn {
        TableColumn(name: name, isRequired: false, alsoCalled: alsoCalled)
    }

    /// The names that say that a cost is for one unit.
    static let unitCostNames = [
        "custounitario", "custounit", "costounitario", "costeunitario", "costperitem",
        "costperunit",
    ]
    /// The names that a supplier's list or an order has for the cost of one unit.
    static let unitPriceNames = [
        "unitprice", "precounitario", "valorunitario", "preciounitario",
    ]
}
