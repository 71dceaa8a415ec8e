package import Ledger
package import LedgerQueries
package import NIOCore

/// The result of erasing a customer.
package struct Erasure: Equatable, Sendable {
    /// The orders whose recipient was erased, which are none if the customer is unknown or was erased before.
    package var orders: [ReservationID]
    /// A read at this position or later doesn't show the customer.
    package var position: Position
}

/// The reason why an erasure is incomplete; repeating it is always safe.
package enum ErasureFailure: Error, Equatable, Sendable {
    /// The customer's orders couldn't be found out.
    case query(QueryFailure)
    /// A write was refused or not acknowledged.
    case write(SubmitResult)
}

extension LedgerQueryService {
    /// Returns a customer's orders with their recipients, oldest first.
    package func exportCustomer(
        _ customer: CustomerKey,
        _ deadline: NIODeadline
    ) async -> Result<Stamped<[Reservation]>, QueryFailure> {
        await withCheckedContinuation { continuation in
            orders(of: customer, deadline: deadline) { continuation.resume(returning: $0) }
        }
    }
}

extension LedgerNode {
    /// Erases the recipient of each of a customer's orders.
    ///
    /// This node finds the orders, and only their ids enter the log, which therefore never says who asked to be erased.
    package func eraseCustomer(
        _ customer: CustomerKey,
        by actor: Actor,
        using queries: any LedgerQueryService,
        _ deadline: NIODeadline
    ) async -> Result<Erasure, ErasureFailure> {
        let found = await withCheckedContinuation { continuation in
            queries.orderIDs(of: customer, deadline: deadline) {
                continuation.resume(returning: $0)
            }
        }
        var erasure: Erasure
        switch found {
        case .success(let read):
            erasure = Erasure(orders: read.value, position: read.stamp.position)
        case .failure(let failure): return .failure(.query(failure))
        }
        let chunkSize = LedgerLimits.linesMax
        for start in stride(from: 0, to: erasure.orders.count, by: chunkSize) {
            let command = EraseRecipients(orders: Array(erasure.orders[start...].prefix(chunkSize)))
            let request = Request(id: .random(), actor: actor, command: .eraseRecipients(command))
            let result = await submit(request, deadline)
            guard case .answered(let answer) = result, result.isAccepted else {
                return .failure(.write(result))
            }
            erasure.position = answer.position
        }
        return .success(erasure)
    }
}

extension RequestID {
    /// Returns a new id for a request that a node issues itself.
    package static func random() -> RequestID {
        let parts = (0..<2).map { _ in String(UInt64.random(in: 0...UInt64.max), radix: 36) }
        return RequestID(unchecked: parts.joined(separator: "-"))
    }
}
