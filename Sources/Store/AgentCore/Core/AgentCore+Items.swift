import Ledger

/// Fetches edited items in batches, because the feed reports only that an item was edited, not its new content.
extension AgentCore {
    mutating func note(edited sku: SKU, at position: Position) {
        staged.set(.number(Int64(clamping: position.rawValue)), AgentKey(.stale, sku.text))
    }

    mutating func pumpItems() throws(Rows.Failure) {
        let isInFlight = link.has { if case .items = $0 { true } else { false } }
        guard !isInFlight, session == nil else { return }
        try flush()
        let edited = try staged.records(.stale, after: nil, limit: ClusterCall.itemsMax).compactMap
        {
            entry -> EditedItem? in
            guard case .number(let position) = entry.record else { return nil }
            return EditedItem(sku: SKU(unchecked: entry.name), position: position)
        }
        guard let latest = edited.map(\.position).max() else { return }
        let least = Position(settings.has(.readsLaggingNode) ? 0 : UInt64(clamping: latest))
        call(.items(edited), .items(edited.map(\.sku), atLeast: least))
    }

    mutating func take(_ items: [Item], for edited: ArraySlice<EditedItem>) throws(Rows.Failure) {
        for item in items where try self.item(item.firstSKU)?.version ?? 0 < item.version {
            let sku = item.firstSKU
            if try self.item(sku)?.state ?? .active != item.state { review.add(sku) }
            if measures[sku] != item.measure { try endWaits { $0 == sku } }
            if renames.unitChanges(of: sku) != item.unitChanges { try doubtAllotment(of: sku) }
            staged.set(.item(item), AgentKey(.item, sku.text))
            for name in item.skus { try set(item.measure, of: name) }
            list(ifRenamed: item)
            renames.note(item)
        }
        for edit in edited {
            let flag = AgentKey(.stale, edit.sku.text)
            // An item that was edited again in the meantime stays flagged, and is fetched again.
            guard try number(flag) == edit.position else { continue }
            staged.set(nil, flag)
            if awaitedUnits.remove(edit.sku) != nil { review.add(edit.sku) }
        }
    }
}

/// An item to fetch, and the log position of its last edit.
struct EditedItem: Equatable, Sendable {
    let sku: SKU
    let position: Int64
}
