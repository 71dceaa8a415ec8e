package import Ledger
import LedgerDatabase
package import LedgerQueries
package import NIOCore
package import NodeInterface
import Raft
import Replica

/// The queries for sales, orders and customers, whose callers can choose a consistency level.
extension ReplicaNode {
    package func findSale(
        _ number: String,
        consistency: Consistency,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<FoundSale?>, QueryFailure>) -> Void
    ) {
        read(consistency, deadline, completion) { (reader) throws(LedgerQueryError) in
            try SaleFinder(reader).find(number)
        }
    }

    package func findOrder(
        _ number: String,
        consistency: Consistency,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<Reservation?>, QueryFailure>) -> Void
    ) {
        read(consistency, deadline, completion) { (reader) throws(LedgerQueryError) in
            try SaleFinder(reader).findOrder(number)
        }
    }

    package func orders(
        of customer: CustomerKey,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<[Reservation]>, QueryFailure>) -> Void
    ) {
        read(.linearizable, deadline, completion) { (reader) throws(LedgerQueryError) in
            try CustomerFinder(reader).orders(of: customer)
        }
    }

    package func orderIDs(
        of customer: CustomerKey,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<[ReservationID]>, QueryFailure>) -> Void
    ) {
        read(.linearizable, deadline, completion) { (reader) throws(LedgerQueryError) in
            try CustomerFinder(reader).orderIDs(of: customer)
        }
    }

    /// Runs a query once the state satisfies `consistency` and the database has caught up with that state.
    ///
    /// Even a stale read waits for the database, so that it is as fresh as a lookup by id on the same node.
    private func read<Value: Sendable>(
        _ consistency: Consistency,
        _ deadline: NIODeadline,
        _ completion: @escaping @Sendable (Result<Stamped<Value>, QueryFailure>) -> Void,
        _ query: @escaping @Sendable (DatabaseReader) throws(LedgerQueryError) -> (Value, Position)
    ) {
        let checked: @Sendable (Result<Stamped<Value>, QueryFailure>) -> Void = { result in
            completion(result.flatMap { consistency.check(.success($0)).mapError { .read($0) } })
        }
        onLoop { [self] loop in
            loop.reads.whenReadable(consistency, deadline: deadline) { [self] failure in
                if let failure { return completion(.failure(.read(failure))) }
                read(Position(loop.core.appliedIndex.rawValue), deadline, checked, on: nil, query)
            }
        }
    }
}
