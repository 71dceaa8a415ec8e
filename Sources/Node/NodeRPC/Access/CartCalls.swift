import Access
import Carts
import Ledger
import LedgerAPI
import NIOCore
import NodeInterface

/// Commands that carry a cart's secret, which go through the same `CartService` as `POST /v1/holds`.
extension LedgerServices {
    func submit(
        _ incoming: [IncomingRequest],
        ofCart secret: String,
        by grant: AccessGrant?,
        from origin: RequestOrigin,
        _ deadline: NIODeadline,
        _ completion: @escaping @Sendable (Int, CommandResult) -> Void
    ) {
        guard let carts, let token = CartToken(secret) else {
            let text =
                carts == nil
                ? "is not accepted by a store's agent; send a cart's commands to a node"
                : CartToken.requirement
            let problem = Problem(InvalidRequest(field: CartToken.metadataName, text))
            for index in incoming.indices { completion(index, .failed(problem)) }
            return
        }
        let isVisitor = grant?.name ?? .anonymous == .anonymous
        let cart = Cart(owner: token.owner, isVisitor: isVisitor, address: origin.address)
        // Cap the deadline, because visitors' limits count a hold until this deadline plus its lifetime has passed.
        let deadline = min(deadline, .now() + limits.timeout)
        Task {
            // Submit in sequence, because a command may change a hold that an earlier command creates.
            for (index, one) in incoming.enumerated() {
                do throws(CartRefusal) {
                    guard NIODeadline.now() < deadline else { throw .unreadable(.overloaded) }
                    let submitted = try await carts.submit(
                        one.request,
                        of: cart,
                        validateOnly: one.validateOnly,
                        deadline: deadline
                    )
                    completion(index, result(submitted))
                } catch {
                    completion(index, .failed(problem(error)))
                }
            }
        }
    }

    private func problem(_ refusal: CartRefusal) -> Problem {
        switch refusal {
        case .invalid(let field, let text): Problem(InvalidRequest(field: field, text))
        case .holdNotFound(let id): Problem(.reservationNotFound(id))
        case .holdExists:
            Problem(reason: .reservationExists, message: "a hold with this id already exists")
        case .tooManyHolds(let advice, let sku):
            Problem(
                reason: .tooManyHolds,
                message: advice,
                metadata: sku.map { [MetadataName.sku: $0.text] } ?? [:],
                retryDelay: Reason.tooManyHolds.retryAfter.map { Milliseconds(UInt64($0) * 1_000) }
            )
        case .unreadable(let failure): problem(failure)
        }
    }
}
