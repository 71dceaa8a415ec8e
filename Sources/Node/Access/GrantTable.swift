package import Ledger
import Synchronization

/// The access grants that this node has applied, readable from any thread.
package final class GrantTable: Sendable {
    private struct Grants {
        /// The grants, grouped into the same rows as in the ledger, so that a changed row can be replaced whole.
        var rows = [[AccessGrant]](repeating: [], count: StoreRecordKey.accessRowsWithTills)
        var byName: [Ledger.Actor: AccessGrant] = [:]
        /// The row that has each name now.
        ///
        /// A name's old row may be replaced after its new one.
        var rowByName: [Ledger.Actor: Int] = [:]
        var byToken: [TokenDigest: Ledger.Actor] = [:]
        /// The local admin token of this machine, which isn't stored in the ledger.
        var local: (token: TokenDigest, grant: AccessGrant)?
        var onFirstGrant: (@Sendable () -> Void)?

        /// The number of grants that turn roles on, which those of tills don't.
        var count: Int { rows.prefix(StoreRecordKey.accessRows).reduce(0) { $0 + $1.count } }

        mutating func put(_ next: [AccessGrant], in row: Int) {
            for grant in rows[row] where rowByName[grant.name] == row { remove(grant.name) }
            for grant in next {
                remove(grant.name)
                (byName[grant.name], rowByName[grant.name]) = (grant, row)
                for token in grant.tokens { byToken[token] = grant.name }
            }
            rows[row] = next
        }

        private mutating func remove(_ name: Ledger.Actor) {
            rowByName[name] = nil
            // Skip a token that has since been given to another name.
            for token in byName.removeValue(forKey: name)?.tokens ?? [] where byToken[token] == name
            {
                byToken[token] = nil
            }
        }
    }

    private let grants = Mutex(Grants())
    private let hasHadGrants = Atomic(false)
    private let isPending = Atomic(false)

    package init() {}

    /// Whether the ledger has ever had a grant, or may have one that the node hasn't applied yet.
    package var isRestricted: Bool {
        // `take` sets `hasHadGrants` before the table becomes complete, so this order of reads leaves no gap.
        !isComplete || hasHadGrants.load(ordering: .acquiring)
    }

    /// Whether the table has every grant that the node's own files hold.
    package var isComplete: Bool {
        get { !isPending.load(ordering: .acquiring) }
        set { isPending.store(!newValue, ordering: .releasing) }
    }

    /// Grants admin access to the local token, which is kept in a file on the node's own machine.
    package func admit(_ token: TokenDigest, as name: Ledger.Actor) {
        let grant = AccessGrant(name: name, role: .admin, locations: [], tokens: [token])
        grants.withLock { $0.local = (token, grant) }
    }

    /// Replaces the grants of one row with that row's current record from the ledger.
    package func take(_ record: StoreRecord?, of row: Int) {
        var next: [AccessGrant] = []
        if case .access(let stored)? = record {
            next = stored
            // A row remains after its last grant is revoked, so even an empty one counts.
            if row < StoreRecordKey.accessRows { hasHadGrants.store(true, ordering: .releasing) }
        }
        let onFirstGrant = grants.withLock { grants in
            let wasEmpty = grants.count == 0
            grants.put(next, in: row)
            return wasEmpty && grants.count > 0 ? grants.onFirstGrant : nil
        }
        onFirstGrant?()
    }

    /// Calls `observer` at once if the ledger has grants, and whenever a ledger without any gets one.
    package func whenGranted(_ observer: @escaping @Sendable () -> Void) {
        let hasGrants = grants.withLock { grants in
            grants.onFirstGrant = observer
            return grants.count > 0
        }
        if hasGrants { observer() }
    }

    /// The number of names that have access, apart from tills that have connected by a code.
    package var count: Int { grants.withLock { $0.count } }

    /// Replaces all grants at once, for a store's agent, which receives them as a list rather than as ledger rows.
    package func take(all: [AccessGrant]) {
        grants.withLock { $0.put(all, in: 0) }
    }

    /// Returns the grant to which a token belongs, or nil if the token is unknown.
    package func grant(token: TokenDigest) -> AccessGrant? {
        grants.withLock { grants in
            if let local = grants.local, local.token == token { return local.grant }
            return grants.byToken[token].flatMap { grants.byName[$0] }
        }
    }

    package func grant(named name: Ledger.Actor) -> AccessGrant? {
        grants.withLock { $0.byName[name] }
    }

    /// All grants, sorted by name.
    package var all: [AccessGrant] {
        grants.withLock { $0.byName.values.sorted { $0.name < $1.name } }
    }
}
