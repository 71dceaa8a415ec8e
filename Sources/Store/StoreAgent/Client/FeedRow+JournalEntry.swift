import AgentCore
import Ledger
import LedgerClient

extension FeedRow {
    /// Extracts the part of a journal entry that concerns `location`, or returns nil if no part does.
    init?(_ entry: JournalEntry, at location: LocationID) {
        self.init(position: entry.position, logTime: entry.logTime)
        if let mark = entry.fact?.mark, mark.location == location { fact = mark }
        for movement in entry.movements where movement.location == location {
            levels.append(
                LevelView(
                    sku: movement.sku,
                    location: location,
                    level: StockLevel(movement.balance)
                )
            )
        }
        isCount = entry.kind == "COUNT" && !levels.isEmpty
        isReportOfMissing = entry.kind == "REPORT_MISSING" && !levels.isEmpty
        if entry.kind == "RESERVE", !levels.isEmpty {
            replacedHold = entry.document.flatMap { ReservationID($0.text) }
        }
        switch entry.result {
        case .done(let outcome): take(outcome, entry, at: location)
        case .expired(let found), .cured(let found, by: _): take(found, at: location)
        case .refused, .unknown: break
        }
        if isEmpty { return nil }
    }

    private mutating func take(
        _ outcome: Outcome,
        _ entry: JournalEntry,
        at location: LocationID
    ) {
        switch outcome {
        case .version where ["UPSERT_ITEM", "RENAME_ITEM", "CHANGE_UNIT"].contains(entry.kind):
            editedItem = entry.document.flatMap { SKU($0.text) }
            changesUnit = entry.kind == "CHANGE_UNIT"
        case .offer(let found) where found.location == location: offer = found
        case .reservation(let found): take(found, at: location)
        case .transfer(let found) where [found.from, found.to].contains(location):
            transfer = found
        case .purchaseOrder(let found) where found.location == location: purchaseOrder = found
        case .allotments(let epoch, let views) where entry.document?.text == location.text:
            allotments = Allotments(
                epoch: epoch,
                views: views,
                isRecall: entry.kind == "RECALL_ALLOTMENT"
            )
        case .store(let agent) where agent.location == location: store = agent
        case .erased(let orders): erasedOrders = orders
        default: break
        }
    }

    private mutating func take(_ found: Reservation, at location: LocationID) {
        guard found.concerns(location) else { return }
        reservation = found
    }
}

extension StockLevel {
    /// Creates a level from a journal entry's quantities, which are all that an agent needs.
    fileprivate init(_ buckets: JournalEntry.Buckets) {
        self.init()
        onHand = buckets.onHand
        reserved = buckets.reserved
        allotted = buckets.allotted
        unavailable = buckets.unavailable
        incoming = buckets.incoming
    }
}
