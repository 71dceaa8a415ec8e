package import Ledger
package import NIOCore
package import NodeInterface

/// The reason why an authenticated caller may not run a command.
package enum CommandAuthorizationError: Error, Sendable {
    /// The caller's role doesn't permit this command.
    case role(AccessGrant)
    /// The command affects a location outside the caller's grant.
    case scope(AccessGrant)
    /// The reservation or transfer that the command names doesn't exist.
    case refused(Refusal)
    /// The node couldn't read which locations the command affects.
    case unreadable(ReadFailure)
}

/// Authorization of commands, shared by gRPC and HTTP.
extension Authorizer {
    /// Checks that the caller's role permits a command, and returns the locations and documents still to be checked.
    ///
    /// Pass the result to ``check(_:of:_:from:on:deadline:_:)``. A denial is counted, and logged under the name
    /// `operation`.
    package func reach(
        of command: Command,
        by grant: AccessGrant,
        _ operation: String,
        from origin: RequestOrigin
    ) throws(CommandAuthorizationError) -> Set<CommandReach> {
        guard let unchecked = grant.reachToCheck(of: command) else {
            recordDenial(.role, of: grant, operation, from: origin)
            throw .role(grant)
        }
        return unchecked
    }

    /// Checks that everything a command affects is at the caller's own locations, and completes with nil if so.
    package func check(
        _ reach: Set<CommandReach>,
        of grant: AccessGrant,
        _ operation: String,
        from origin: RequestOrigin,
        on node: any LedgerNode,
        deadline: NIODeadline,
        _ completion: @escaping @Sendable (CommandAuthorizationError?) -> Void
    ) {
        var unchecked = reach
        guard let next = unchecked.popFirst() else { return completion(nil) }
        let decide: @Sendable ([LocationID]) -> Void = { [unchecked] locations in
            guard locations.allSatisfy(grant.locations.contains) else {
                self.recordDenial(.storeScope, of: grant, operation, from: origin)
                return completion(.scope(grant))
            }
            self.check(
                unchecked,
                of: grant,
                operation,
                from: origin,
                on: node,
                deadline: deadline,
                completion
            )
        }
        // The lookups are linearizable, so they find a document that was just created through another node.
        switch next {
        case .location(let location): decide([location])
        // An agent has only its own location's documents, and the cluster checks the commands that it forwards.
        case _ where node.isStoreAgent: decide([])
        case .reservation(let id):
            node.find(.reservation(id), consistency: .linearizable, deadline: deadline) { read in
                switch read {
                case .failure(let failure): completion(.unreadable(failure))
                case .success(let found):
                    guard let reservation = found.value else {
                        return completion(.refused(.reservationNotFound(id)))
                    }
                    decide(reservation.lines.map(\.location))
                }
            }
        case .origin(let id), .destination(let id):
            node.find(.transfer(id), consistency: .linearizable, deadline: deadline) { read in
                switch read {
                case .failure(let failure): completion(.unreadable(failure))
                case .success(let found):
                    guard let transfer = found.value else {
                        return completion(.refused(.transferNotFound(id)))
                    }
                    if case .origin = next {
                        decide([transfer.from])
                    } else {
                        decide([transfer.to])
                    }
                }
            }
        }
    }
}
