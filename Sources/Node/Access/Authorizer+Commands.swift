package import Ledger
package import NIOCore
package import NodeInterface

/// The reason why an authenticated caller may not run a command.
package enum CommandAuthorizationError: Error, Sendable {
    /// The role is for other things.
    case role(AccessGrant)
    /// It is about goods of another store.
    case scope(AccessGrant)
    /// What it is about doesn't exist.
    case refused(Refusal)
    /// Nobody can say now what it is about.
    case unreadable(ReadFailure)
}

/// Who may have which command done, whatever port it came to.
extension Authorizer {
    /// What is left to be looked at by ``check(_:of:_:from:on:deadline:_:)`` before a command may be done.
    ///
    /// Whoever may not is counted; the log names what was `operation`.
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

    /// Whether all that a command reaches is at the caller's own locations; told nil then.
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
        // What somebody took elsewhere a moment ago is there, too.
        switch next {
        case .location(let location): decide([location])
        // It has but its own location's documents, and those of others are the cluster's to judge.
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
