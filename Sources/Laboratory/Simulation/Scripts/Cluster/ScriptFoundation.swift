import Raft

/// The result of a scenario's set-up lines: the nodes, and the initial contents of their disks.
struct ScriptFoundation {
    private struct Disk {
        var snapshot = LogPosition.zero
        var terms: [Term] = []
        var term: Term?
        var vote: NodeID?
        var applied: LogIndex?
    }

    /// A known bug to switch on in every core, in debug builds.
    private let knownBug: KnownBug?
    private(set) var voters: [NodeID] = []
    private(set) var learners: [NodeID] = []
    private(set) var spares: [NodeID] = []
    private var disks: [NodeID: Disk] = [:]
    private var settings: [ScriptSetup.Setting: Int] = [:]

    init(knownBug: KnownBug? = nil) { self.knownBug = knownBug }

    /// All nodes, in the order in which commands visit them.
    var names: [NodeID] { voters + learners + spares }

    var electionTicks: Int { settings[.election] ?? 10 }
    var heartbeatTicks: Int { settings[.heartbeat] ?? 1 }

    mutating func take(_ setup: ScriptSetup) {
        switch setup {
        case .nodes(let voters, let learners):
            self.voters = voters
            self.learners = learners
        case .spare(let spares):
            self.spares += spares
        case .log(let nodes, let after, let terms):
            change(nodes) {
                $0.snapshot = after
                $0.terms = terms
            }
        case .term(let nodes, let term): change(nodes) { $0.term = term }
        case .vote(let nodes, let vote): change(nodes) { $0.vote = vote }
        case .applied(let nodes, let index): change(nodes) { $0.applied = index }
        case .set(let setting, let value): settings[setting] = value
        }
    }

    private mutating func change(_ nodes: [ScriptNodes], _ body: (inout Disk) -> Void) {
        for name in nodes.flatMap(resolve) { body(&disks[name, default: Disk()]) }
    }

    /// Resolves nodes in a set-up line, where `all` excludes spares because they start empty.
    private func resolve(_ nodes: ScriptNodes) -> [NodeID] {
        switch nodes {
        case .all: voters + learners
        case .leader: []
        case .named(let name): [name]
        }
    }

    // MARK: - Contradictions

    /// Returns a description of any contradiction in a node's initial disk.
    func fault(of name: NodeID) -> String? {
        let disk = disks[name] ?? Disk()
        guard (disk.snapshot.index == 0) == (disk.snapshot.term == 0) else {
            return "there is no position \(disk.snapshot)"
        }
        var last = disk.snapshot.term
        for term in disk.terms {
            guard term > 0 else { return "no entry has term 0" }
            guard term >= last else { return "the terms in the log of \(name) fall" }
            last = term
        }
        if let term = disk.term, term < last {
            return "the term of \(name) is below that of its last entry"
        }
        let end = disk.snapshot.index.advanced(by: disk.terms.count)
        if let applied = disk.applied, applied < disk.snapshot.index || applied > end {
            return "what \(name) has applied is not in its log"
        }
        return nil
    }

    /// A description of any contradiction in the settings.
    var fault: String? {
        electionTicks > heartbeatTicks
            ? nil : "the election timeout must be longer than the heartbeat interval"
    }

    // MARK: - Nodes

    /// The cluster's initial configuration, which is given to the nodes directly and isn't in the log.
    var configuration: Configuration {
        Configuration(voters: voters, learners: learners) ?? .empty
    }

    func makeNode(_ name: NodeID) throws(RestoreError) -> ScriptNode {
        let disk = disks[name] ?? Disk()
        let entries = disk.terms.enumerated().map { slot, term in
            let index = disk.snapshot.index.next.advanced(by: slot)
            return Self.entry(LogPosition(index: index, term: term))
        }
        let term = disk.term ?? disk.terms.last ?? disk.snapshot.term
        let state = RestoredState(
            configuration: spares.contains(name) ? .empty : configuration,
            hardState: HardState(term: term, vote: disk.vote),
            snapshot: disk.snapshot,
            entries: entries,
            appliedIndex: disk.applied
        )
        return try ScriptNode(raftConfiguration(of: name), restoring: state)
    }

    private func raftConfiguration(of name: NodeID) -> RaftConfiguration {
        var limits = Limits()
        limits.appendEntriesMax = settings[.maxEntries] ?? limits.appendEntriesMax
        limits.inFlightAppendsMax = settings[.inFlight] ?? limits.inFlightAppendsMax
        limits.uncommittedBytesMax = settings[.uncommitted] ?? limits.uncommittedBytesMax
        limits.votersMax = 64
        var configuration = RaftConfiguration(
            id: name,
            electionTicks: electionTicks,
            heartbeatTicks: heartbeatTicks,
            electionDeadlineTicks: 2 * electionTicks...2 * electionTicks,
            limits: limits
        )
        #if KNOWN_BUGS
        configuration.knownBug = knownBug
        #endif
        return configuration
    }

    /// Returns a synthetic entry whose payload depends only on its position.
    static func entry(_ position: LogPosition) -> Entry {
        Entry(
            term: position.term,
            index: position.index,
            kind: .command,
            payload: Array(position.description.utf8)
        )
    }
}
