import Ledger
import ProcessSupport

/// Finds suppliers by what files call them: an id in any letter case, a name or a tax id.
struct SupplierNames: Sendable {
    private var byID: [SupplierID: Supplier] = [:]
    private var byName: [String: [Supplier]] = [:]

    init(_ suppliers: [Supplier] = []) {
        for supplier in suppliers {
            byID[supplier.id] = supplier
            let names = [supplier.id.text, supplier.name, supplier.taxID]
            for name in Set(names.map(ColumnName.simplified)) where !name.isEmpty {
                byName[name, default: []].append(supplier)
            }
        }
    }

    subscript(id: SupplierID) -> Supplier? { byID[id] }

    func supplier(_ text: String) throws(Rejection) -> Supplier {
        if let supplier = SupplierID(text).flatMap({ byID[$0] }) { return supplier }
        guard !text.isEmpty else { throw Rejection(.invalidSupplier, "supplier is empty") }
        let found = byName[ColumnName.simplified(text)] ?? []
        if found.count == 1 { return found[0] }
        let shown = "'\(Printable.shortened(text))'"
        throw Rejection(
            .invalidSupplier,
            found.isEmpty
                ? "no supplier has the id, the name or the tax id \(shown): import the supplier first"
                : "\(shown) could mean any of " + found.map(\.id.text).joined(separator: ", ")
                    + "; use the supplier's id"
        )
    }
}
