import Ledger
import ProcessSupport

/// What identifies a purchase order in a file.
struct OrderName: Hashable {
    /// The order's number in the system that wrote the file.
    let number: String
    private let supplier: SupplierID
    private let location: LocationID

    init(_ number: String, _ supplier: SupplierID, _ location: LocationID) {
        // A closing bracket would end the number in the note.
        self.number = number.filter { $0 != "]" }
        self.supplier = supplier
        self.location = location
    }

    /// Returns the note of an imported order, which begins with its old number, because the ledger gives it a new one.
    func note(_ text: String) -> String { "[\(number)]" + (text.isEmpty ? "" : " \(text)") }

    /// Returns the old number with which a note begins, if there is one.
    static func number(in note: String) -> String? {
        guard note.hasPrefix("["), let end = note.firstIndex(of: "]") else { return nil }
        return String(note[..<end].dropFirst())
    }
}

/// Finds the ledger's orders that a file has again: those that were imported from it, or exported to it.
struct ExistingOrders {
    private var byOldNumber: [OrderName: [PurchaseOrder]] = [:]
    private var byID: [OrderName: PurchaseOrder] = [:]

    init(_ orders: [PurchaseOrder], aliases: [SKU: SKU]) {
        for var order in orders {
            for (index, line) in order.lines.enumerated() {
                order.lines[index].sku = aliases[line.sku] ?? line.sku
            }
            byID[OrderName(order.id.description, order.supplier, order.location)] = order
            guard let number = OrderName.number(in: order.note) else { continue }
            byOldNumber[OrderName(number, order.supplier, order.location), default: []].append(
                order
            )
        }
    }

    /// Returns the outcome for a file's order that the ledger has already, or nil if it is new.
    func outcome(of order: CreatePurchaseOrder, _ name: OrderName) -> EntryOutcome? {
        var found = byOldNumber[name] ?? []
        // Another system may number its orders as the ledger does. An export of an imported order has its note.
        if let own = byID[name],
            [nil, OrderName.number(in: order.note)].contains(OrderName.number(in: own.note))
        {
            found.append(own)
        }
        guard !found.contains(where: { $0.has(order.lines) }) else { return .alreadyThere }
        guard let other = found.first(where: { $0.state != .cancelled }) else { return nil }
        return .refused(
            Rejection(
                .orderDiffers,
                """
                order \(Printable.shortened(name.number)) exists as \(other.id), with other lines, and an import never \
                changes an order: edit or cancel \(other.id), or give these lines another number
                """
            )
        )
    }
}

extension PurchaseOrder {
    /// Returns whether `wanted` are this order's lines, either as they were ordered or as they are still open.
    fileprivate func has(_ wanted: [PurchaseLine]) -> Bool {
        let quantities: [KeyPath<PurchaseOrderLine, Quantity>] = [\.ordered, \.open]
        let bySKU = Dictionary(lines.map { ($0.sku, $0) }) { first, _ in first }
        return quantities.contains { quantity in
            wanted.count == lines.count { $0[keyPath: quantity] > 0 }
                && wanted.allSatisfy { line in
                    guard let own = bySKU[line.sku], own[keyPath: quantity] == line.quantity else {
                        return false
                    }
                    return line.cost == nil || line.quantity != own.ordered || line.cost == own.cost
                }
        }
    }
}
