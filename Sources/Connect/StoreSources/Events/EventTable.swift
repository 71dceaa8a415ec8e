import Debezium

/// One section of the settings, as it picks its rows from Debezium's events.
struct EventTable: Sendable {
    let section: String
    /// The table's name as the settings write it.
    let name: String
    /// The columns that identify a row.
    let key: [String]
    let filter: RowFilter
    let wanted: WantedTable

    init<Kind>(_ mapping: Mapping<Kind>, key: [String], sku: String) {
        (section, name, filter, wanted) = (
            Kind.section, mapping.origin, mapping.filter, mapping.wanted
        )
        // A SKU identifies a row only among those that the filter admits.
        self.key = key == [sku] ? key + filter.columns : key
    }

    /// Returns the name of a row's record, or nil if the row lacks a part of its key.
    func recordName(_ row: SourceRow) -> String? {
        let parts = key.compactMap { row[$0] }
        guard parts.count == key.count else { return nil }
        return "\(Record.row)\(section)/" + parts.joined(separator: "\u{1F}")
    }

    /// Returns an event of this table as changes to one row each, because an update may give a row another key.
    func changes(in event: ChangeEvent) -> [ChangeEvent] {
        guard event.operation != .other, event.isOf(name) else { return [] }
        guard event.operation == .update, let old = recordName(SourceRow(event.before)),
            old != recordName(event.row)
        else { return [event] }
        var (removal, insertion) = (event, event)
        (removal.operation, removal.after, removal.afterDigest) = (.delete, [:], nil)
        (insertion.operation, insertion.before, insertion.beforeDigest) = (.create, [:], nil)
        return [removal, insertion]
    }

    /// Returns false if the event can't be about a row that is or was the store's.
    func mayConcern(_ event: ChangeEvent) -> Bool {
        guard event.isOf(name) else { return false }
        // The old values of other columns than the key may be missing or made up.
        let isKeyed = filter.columns.allSatisfy(key.contains)
        switch event.operation {
        case .create, .snapshot: return filter.admits(event.row)
        case .update where isKeyed: return changes(in: event).contains { filter.admits($0.row) }
        default: return true
        }
    }
}

extension SourceSettings {
    /// The tables in the order in which an event is read, because an item must exist before its stock.
    var eventTables: [EventTable] {
        [
            products.map { EventTable($0, key: [$0.columns.sku], sku: $0.columns.sku) },
            balances.map { EventTable($0, key: $0.columns.key, sku: $0.columns.sku) },
            movements.map { EventTable($0, key: $0.columns.key, sku: $0.columns.sku) },
        ].compactMap(\.self)
    }
}

extension ChangeEvent {
    /// The row that the event is about.
    var row: SourceRow { SourceRow(operation == .delete ? before : after) }
}
