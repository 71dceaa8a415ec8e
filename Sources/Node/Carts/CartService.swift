package import Access
package import Ledger
package import Logging
package import NIOCore
package import NodeInterface
import Synchronization

/// A cart that sends a command.
package struct Cart: Sendable {
    /// The owner id derived from the cart's secret.
    let owner: Owner
    /// Whether the caller is anonymous, in which case the ``VisitorLimits`` apply.
    let isVisitor: Bool
    let address: IPAddress?

    package init(owner: Owner, isVisitor: Bool, address: IPAddress?) {
        self.owner = owner
        self.isVisitor = isVisitor
        self.address = address
    }
}

/// The single path by which carts' commands reach the ledger.
///
/// gRPC and HTTP share one instance per node, so both apply the same rules and count visitors' holds together.
package final class CartService: Sendable {
    private let node: any LedgerNode
    /// The limiter for visitors' holds; nil if no limits are set.
    private let visitors: VisitorHoldLimiter?
    private let inFlightMax: Int
    private let inFlight = Atomic<Int>(0)

    package init(node: any LedgerNode, limits: VisitorLimits, inFlightMax: Int, logger: Logger) {
        self.node = node
        self.inFlightMax = inFlightMax
        visitors = VisitorHoldLimiter(node: node, limits: limits, logger: logger)
    }

    /// The metrics of visitors' holds.
    package var samples: [NodeMetrics.Sample] { visitors?.samples ?? [] }

    /// Submits a cart's request if the rules, the hold's owner and the limits allow it.
    package func submit(
        _ original: Request,
        of cart: Cart,
        validateOnly: Bool = false,
        deadline: NIODeadline
    ) async throws(CartRefusal) -> SubmitResult {
        let (restricted, changed) = try CartRules.restrict(
            original,
            to: cart.owner,
            isVisitor: cart.isVisitor,
            node.measures
        )
        let request = cart.isVisitor ? restricted.askedByVisitor : restricted
        let count = inFlight.add(1, ordering: .relaxed).newValue
        defer { inFlight.subtract(1, ordering: .relaxed) }
        guard count <= inFlightMax else { return .overloaded }
        var hold: Reservation?
        if let changed { hold = try await find(changed, ownedBy: cart.owner, deadline) }
        if validateOnly { return await node.validate(request, deadline) }
        do {
            return try await submitWithinLimits(request, of: cart, changing: hold, deadline)
        } catch {
            guard case .tooManyHolds = error else { throw error }
            // Another node may have accepted this request, and its retry must get the same answer.
            switch await node.validate(request, deadline) {
            case .answered(var answer) where answer.replayed:
                answer.validated = false
                return .answered(answer)
            case .unreadable(let failure): throw .unreadable(failure)
            default: throw error
            }
        }
    }

    private func submitWithinLimits(
        _ request: Request,
        of cart: Cart,
        changing hold: Reservation?,
        _ deadline: NIODeadline
    ) async throws(CartRefusal) -> SubmitResult {
        var client: String { cart.address?.client ?? "" }
        if case .confirm = request.command, cart.isVisitor, let hold, let visitors {
            return try await visitors.confirm(hold, of: client, by: deadline) {
                await node.submit(request, deadline)
            }
        }
        // An authenticated caller's new hold isn't counted, but its other commands may end a visitor's hold.
        let visitors = hold == nil && !cart.isVisitor ? nil : visitors
        if case .reserve(let reserve) = request.command {
            try await visitors?.reserveCapacity(for: reserve, of: client, by: deadline)
        }
        let result = await node.submit(request, deadline)
        visitors?.record(result, of: request.command, by: deadline)
        return result
    }

    /// Returns a hold that belongs to `owner`; another owner's hold looks like a missing one.
    ///
    /// A hold's owner never changes, so a stale read is enough if it finds the hold.
    private func find(
        _ id: ReservationID,
        ownedBy owner: Owner,
        _ deadline: NIODeadline
    ) async throws(CartRefusal) -> Reservation {
        for consistency in [Consistency.stale, .linearizable] {
            switch await node.reservation(id, consistency, deadline) {
            case .success(let read):
                guard let found = read.value else { continue }
                if found.owner == owner { return found }
                throw .holdNotFound(id)
            case .failure(let failure): throw .unreadable(failure)
            }
        }
        throw .holdNotFound(id)
    }
}
