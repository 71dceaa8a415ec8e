/// The rule that gives an item another SKU; ``Renames`` explains why nothing else changes.
extension LedgerRules {
    static func renameItem<State: LedgerRows>(
        _ command: RenameItem,
        _ state: inout State,
        _ pending: inout PendingLevels,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        guard let key = try state.itemKey(command.sku), var item = try state.item(key) else {
            return .refused(.itemNotFound(command.sku))
        }
        if let refusal = staleness(command.expectedVersion, current: item.version) {
            return .refused(refusal)
        }
        let new = command.newSKU
        guard new != item.sku else {
            return .refused(.malformed("new_sku", "must differ from the item's present SKU"))
        }
        // A till takes a scanned code for a SKU first, so another item's barcode would sell this one.
        if let other = try holder(of: new.text, besides: key, &state), other != item.sku {
            return .refused(.skuTaken(new, by: other))
        }
        let first = item.firstSKU
        item.aliases = item.aliases.filter { $0 != new } + [item.sku]
        guard item.aliases.count <= Item.aliasesMax else {
            let text =
                "must be one of the item's \(Item.aliasesMax) aliases, as it can have no more"
            return .refused(.malformed("new_sku", text))
        }
        pending.reason = Reference(to: item.sku)
        item.sku = new
        item.originalSKU = first == new ? nil : first
        item.version += 1
        state.setItem(item, key: key)
        changes.items.append(key)
        return .version(item.version)
    }
}

extension Request {
    /// Translates the request to first SKUs, and returns what is wrong with it, if anything.
    mutating func admit(_ renames: Renames) -> FieldViolation? {
        // Two SKUs of one item become a repeated one, so the translated request is the one to check.
        if !renames.isEmpty { replaceSKUs(renames.first) }
        return firstViolation()
    }
}
