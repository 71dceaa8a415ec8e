package import Ledger

/// Looks up documents by id, including the store's changes that the ledger doesn't have yet.
extension AgentCore {
    /// Returns a sale of this store with the units returned here, or nil if it is another store's or too old.
    package mutating func sale(_ id: SaleID) throws(Rows.Failure) -> Sale? {
        guard let row = try staged.fact(selling: id),
            case .sell(let sell)? = codec.decode(row.fact, at: head.location)?.command
        else { return nil }
        var lines: [SaleLine] = []
        var version: UInt64 = 1
        for line in sell.lines {
            let returned = try number(.returned(.sale(id), line.sku))
            if returned > 0 { version += 1 }
            lines.append(
                SaleLine(
                    sku: line.sku,
                    location: head.location,
                    sold: line.quantity,
                    returned: returned
                )
            )
        }
        return Sale(id: id, lines: lines, version: version)
    }

    /// Returns a mirrored transfer, including the shipments and arrivals here that the mirror doesn't show yet.
    package mutating func movedTransfer(_ id: TransferID) throws(Rows.Failure) -> Transfer? {
        guard let found = try transfer(id) else { return nil }
        return withPendingMovements(found)
    }

    func withPendingMovements(_ mirrored: Transfer) -> Transfer {
        var transfer = mirrored
        for (index, line) in mirrored.lines.enumerated() {
            transfer.lines[index].shipped += pending.moved(.shipped(mirrored.id), line.sku)
            transfer.lines[index].received += pending.moved(.arrived(mirrored.id), line.sku)
        }
        return transfer
    }

    /// Returns the store's offer for an item, including the latest local price edit, or nil if there is no offer.
    package mutating func ownOffer(_ sku: SKU) throws(Rows.Failure) -> Offer? {
        let sku = renames.first(sku)
        let mirrored = try offer(sku)
        guard let edit = edits[sku] else { return mirrored }
        return Offer(
            sku: sku,
            location: head.location,
            price: edit.edit.price,
            attributes: mirrored?.attributes ?? [],
            version: mirrored?.version ?? 1
        )
    }
}
