import Ledger
import Raft

/// The cluster's committed log, up to the highest index that any node has known to be committed.
struct CommittedLog: Sendable {
    private(set) var trail = LogTrail()
    private(set) var entries: [Entry] = []
    /// For each entry, the term in which it was first known to be committed.
    private var committedIn: [Term] = []
    /// The committed configurations, not including the bootstrap configuration.
    private(set) var configurations: [LoggedConfiguration] = []
    private let bootstrapConfiguration: Configuration

    init(bootstrapConfiguration: Configuration) {
        self.bootstrapConfiguration = bootstrapConfiguration
    }

    /// The latest committed configuration.
    var configuration: Configuration {
        configurations.last?.configuration ?? bootstrapConfiguration
    }
    var configurationIndex: LogIndex { configurations.last?.index ?? 0 }

    var pacesExpiry: Bool { configuration.level >= FeatureVersion.pacedExpiry.rawValue }

    var lastIndex: LogIndex { trail.lastIndex }

    /// Checks a node's committed prefix against this log, and extends this log if the node has committed more.
    /// - Returns: Whether this log grew.
    mutating func extend(
        through index: LogIndex,
        of log: LogTrail,
        in term: Term,
        _ registry: LogRegistry
    ) throws(Violation) -> Bool {
        let known = min(index, lastIndex)
        guard log.hash(at: known) == trail.hash(at: known) else {
            throw Violation(.oneHistory, "two logs are committed up to \(known), and differ")
        }
        guard index > lastIndex else { return false }
        while lastIndex < index {
            let next = lastIndex.next
            guard let hash = log.hash(at: next), let entry = registry.entry(at: next, hash: hash)
            else {
                throw Violation(.oneHistory, "\(index) is committed in a log without it")
            }
            trail.append(hash, term: entry.term)
            entries.append(entry)
            committedIn.append(term)
            if entry.kind == .configuration { try change(to: entry) }
            if entry.kind == .command { try checkPace(of: entry) }
        }
        return true
    }

    /// Checks that no paced entry is committed below the feature version for it, where a member may be unable to read
    /// it.
    private func checkPace(of entry: Entry) throws(Violation) {
        guard !pacesExpiry,
            (try? LedgerEntry.decode(entry.payload.span.bytes))?.featureVersion ?? .first
                >= .pacedExpiry
        else { return }
        throw Violation(
            .levels,
            "\(entry.index) is paced at feature version \(configuration.level)"
        )
    }

    /// Checks a configuration change, in which any majorities of the old and the new configuration must overlap.
    private mutating func change(to entry: Entry) throws(Violation) {
        guard let logged = LoggedConfiguration(entry) else {
            throw Violation(.oneChange, "the configuration at \(entry.index) can't be read")
        }
        let next = logged.configuration
        let isSafe =
            switch (configuration.isJoint, next.isJoint) {
            case (false, false): configuration.voters == next.voters
            case (false, true): configuration.voters == next.outgoing
            case (true, false): configuration.voters == next.voters
            case (true, true): configuration == next
            }
        guard isSafe else {
            throw Violation(.oneChange, "\(next) follows \(configuration) at \(entry.index)")
        }
        guard next.level >= configuration.level else {
            throw Violation(.levels, "feature version \(next.level) follows \(configuration.level)")
        }
        guard entry.index == 1 || next.ledger == configuration.ledger else {
            throw Violation(
                .oneLedger,
                "\(next.ledger) follows \(configuration.ledger) at \(entry.index)"
            )
        }
        try checkIdentities(in: next)
        configurations.append(logged)
    }

    private func checkIdentities(in next: Configuration) throws(Violation) {
        for voter in next.members where next.isVoter(voter) {
            guard next.address(of: voter) == configuration.address(of: voter) else {
                throw Violation(.memberIdentity, "the address of the voter \(voter) changed")
            }
        }
        for earlier in [bootstrapConfiguration] + configurations.map(\.configuration) {
            for voter in earlier.voters where !next.isMember(voter) && !next.retired.contains(voter)
            {
                throw Violation(.memberIdentity, "the name of the former voter \(voter) is free")
            }
        }
    }

    func entry(at index: LogIndex) -> Entry? {
        let offset = Int(index.rawValue) - 1
        return entries.indices.contains(offset) ? entries[offset] : nil
    }

    /// Checks that a new leader has every entry that was committed in earlier terms.
    func check(leader log: LogTrail, of term: Term) throws(Violation) {
        // A binary search works because `committedIn` never decreases.
        var low = 0
        var high = committedIn.count
        while low < high {
            let middle = (low + high) / 2
            if committedIn[middle] < term { low = middle + 1 } else { high = middle }
        }
        let owed = LogIndex(UInt64(low))
        guard log.hash(at: owed) == trail.hash(at: owed) else {
            throw Violation(
                .leaderCompleteness,
                "the leader of term \(term) has a log to \(log.lastIndex) that differs from what "
                    + "was committed up to \(owed)"
            )
        }
    }
}
