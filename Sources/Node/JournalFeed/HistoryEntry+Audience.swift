package import Ledger
import LedgerQueries

/// The locations whose followers must receive a change.
package enum ChangeAudience: Equatable, Sendable {
    /// Items are everywhere.
    case everybody
    case locations(Set<LocationID>)

    package func includes(_ location: LocationID) -> Bool {
        switch self {
        case .everybody: true
        case .locations(let locations): locations.contains(location)
        }
    }
}

extension HistoryEntry {
    /// Whose agents have to know of the row: it is about goods or promises at these locations, about a
    /// location itself, its offers or its agent, or about an item.
    package var audience: ChangeAudience {
        var locations = Set(movements.map(\.location))
        switch row.cause {
        case .fact(let trace, actor: _, outcome: _): locations.insert(trace.mark.location)
        case .cure(_, let mark): locations.insert(mark.location)
        case .request, .part, .expiry: break
        }
        if let reservation = row.reservation {
            locations.formUnion(reservation.lines.map(\.location))
        } else if row.isEditOfItem {
            return .everybody
        } else {
            locations.formUnion(row.edited)
        }
        return .locations(locations)
    }
}

extension JournalRow {
    fileprivate var isEditOfItem: Bool {
        if case .version? = outcome { kind == .upsertItem } else { false }
    }

    /// Where something changed that nothing moved for; refusals have changed nothing.
    fileprivate var edited: [LocationID] {
        switch outcome {
        // The row has the location's name as its document.
        case .version?, .allotments?: document.map { [LocationID(unchecked: $0.text)] } ?? []
        case .offer(let offer)?: [offer.location]
        case .levels(let views)?: views.map(\.location)
        case .counted(let applied, let outdated)?: (applied + outdated).map(\.location)
        case .transfer(let transfer)?: [transfer.from, transfer.to]
        case .sale(let sale)?: sale.lines.map(\.location)
        case .store(let agent)?: [agent.location]
        case .facts(let receipt)?: [receipt.location]
        case .refused(.forked(let store, sequence: _))?: [store]
        case .reservation?, .done?, .batch?, .refused?, nil: []
        }
    }
}
