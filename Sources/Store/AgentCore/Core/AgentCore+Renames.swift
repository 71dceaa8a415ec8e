package import Ledger

/// Items whose SKU or unit was changed.
///
/// The cluster names each item to an agent by its first SKU, and so do the agent's rows and facts. A rename therefore
/// moves no allotment, however late the agent learns of it. Only the requests of tills and their answers are translated.
extension AgentCore {
    mutating func loadRenames() throws(Rows.Failure) {
        renames = Renames()
        for entry in try staged.records(.renamed, after: nil, limit: .max) {
            if let item = try item(SKU(unchecked: entry.name)) { renames.note(item) }
        }
    }

    /// Lists an item that enters the mirror as renamed, if it is.
    mutating func list(ifRenamed item: Item) {
        guard item.isRenamed else { return }
        staged.set(.number(1), AgentKey(.renamed, item.firstSKU.text))
        // An agent of release 0.3.0 may have mirrored the item a second time.
        for sku in item.skus where sku != item.firstSKU {
            for kind in [AgentKey.Kind.item, .level, .offer, .allotment] {
                staged.set(nil, AgentKey(kind, sku.text))
            }
        }
    }

    /// Whether the mirror has an item's stock in a new unit, but not that unit yet.
    mutating func awaitsUnit(of sku: SKU) throws(Rows.Failure) -> Bool {
        guard awaitedUnits.contains(sku) else { return false }
        return try staged.record(AgentKey(.stale, sku.text)) != nil
    }

    /// Learns the allotments from the ledger again, if an item's has grown before the agent knew of a change of unit.
    ///
    /// The ledger converts such a delivery or sets it aside, so it has allotted other steps than the agent has. That
    /// also holds if a later change has brought the former unit back.
    mutating func doubtAllotment(of sku: SKU) throws(Rows.Failure) {
        guard try allotment(sku).open > 0 else { return }
        staged.set(nil, AgentKey(.allotment, sku.text))
        head.allotmentsUnknownThrough = head.sequence
        session = nil
        if link.isUp { renew() }
    }

    /// Returns the decimal places of each line's quantities, or nothing unless one of the items has had others.
    func statedDecimals(of command: Command) -> [Int32] {
        guard !renames.isEmpty else { return [] }
        let skus = FactEffect(command).lines.map(\.sku)
        guard skus.contains(where: { !renames.unitChanges(of: $0).isEmpty }) else { return [] }
        return skus.map { Int32(measures[$0].decimals) }
    }

    /// Returns the name of an item's rows, for a page's cursor that may be any of its SKUs.
    func rowName(_ cursor: String?) -> String? {
        cursor.map { renames.first(SKU(unchecked: $0)).text }
    }
}

extension TillRequest: NamesItems {
    package mutating func replaceSKUs(_ name: (SKU) -> SKU) {
        command.replaceSKUs(name)
        prices.replaceSKUs(name)
        payment.replaceSKUs(name)
        exchanged?.goods.lines.replaceSKUs(name)
        damaged.replaceSKUs(name)
    }
}

extension ItemPrice: NamesOneItem {}
extension TillReceipt.Line: NamesOneItem {}

extension TillReceipt: NamesItems {
    package mutating func replaceSKUs(_ name: (SKU) -> SKU) {
        lines.replaceSKUs(name)
        payment.replaceSKUs(name)
        guard case .exchange(for: let returned)? = detail else { return }
        detail = .exchange(for: returned.replacingSKUs(name))
    }
}

extension ReceiptPage: NamesItems {
    package mutating func replaceSKUs(_ name: (SKU) -> SKU) { receipts.replaceSKUs(name) }
}

extension TillAnswer: NamesItems {
    package mutating func replaceSKUs(_ name: (SKU) -> SKU) {
        switch self {
        case .done(let receipt): self = .done(receipt.replacingSKUs(name))
        case .refused(let refusal): self = .refused(refusal.replacingSKUs(name))
        case .unavailable: break
        }
    }
}

extension OpenCountLine: NamesItems {
    package mutating func replaceSKUs(_ name: (SKU) -> SKU) { total.replaceSKUs(name) }
}

extension BasketLookup: NamesItems {
    package mutating func replaceSKUs(_ name: (SKU) -> SKU) {
        guard case .found(var found) = self else { return }
        found.basket.replaceSKUs(name)
        found.receipt.replaceSKUs(name)
        found.payment.replaceSKUs(name)
        self = .found(found)
    }
}

extension SourceEntry {
    /// Returns the entry under first SKUs, as several entries if it would otherwise name an item twice.
    func split(underFirstSKUs renames: Renames) -> [SourceEntry] {
        guard !renames.isEmpty || Set(lines.map(\.sku)).count < lines.count else { return [self] }
        var entries: [SourceEntry] = []
        var counts: [SKU: Int] = [:]
        for var line in lines {
            line.sku = renames.first(line.sku)
            let index = counts[line.sku, default: 0]
            counts[line.sku] = index + 1
            if index == entries.count {
                entries.append(with([]))
            }
            entries[index].lines.append(line)
        }
        return entries
    }
}
