package import Ledger
import LedgerClient
package import ProcessSupport
package import Tabular

/// Maps the rows of a file of suppliers: an id, plus any of the fields.
///
/// Fields without a column stay unchanged.
package struct SupplierRows: RowMapping {
    package static let kind = "suppliers"
    package static let columns: [TableColumn] = [
        TableColumn(
            name: "supplier",
            alsoCalled: ["id", "code", "codigo", "cod", "suppliercode", "vendorcode"]
                + TableColumn.supplier.alsoCalled.filter { !["suppliername", "cnpj"].contains($0) }
        ),
        .optional(
            "name",
            [
                "nome", "nombre", "razaosocial", "razonsocial", "suppliername", "vendorname",
                "company", "nomefantasia", "vendor", "fornecedor", "proveedor",
            ]
        ),
        .optional(
            "tax_id",
            ["cnpj", "cnpjcpf", "cpfcnpj", "nif", "cif", "rfc", "cuit", "rut", "nit", "vatnumber"]
        ),
        .optional("contact", ["contato", "contacto", "email", "correo"]),
        .currency,
        .optional(
            "lead_days",
            ["leadtime", "prazodeentrega", "prazoentrega", "plazodeentrega", "diasdeentrega"]
        ),
        .optional("tolerance", ["tolerancia"]),
        .shown("version"),
    ]

    private let cells: PurchasingCells

    package init(_ header: TableHeader, _ format: FieldFormat) throws(FileError) {
        cells = PurchasingCells(header, format)
        let fields = Self.columns.dropFirst().filter(\.isRead).map(\.name)
        guard fields.contains(where: cells.has) else {
            throw FileError(
                "there is nothing to change: the file has none of the columns "
                    + fields.joined(separator: ", ")
            )
        }
    }

    package var subject: [Int] { cells.indexes("supplier") }
    package var numbers: [NumberField] { cells.numbers("lead_days", "tolerance") }

    package func command(of row: TableRow) throws(Rejection) -> Command {
        var edit = SetSupplier(
            supplier: try FieldText.identifier(
                cells.code("supplier", row),
                "supplier",
                else: .invalidSupplier
            ),
            leadDays: try number("lead_days", row, upTo: LedgerLimits.leadDaysMax),
            tolerance: try number("tolerance", row, upTo: 100)
        )
        if !cells.text("name", row).isEmpty { edit.name = cells.text("name", row) }
        if cells.sets("contact", row) { edit.contact = cells.text("contact", row) }
        if cells.sets("tax_id", row) {
            // Tax numbers are usually printed with punctuation, such as 12.345.678/0001-95.
            edit.taxID = try cells.code("tax_id", row).asTaxID
        }
        let isNew = cells.state.suppliers[edit.supplier] == nil
        // The option --currency is only a default, so it must not change an existing supplier.
        if isNew || !cells.text("currency", row).isEmpty { edit.currency = cells.currency(row) }
        guard !isNew || edit.name != nil else {
            throw Rejection(.isNew, "\(edit.supplier) is a new supplier, and needs a name")
        }
        guard edit.currency != "" else {
            throw Rejection(
                .invalidPrice,
                "a new supplier needs a currency: add a column currency, or use --currency, such as --currency EUR"
            )
        }
        return .setSupplier(edit)
    }

    private func number(
        _ column: String,
        _ row: TableRow,
        upTo max: UInt32
    ) throws(Rejection) -> UInt32? {
        guard let index = cells.header.index(of: column), !row.isEmpty(index) else { return nil }
        return UInt32(try cells.format.number(row, index, column, in: 0...Quantity(max)))
    }
}

extension SupplierRows: PurchasingRows {
    static let needsWholeFile = true

    static func load(_ state: inout PurchasingState, from client: EstoqueClient) async throws {
        state.suppliers = SupplierNames(try await client.suppliers())
    }

    func plan(_ entries: [ImportEntry]) -> [PlannedEntry] {
        var lineOfTaxID: [String: Int] = [:]
        return entries.map { entry in
            guard case .setSupplier(let edit)? = entry.command else { return PlannedEntry(entry) }
            if let taxID = edit.taxID, !taxID.isEmpty {
                if let line = lineOfTaxID[taxID] {
                    let message =
                        "the tax id \(taxID) is also on line \(line): no two suppliers share one"
                    return PlannedEntry(entry, .refused(Rejection(.repeated, message)))
                }
                lineOfTaxID[taxID] = entry.line
            }
            let present = cells.state.suppliers[edit.supplier]
            var next = present ?? Supplier(id: edit.supplier, name: "", currency: "")
            next.name = edit.name ?? next.name
            next.taxID = edit.taxID ?? next.taxID
            next.contact = edit.contact ?? next.contact
            next.currency = edit.currency ?? next.currency
            next.leadDays = edit.leadDays ?? present?.leadDays ?? Supplier.leadDaysIfUnknown
            next.tolerance = edit.tolerance ?? next.tolerance
            let record = PlannedEntry.Record(
                noun: "supplier",
                name: next.id.text,
                next: Self.facts(next),
                present: present.map(Self.facts)
            )
            return PlannedEntry(entry, .setSupplier(edit), record)
        }
    }

    private static func facts(_ supplier: Supplier) -> PlannedEntry.Facts {
        zip(PurchasingExport.suppliers, PurchasingExport.fields(supplier)).dropFirst().map {
            (name: $0.0, value: $0.1)
        }
    }
}
