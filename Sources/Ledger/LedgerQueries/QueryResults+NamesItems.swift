package import Ledger

// Queries return SKUs as the ledger stores them, and a node translates these results; see ``Renames``.

extension NamedMovement: NamesOneItem {}

extension HistoryEntry: NamesItems {
    package mutating func replaceSKUs(_ name: (SKU) -> SKU) {
        row.replaceSKUs(name)
        movements.replaceSKUs(name)
    }
}

extension HistoryPage: NamesItems {
    package mutating func replaceSKUs(_ name: (SKU) -> SKU) { entries.replaceSKUs(name) }
}

extension LevelsAsOf: NamesItems {
    package mutating func replaceSKUs(_ name: (SKU) -> SKU) { levels.replaceSKUs(name) }
}

extension FoundSale: NamesItems {
    package mutating func replaceSKUs(_ name: (SKU) -> SKU) {
        switch self {
        case .sale(let sale): self = .sale(sale.replacingSKUs(name))
        case .order(let order): self = .order(order.replacingSKUs(name))
        }
    }
}

extension LedgerTablePage: NamesItems {
    package mutating func replaceSKUs(_ name: (SKU) -> SKU) {
        rows =
            switch rows {
            case .locations: rows
            case .levels(let views): .levels(views.replacingSKUs(name))
            case .reservations(let found): .reservations(found.replacingSKUs(name))
            case .offers(let offers): .offers(offers.replacingSKUs(name))
            case .transfers(let transfers): .transfers(transfers.replacingSKUs(name))
            }
    }
}

extension StoreList: NamesItems {
    package mutating func replaceSKUs(_ name: (SKU) -> SKU) {
        rows =
            switch rows {
            // A quarantined fact is shown as its store sent it.
            case .stores, .quarantined: rows
            case .conflicts(let conflicts): .conflicts(conflicts.replacingSKUs(name))
            case .allotments(let views): .allotments(views.replacingSKUs(name))
            case .levels(let views): .levels(views.replacingSKUs(name))
            case .offers(let offers): .offers(offers.replacingSKUs(name))
            case .reservations(let found): .reservations(found.replacingSKUs(name))
            case .transfers(let transfers): .transfers(transfers.replacingSKUs(name))
            }
    }
}

extension ConflictRow: NamesItems {
    package mutating func replaceSKUs(_ name: (SKU) -> SKU) { conflict.replaceSKUs(name) }
}

extension ListPage: NamesItems where Row: NamesItems {
    package mutating func replaceSKUs(_ name: (SKU) -> SKU) { rows.replaceSKUs(name) }
}

extension ConflictList.Row: NamesItems {
    package mutating func replaceSKUs(_ name: (SKU) -> SKU) { conflict.replaceSKUs(name) }
}

extension OfferList.Row: NamesItems {
    package mutating func replaceSKUs(_ name: (SKU) -> SKU) { offer.replaceSKUs(name) }
}

extension OrderList.Row: NamesItems {
    package mutating func replaceSKUs(_ name: (SKU) -> SKU) {
        order.replaceSKUs(name)
        for index in lines.indices { lines[index].units.replaceSKUs(name) }
    }
}

extension TransferList.Row: NamesItems {
    package mutating func replaceSKUs(_ name: (SKU) -> SKU) { transfer.replaceSKUs(name) }
}

extension PurchaseOrderList.Row: NamesItems {
    package mutating func replaceSKUs(_ name: (SKU) -> SKU) { order.replaceSKUs(name) }
}

extension MovementList.Row: NamesItems {
    package mutating func replaceSKUs(_ name: (SKU) -> SKU) { cause.replaceSKUs(name) }
}
