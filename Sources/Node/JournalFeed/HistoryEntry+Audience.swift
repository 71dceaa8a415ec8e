package import Ledger
import LedgerQueries

/// The locations whose subscribers must receive a change.
package enum ChangeAudience: Equatable, Sendable {
    /// The change concerns all locations, as an edit of an item does.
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
    /// The locations whose agents need this row.
    ///
    /// A row concerns a location if it changes the location itself, or its stock, reservations, offers or agent. An
    /// edit of an item concerns all locations, and so does an erasure, whose row doesn't say where its orders are.
    package var audience: ChangeAudience {
        var locations = Set(movements.map(\.location))
        switch row.cause {
        case .fact(let trace, actor: _, outcome: _): locations.insert(trace.mark.location)
        case .cure(_, let mark): locations.insert(mark.location)
        case .request, .part, .expiry: break
        }
        if let reservation = row.reservation {
            locations.formUnion(reservation.lines.map(\.location))
            locations.formUnion(reservation.routing?.formerLocations ?? [])
        } else if row.concernsAllLocations {
            return .everybody
        } else {
            locations.formUnion(row.edited)
        }
        return .locations(locations)
    }
}

extension JournalRow {
    fileprivate var concernsAllLocations: Bool {
        switch outcome {
        case .version?: kind.effect == .setsItem
        case .erased?: true
        default: false
        }
    }

    /// The locations that this row changed without a stock movement; for most refusals there are none.
    fileprivate var edited: [LocationID] {
        switch outcome {
        // These rows store the location's id in `document`.
        case .version?, .allotments?: document.map { [LocationID(unchecked: $0.text)] } ?? []
        case .offer(let offer)?: [offer.location]
        case .levels(let views)?: views.map(\.location)
        case .counted(let applied, let outdated)?: (applied + outdated).map(\.location)
        case .transfer(let transfer)?: [transfer.from, transfer.to]
        case .sale(let sale)?: sale.lines.map(\.location)
        case .store(let agent)?: [agent.location]
        case .facts(let receipt)?: [receipt.location]
        case .refused(.forked(let store, sequence: _))?: [store]
        case .purchaseOrder(let order)?: [order.location]
        case .reservation?, .supplier?, .done?, .erased?, .batch?, .refused?, nil: []
        }
    }
}
