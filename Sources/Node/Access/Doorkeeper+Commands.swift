package import Ledger
package import NIOCore
package import NodeInterface

/// Why somebody who is known may not have a command done.
package enum CommandObjection: Error, Sendable {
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
extension Doorkeeper {
    /// What is left to be looked at by ``check(_:of:_:from:on:deadline:_:)`` before a command may be done.
    ///
    /// Whoever may not is counted; the log names what was `asked`.
    package func reach(
        of command: Command,
        by grant: AccessGrant,
        _ asked: String,
        from origin: RequestOrigin
    ) throws(CommandObjection) -> Set<CommandReach> {
        guard let rest = grant.reachToCheck(of: command) else {
            note(.role, of: grant, asked, from: origin)
            throw .role(grant)
        }
        return rest
    }

    /// Whether all that a command reaches is at the caller's own locations; told nil then.
    package func check(
        _ reach: Set<CommandReach>,
        of grant: AccessGrant,
        _ asked: String,
        from origin: RequestOrigin,
        on node: any LedgerNode,
        deadline: NIODeadline,
        _ completion: @escaping @Sendable (CommandObjection?) -> Void
    ) {
        var rest = reach
        guard let next = rest.popFirst() else { return completion(nil) }
        let decide: @Sendable ([LocationID]) -> Void = { [rest] places in
            guard places.allSatisfy(grant.locations.contains) else {
                self.note(.storeScope, of: grant, asked, from: origin)
                return completion(.scope(grant))
            }
            self.check(
                rest,
                of: grant,
                asked,
                from: origin,
                on: node,
                deadline: deadline,
                completion
            )
        }
        // What somebody took elsewhere a moment ago is there, too.
        switch next {
        case .location(let place): decide([place])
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
