package import Ledger
import Synchronization

/// The access grants that this node has applied, readable from any thread.
package final class GrantTable: Sendable {
    private struct Grants {
        /// As the ledger keeps them, so that one row can take another's place.
        var rows = [[AccessGrant]](repeating: [], count: StoreRecordKey.accessRows)
        var byName: [Ledger.Actor: AccessGrant] = [:]
        var byToken: [TokenDigest: Ledger.Actor] = [:]
        /// Who has the token of this machine, which no ledger knows.
        var local: (token: TokenDigest, grant: AccessGrant)?
        var onFirstGrant: (@Sendable () -> Void)?

        mutating func put(_ next: [AccessGrant], in row: Int) {
            for grant in rows[row] {
                byName[grant.name] = nil
                // The same token may have been given to another name since.
                for token in grant.tokens where byToken[token] == grant.name {
                    byToken[token] = nil
                }
            }
            for grant in next {
                byName[grant.name] = grant
                for token in grant.tokens { byToken[token] = grant.name }
            }
            rows[row] = next
        }
    }

    private let grants = Mutex(Grants())

    package init() {}

    /// Lets in, as an admin, whoever can read a file on the node's own machine.
    package func admit(_ token: TokenDigest, as name: Ledger.Actor) {
        let grant = AccessGrant(name: name, role: .admin, locations: [], tokens: [token])
        grants.withLock { $0.local = (token, grant) }
    }

    /// Takes what the ledger has in one of its rows now.
    package func take(_ record: StoreRecord?, of row: Int) {
        var next: [AccessGrant] = []
        if case .access(let stored)? = record { next = stored }
        let onFirstGrant = grants.withLock { grants in
            let wasEmpty = grants.byName.isEmpty
            grants.put(next, in: row)
            return wasEmpty && !next.isEmpty ? grants.onFirstGrant : nil
        }
        onFirstGrant?()
    }

    /// Calls `observer` at once if the ledger has grants, and whenever a ledger without any gets one.
    package func whenGranted(_ observer: @escaping @Sendable () -> Void) {
        let hasGrants = grants.withLock { grants in
            grants.onFirstGrant = observer
            return !grants.byName.isEmpty
        }
        if hasGrants { observer() }
    }

    /// The number of names that have access.
    package var count: Int { grants.withLock { $0.byName.count } }

    /// Takes all there are in the place of those before: a store's agent has no ledger's rows.
    package func take(all: [AccessGrant]) {
        grants.withLock { $0.put(all, in: 0) }
    }

    /// Who shows a token; nil when nobody is known by it.
    package func grant(token: TokenDigest) -> AccessGrant? {
        grants.withLock { grants in
            if let local = grants.local, local.token == token { return local.grant }
            return grants.byToken[token].flatMap { grants.byName[$0] }
        }
    }

    /// What somebody may do by name.
    package func grant(named name: Ledger.Actor) -> AccessGrant? {
        grants.withLock { $0.byName[name] }
    }

    /// All of them, by name.
    package var all: [AccessGrant] {
        grants.withLock { $0.byName.values.sorted { $0.name < $1.name } }
    }
}
