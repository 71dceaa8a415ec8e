import JournalFeed
import Ledger
import LedgerDatabase
import LedgerVerify
import NIOCore
import Node
import NodeInterface

@testable import LedgerQueries

/// The queries of an in-memory node, which are answered from its journal and from the lists that tests set.
extension LedgerBackedNode: LedgerQueryService {
    func history(
        _ query: HistoryQuery,
        minPosition: Position?,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<HistoryPage>, QueryFailure>) -> Void
    ) {
        let page = stamped { ledger in
            let entries = ledger.journal.filter { row in
                guard case .request(let id) = query.subject,
                    case .request(id, digest: _, actor: _, outcome: _) = row.cause
                else { return false }
                return true
            }
            return HistoryPage(
                entries: entries.map { ledger.entry($0) },
                nextPageToken: nil
            )
        }
        completion(.success(page))
    }

    func list(
        _ table: StoreTable,
        pageSize: Int,
        pageToken: String?,
        minPosition: Position?,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<StoreList>, QueryFailure>) -> Void
    ) {
        guard let list = lists[table] else {
            completion(.failure(.locationNotFound(table.location ?? Shop.nowhere)))
            return
        }
        completion(.success(stamped { _ in list }))
    }

    func retention(
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<RetentionReport>, QueryFailure>) -> Void
    ) {
        completion(.failure(.cancelled))
    }

    func storeSummary(
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<StoreSummary>, QueryFailure>) -> Void
    ) {
        completion(.failure(.cancelled))
    }

    func quarantinedFact(
        _ mark: FactMark,
        minPosition: Position?,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<QuarantinedFact?>, QueryFailure>) -> Void
    ) {
        let found = stamped { ledger -> QuarantinedFact? in
            guard let place = ledger.locationKey(mark.location),
                case .quarantined(let aside)? = ledger.storeRecord(
                    .quarantined(place, mark.epoch, mark.sequence)
                )
            else { return nil }
            return aside
        }
        completion(.success(found))
    }

    /// Returns the changes after the cursor, or an empty batch after 10 ms if there are none.
    func changes(
        after cursor: ChangeCursor,
        of location: LocationID?,
        limit: Int,
        timeout: TimeAmount,
        completion: @escaping @Sendable (Result<ChangeBatch, QueryFailure>) -> Void
    ) {
        let batch = reading { ledger in
            let entries = ledger.journal.filter { row in
                switch cursor {
                case .position(let position): row.position > position
                case .sequence(let sequence): row.sequence > sequence
                }
            }.map { ledger.entry($0) }
            let told = entries.filter { entry in
                location.map { entry.audience.includes($0) } ?? true
            }
            return ChangeBatch(
                changes: told.map(SharedChange.init),
                next: ledger.header.journalSequence,
                position: ledger.header.position,
                applied: ledger.header.position
            )
        }
        guard batch.changes.isEmpty else { return completion(.success(batch)) }
        eventLoop.scheduleTask(in: .milliseconds(10)) { completion(.success(batch)) }
    }

    // MARK: - Unused by these tests

    func levels(
        _ sku: SKU,
        at location: LocationID?,
        asOf moment: AsOf,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<LevelsAsOf>, QueryFailure>) -> Void
    ) {
        completion(.failure(.cancelled))
    }

    func searchItems(
        _ query: ItemSearch,
        minPosition: Position?,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<ItemPage>, QueryFailure>) -> Void
    ) {
        completion(.failure(.cancelled))
    }

    func list(
        _ table: LedgerTable,
        pageSize: Int,
        pageToken: String?,
        minPosition: Position?,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<LedgerTablePage>, QueryFailure>) -> Void
    ) {
        completion(.failure(.cancelled))
    }

    func findSale(
        _ number: String,
        consistency: Consistency,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<FoundSale?>, QueryFailure>) -> Void
    ) {
        completion(.failure(.cancelled))
    }

    func orders(
        of customer: CustomerKey,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<[Reservation]>, QueryFailure>) -> Void
    ) {
        completion(.failure(.cancelled))
    }

    func orderIDs(
        of customer: CustomerKey,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<[ReservationID]>, QueryFailure>) -> Void
    ) {
        completion(.failure(.cancelled))
    }

    func verify(
        progress: @escaping @Sendable (VerifyProgress) -> Void,
        completion: @escaping @Sendable (Result<VerifyReport, QueryFailure>) -> Void
    ) -> VerifyRun? { nil }

    func backup(
        _ consistency: Consistency,
        deadline: NIODeadline,
        report: @escaping @Sendable (BackupEvent) -> Void
    ) -> any BackupRun { preconditionFailure("no test uses this") }
}

extension InMemoryLedgerState {
    /// Returns a journal row with the SKUs and location ids of its movements.
    fileprivate func entry(_ row: JournalRow) -> HistoryEntry {
        let movements = row.movements.compactMap { movement -> NamedMovement? in
            guard let sku = item(movement.key.item)?.sku,
                let location = location(movement.key.location)?.id
            else { return nil }
            return NamedMovement(sku: sku, location: location, movement: movement)
        }
        return HistoryEntry(row: row, movements: movements)
    }
}
