import CLIOutput
package import Ledger
import LedgerClient
package import ProcessSupport
package import Tabular

/// Maps the rows of a file of suppliers' items, with a row for each code that a supplier has for an item.
///
/// The file's codes of an item come first, in the file's order, and the item keeps its other codes.
package struct SupplierItemRows: RowMapping {
    package static let kind = "supplier-items"
    package static let columns: [TableColumn] = [
        TableColumn(
            name: "supplier",
            // Here, these names may as well mean the supplier's code for the item.
            alsoCalled: TableColumn.supplier.alsoCalled.filter { !$0.hasPrefix("cod") }
        ),
        .sku,
        .optional(
            "code",
            [
                "suppliercode", "suppliersku", "vendorcode", "vendorsku", "codigonofornecedor",
                "codigodofornecedor", "codigofornecedor", "codfornecedor", "referenciadofornecedor",
                "codigodelproveedor", "codigoproveedor", "referenciadelproveedor",
            ]
        ),
        .optional(
            "pack_size",
            [
                "pack", "casesize", "unitspercase", "embalagem", "qtdembalagem",
                "quantidadeporembalagem", "unidadesporcaixa", "fator", "empaque", "unidadesporcaja",
            ]
        ),
        .optional("pack_unit", ["unidadedecompra", "unidaddecompra"]),
        .optional(
            "pack_cost",
            [
                "casecost", "custodaembalagem", "custodacaixa", "costoporcaja", "costodelempaque",
                "cost", "custo", "costo", "coste",
            ]
        ),
        .optional("unit_cost", TableColumn.unitCostNames + TableColumn.unitPriceNames),
        .currency, .shown("title"), .shown("unit"), .shown("decimals"),
    ]

    private let cells: PurchasingCells

    package init(_ header: TableHeader, _ format: FieldFormat) throws(FileError) {
        cells = PurchasingCells(header, format)
        // A supplier calls our cost its price, but a shop's own list may have the selling price under that name.
        let prices = header.unmatched.map { header.texts[$0] }.filter(RivalPrices.looksLikePrice)
        if format.supplier != nil, cells.indexes("pack_cost", "unit_cost").isEmpty, !prices.isEmpty
        {
            throw .choice(
                of: "pack_cost",
                among: prices,
                because: "the file has no column of costs"
            )
        }
    }

    package var subject: [Int] { cells.indexes("sku", "supplier", "code") }
    package var numbers: [NumberField] {
        cells.numbers("pack_size") + cells.amounts("pack_cost", "unit_cost")
    }

    package func command(of row: TableRow) throws(Rejection) -> Command {
        let supplier = try cells.supplier(row)
        let sku = try cells.sku(row)
        let measure = cells.format.measures[sku]
        let code = try cells.code("code", row)
        let present = cells.state.supplierItems[supplier.id]?[sku] ?? []
        let edit = SupplierItemEdit(
            sku: sku,
            entry: code.isEmpty ? present.first(where: \.code.isEmpty)?.code : code,
            packSize: try cells.quantity("pack_size", row, measure, from: 1),
            packUnit: cells.sets("pack_unit", row) ? cells.text("pack_unit", row) : nil
        )
        var item = edit.applied(
            to: edit.target(in: present) ?? SupplierItem(sku: sku, packSize: measure.one)
        )
        let currency = try cells.currency(of: supplier, "pack_cost", row)
        let costs = cells.indexes("pack_cost", "unit_cost")
        if let cost = try cells.packCost(row, of: item.packSize, measure, currency: currency) {
            (item.packCost, item.packCostFraction) = SupplierItem.split(exactCost: cost)
        } else if cells.format.clearsEmpty, !costs.isEmpty, costs.allSatisfy(row.isEmpty) {
            (item.packCost, item.packCostFraction) = (nil, 0)
        }
        return .setSupplier(SetSupplier(supplier: supplier.id, items: [item]))
    }
}

extension SupplierItemRows: PurchasingRows {
    /// A SKU or a code at one supplier.
    private struct Key<Name: Hashable>: Hashable {
        var supplier: SupplierID
        var name: Name
    }

    static let needsWholeFile = true

    static func load(_ state: inout PurchasingState, from client: EstoqueClient) async throws {
        state.suppliers = SupplierNames(try await client.suppliers())
        for row in try await client.supplierItems() {
            state.supplierItems[row.supplier, default: [:]][row.item.sku, default: []].append(
                row.item
            )
        }
    }

    func plan(_ entries: [ImportEntry]) -> [PlannedEntry] {
        var planned: [PlannedEntry] = []
        var groups = Groups<Key<SKU>, (entry: ImportEntry, item: SupplierItem)>()
        var lineOfCode: [Key<String>: Int] = [:]
        for entry in entries {
            guard case .setSupplier(let edit)? = entry.command else {
                planned.append(PlannedEntry(entry))
                continue
            }
            let item = edit.items[0]
            let code = Key(supplier: edit.supplier, name: item.code)
            if let line = lineOfCode[code] {
                let message =
                    "the code \(Printable.shortened(item.code)) is also on line \(line): a code names one item"
                planned.append(PlannedEntry(entry, .refused(Rejection(.repeated, message))))
                continue
            }
            if !item.code.isEmpty { lineOfCode[code] = entry.line }
            groups.add((entry, item), to: Key(supplier: edit.supplier, name: item.sku))
        }
        for (key, lines) in groups.all {
            let present = cells.state.supplierItems[key.supplier]?[key.name] ?? []
            // A code that the file gives to another item must not be taken back from it.
            let kept = present.filter { old in
                old.code.isEmpty
                    ? present.count > 1 && !lines.contains { $0.item.code.isEmpty }
                    : lineOfCode[Key(supplier: key.supplier, name: old.code)] == nil
            }
            let items = lines.map { $0.item } + kept
            guard items.count <= LedgerLimits.supplierCodesMax else {
                let message = """
                    \(key.name) would have \(items.count) codes at \(key.supplier), counting those that the file \
                    lacks, and at most \(LedgerLimits.supplierCodesMax) are allowed: remove some first
                    """
                let entry = ImportEntry(joining: lines.map { $0.entry })
                planned.append(PlannedEntry(entry, .refused(Rejection(.malformed, message))))
                continue
            }
            planned.append(
                PlannedEntry(
                    ImportEntry(joining: lines.map { $0.entry }),
                    .setSupplier(SetSupplier(supplier: key.supplier, items: items)),
                    PlannedEntry.Record(
                        noun: "supplier item",
                        name: "\(key.name) @ \(key.supplier)",
                        next: facts(items, key),
                        present: present.isEmpty ? nil : facts(present, key)
                    )
                )
            )
        }
        return planned
    }

    /// Describes an item's packs, such as `EG-100 (12, CX, 39.00 GBP)`.
    private func facts(_ items: [SupplierItem], _ key: Key<SKU>) -> PlannedEntry.Facts {
        let currency = cells.state.suppliers[key.supplier]?.currency ?? ""
        let packs = items.map { item -> String in
            let cost =
                UnitCost(ofPack: item, currency: currency).map { "\($0.number) \(currency)" } ?? ""
            let parts = [cells.format.measures[key.name].label(item.packSize), item.packUnit, cost]
            let code = item.code.isEmpty ? "" : item.code + " "
            return "\(code)(\(parts.filter { !$0.isEmpty }.joined(separator: ", ")))"
        }
        return [("packs", packs.joined(separator: " + "))]
    }
}
