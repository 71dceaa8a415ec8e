import Raft

/// Checks Raft's safety properties after each step of each node.
///
/// The entries and applied indexes of the set-up are trusted. Once a message has been injected, the checks that depend
/// on which node holds which entry are skipped. The checks for one leader per term, log matching and monotonic counters
/// always run.
struct ScriptInvariants {
    /// An entry's content when it was first seen, with the term of the entry before it.
    private struct Origin: Hashable {
        let previous: Term?
        let kind: EntryKind
        let payload: [UInt8]
    }

    /// A committed entry, and a term in which it was known to be committed.
    ///
    /// Leaders of that term and later terms must have the entry. A leader of an earlier term may lack it, even if it is
    /// elected afterwards.
    private struct Commit {
        let entry: Entry
        let term: Term
    }

    /// The first invariant violation, if any.
    private(set) var violation: String?
    /// Whether a message has been injected in this scenario.
    private(set) var hasMadeUp = false
    /// The entries that some node has known to be committed.
    private var committed: [LogIndex: Commit] = [:]
    private var leaders: [Term: NodeID] = [:]
    private var votes: [NodeID: [Term: NodeID]] = [:]
    private var durableTerms: [NodeID: Term] = [:]
    /// The entries seen at each position, of which there may be several if the set-up says so.
    private var origins: [LogPosition: Set<Origin>] = [:]
    private var believed: Set<LogPosition> = []

    // MARK: - Trusted input

    /// Trusts a node's initial state without checking it.
    mutating func believe(_ node: ScriptNode) {
        var previous: Term? = node.disk.snapshot.term
        for entry in node.disk.entries {
            believe(entry, after: previous)
            previous = entry.term
        }
        durableTerms[node.id] = node.disk.hardState.term
        noteVote(of: node)
    }

    /// Trusts an injected message as if a node had sent it.
    mutating func believe(_ message: Message) {
        hasMadeUp = true
        guard case .append(let append) = message else { return }
        var previous: Term? = append.previous.term
        for entry in append.entries {
            believe(entry, after: previous)
            previous = entry.term
        }
    }

    private mutating func believe(_ entry: Entry, after previous: Term?) {
        believed.insert(entry.position)
        origins[entry.position, default: []].insert(
            Origin(previous: previous, kind: entry.kind, payload: entry.payload)
        )
    }

    /// Returns the entry seen at a position, if exactly one has been seen.
    func entry(at position: LogPosition) -> Entry? {
        guard let found = origins[position], found.count == 1, let origin = found.first else {
            return nil
        }
        return Entry(
            term: position.term,
            index: position.index,
            kind: origin.kind,
            payload: origin.payload
        )
    }

    /// Returns whether some node has known the position to be committed.
    func isCommitted(_ position: LogPosition) -> Bool {
        committed[position.index]?.entry.term == position.term
    }

    // MARK: - Checks

    /// Checks every invariant that a node's step may have broken.
    mutating func check(
        _ before: Status,
        _ node: ScriptNode,
        _ report: ScriptNodeReport,
        in nodes: [ScriptNode]
    ) {
        let status = node.status
        if let fault = report.fault { fail("\(node.id) \(fault)") }
        for batch in report.written { checkMatching(batch, node) }
        checkNumbers(before, status, node)
        checkCommit(before, status, node, nodes)
        if node.isRunning, status.role == .leader {
            checkLeader(status, node)
            checkConfigurations(report.written, node)
        }
    }

    /// Checks that a restart has not lowered the node's durable term or changed its vote.
    mutating func checkStart(_ node: ScriptNode) {
        checkNumbers(node.status, node.status, node)
    }

    private mutating func fail(_ message: String) { violation = violation ?? message }

    /// Checks log matching: entries with the same index and term must be identical and follow the same term.
    private mutating func checkMatching(_ batch: PersistBatch, _ node: ScriptNode) {
        var previous = batch.entries.first.flatMap { node.core.term(at: $0.index.previous) }
        for entry in batch.entries {
            defer { previous = entry.term }
            // Skip an entry whose predecessor's term is unknown.
            guard let previous else { continue }
            let origin = Origin(previous: previous, kind: entry.kind, payload: entry.payload)
            let known = origins[entry.position]
            guard let known else {
                origins[entry.position] = [origin]
                continue
            }
            guard !known.contains(origin), !believed.contains(entry.position) else { continue }
            fail("\(node.id) has another entry, or another one before it, at \(entry.position)")
        }
    }

    private mutating func checkNumbers(_ before: Status, _ status: Status, _ node: ScriptNode) {
        let id = node.id
        if let fault = node.disk.fault { fail("\(id) \(fault)") }
        if status.term < before.term { fail("the term of \(id) fell to \(status.term)") }
        if status.commitIndex < before.commitIndex {
            fail("the commit index of \(id) fell to \(status.commitIndex)")
        }
        if status.appliedIndex < before.appliedIndex {
            fail("what \(id) has applied fell to \(status.appliedIndex)")
        }
        if status.appliedIndex > status.commitIndex {
            fail("\(id) applied \(status.appliedIndex) and commits \(status.commitIndex)")
        }
        if status.commitIndex > status.last.index {
            fail("\(id) commits \(status.commitIndex) and its log ends at \(status.last)")
        }
        let durable = node.disk.hardState.term
        if durable < durableTerms[id] ?? 0 { fail("the durable term of \(id) fell to \(durable)") }
        durableTerms[id] = durable
        noteVote(of: node)
    }

    /// Checks that a node votes only once per term, counting only durable votes because replies wait for the disk.
    private mutating func noteVote(of node: ScriptNode) {
        let durable = node.disk.hardState
        guard let vote = durable.vote else { return }
        if let earlier = votes[node.id]?[durable.term], earlier != vote {
            fail("\(node.id) voted for \(earlier) and for \(vote) in term \(durable.term)")
        }
        votes[node.id, default: [:]][durable.term] = vote
    }

    /// Checks that no two nodes commit different entries at one index.
    ///
    /// An entry that a leader commits must also be durable on a quorum, and present in every leader of a later term.
    private mutating func checkCommit(
        _ before: Status,
        _ status: Status,
        _ node: ScriptNode,
        _ nodes: [ScriptNode]
    ) {
        guard status.commitIndex > before.commitIndex, !hasMadeUp else { return }
        // Skip the indexes that arrived in a snapshot, which have no entries.
        let low = max(before.commitIndex, status.snapshot.index).next
        for index in low..<max(low, status.commitIndex.next) {
            guard let entry = node.entry(at: index) else { continue }
            if let other = committed[index]?.entry {
                if other != entry {
                    fail(
                        "\(node.id) commits \(entry.position) where \(other.position) is committed"
                    )
                }
                continue
            }
            committed[index] = Commit(entry: entry, term: status.term)
            for leader in nodes
            where leader.isLeader && leader.status.term >= status.term && lacks(entry, leader) {
                fail("\(leader.id) leads term \(leader.status.term) without \(entry.position)")
            }
        }
        guard before.role == .leader || status.role == .leader else { return }
        let configurations = [before, status].map(\.configuration.configuration)
        guard !configurations.contains(where: { isHeld(status.commitIndex, node, $0, nodes) })
        else { return }
        fail("\(node.id) commits \(status.commitIndex), which is not durable on a quorum")
    }

    private func isHeld(
        _ index: LogIndex,
        _ leader: ScriptNode,
        _ configuration: Configuration,
        _ nodes: [ScriptNode]
    ) -> Bool {
        let term = leader.core.term(at: index)
        return [configuration.voters, configuration.outgoing].allSatisfy { voters in
            let holders = voters.count { voter in
                guard let disk = nodes.first(where: { $0.id == voter })?.disk else { return false }
                return disk.snapshot.index >= index || disk.term(at: index) == term
            }
            return voters.isEmpty || holders > voters.count / 2
        }
    }

    /// Checks that a term has only one leader, and that the leader has every committed entry.
    private mutating func checkLeader(_ status: Status, _ node: ScriptNode) {
        if let known = leaders[status.term] {
            if known != node.id {
                fail("\(known) and \(node.id) both lead term \(status.term)")
            }
            return
        }
        leaders[status.term] = node.id
        guard !hasMadeUp else { return }
        let lacking = committed.values.filter { $0.term <= status.term && lacks($0.entry, node) }
        guard let first = lacking.map(\.entry).min(by: { $0.index < $1.index }) else { return }
        fail("\(node.id) leads term \(status.term) without the committed \(first.position)")
    }

    private func lacks(_ entry: Entry, _ node: ScriptNode) -> Bool {
        entry.index > node.status.snapshot.index && node.core.term(at: entry.index) != entry.term
    }

    /// Checks that a leader appends a membership change only after the previous one has committed.
    private mutating func checkConfigurations(_ written: [PersistBatch], _ node: ScriptNode) {
        let status = node.status
        let made = written.flatMap(\.entries).filter {
            $0.kind == .configuration && $0.term == status.term
        }
        guard let change = made.last, status.commitIndex.next < change.index else { return }
        let open = (status.commitIndex.next..<change.index).filter {
            node.entry(at: $0)?.kind == .configuration
        }
        guard let first = open.first else { return }
        fail("\(node.id) changes members at \(change.index), before \(first) has committed")
    }
}
