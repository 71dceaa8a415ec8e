import Raft

/// The requests that a script has made to nodes, and their outcomes.
struct ScriptRequests {
    /// A labelled proposal.
    struct Proposal {
        enum Outcome: Hashable {
            case pending
            case refused
            case unknown
            case committed
        }

        /// The index of the node that received the proposal, whose start count at that time is `start`.
        let node: Int
        let start: Int
        var position: LogPosition?
        var outcome = Outcome.pending
    }

    /// A labelled linearizable read.
    struct Read {
        enum Outcome: Hashable {
            case pending
            case failed
            case served
        }

        let node: Int
        let start: Int
        /// The confirmed read index, which the node must apply before it serves the read.
        var index: LogIndex?
        var outcome = Outcome.pending
    }

    /// The immediate result of the last request.
    enum Last: Hashable {
        case accepted
        case refused(String)
    }

    private(set) var last: Last?
    /// Whether a request is being submitted, so that a failure counts as its immediate result.
    private var isRequesting = false
    private(set) var proposals: [String: Proposal] = [:]
    private(set) var reads: [String: Read] = [:]
    private var proposalLabels: [ProposalToken: String] = [:]
    private var readLabels: [ReadToken: String] = [:]
    private var tokens: UInt64 = 0

    mutating func nextToken() -> UInt64 {
        tokens += 1
        return tokens
    }

    /// Starts a request, which counts as accepted unless the node refuses it before `end()`.
    mutating func begin() {
        last = .accepted
        isRequesting = true
    }

    mutating func end() { isRequesting = false }

    mutating func answer(_ outcome: Last) { last = outcome }

    mutating func expect(_ token: ProposalToken, label: String, node: Int, start: Int) {
        proposalLabels = proposalLabels.filter { $0.value != label }
        proposalLabels[token] = label
        proposals[label] = Proposal(node: node, start: start)
    }

    mutating func expect(_ token: ReadToken, label: String, node: Int, start: Int) {
        readLabels = readLabels.filter { $0.value != label }
        readLabels[token] = label
        reads[label] = Read(node: node, start: start)
    }

    /// Marks a proposal as refused because its node isn't running.
    mutating func refuse(proposal token: ProposalToken) {
        guard let label = proposalLabels[token] else { return }
        proposals[label]?.outcome = .refused
    }

    mutating func refuse(read token: ReadToken) {
        guard let label = readLabels[token] else { return }
        reads[label]?.outcome = .failed
    }

    // MARK: - Outcomes

    mutating func note(_ report: ScriptNodeReport, of node: ScriptNode, at slot: Int) {
        for outcome in report.proposals { note(outcome) }
        for outcome in report.reads { note(outcome) }
        for outcome in report.transfers {
            switch outcome {
            case .started: answer(.accepted)
            case .refused(let reason): answer(.refused("\(reason)"))
            }
        }
        for outcome in report.memberships {
            switch outcome.result {
            case .accepted: answer(.accepted)
            case .refused(let reason): answer(.refused("\(reason)"))
            }
        }
        settle(report.events, node, slot)
        settleReads(node, slot)
    }

    /// Marks the reads as served whose read index the node has applied.
    private mutating func settleReads(_ node: ScriptNode, _ slot: Int) {
        for label in reads.keys {
            guard let read = reads[label], read.outcome == .pending, read.node == slot,
                read.start == node.starts, let index = read.index, node.isRunning,
                node.status.appliedIndex >= index
            else { continue }
            reads[label]?.outcome = .served
        }
    }

    private mutating func note(_ outcome: ProposalOutcome) {
        let label = proposalLabels[outcome.token]
        switch outcome.result {
        case .accepted(let first, _):
            answer(.accepted)
            if let label { proposals[label]?.position = first }
        case .refused(let reason):
            answer(.refused("\(reason)"))
            if let label { proposals[label]?.outcome = .refused }
        }
    }

    private mutating func note(_ outcome: ReadOutcome) {
        let label = readLabels[outcome.token]
        switch outcome.result {
        case .confirmed(let index):
            if let label { reads[label]?.index = index }
        case .failed(let reason):
            // A read that fails later still counts as accepted at submission.
            if isRequesting { answer(.refused("\(reason)")) }
            if let label { reads[label]?.outcome = .failed }
        }
    }

    /// Marks a node's pending proposals as committed, or as unknown if the node has lost its leadership.
    private mutating func settle(_ events: [Event], _ node: ScriptNode, _ slot: Int) {
        let loss = events.lazy.compactMap { event in
            if case .leadershipLost(_, let reason) = event { reason } else { nil }
        }.first
        // Only a removed leader learns of commits in the same step in which it steps down.
        let learns = loss == nil || loss == .removed
        for label in proposals.keys {
            guard let proposal = proposals[label], proposal.outcome == .pending,
                proposal.node == slot, proposal.start == node.starts,
                let position = proposal.position
            else { continue }
            if learns, node.status.commitIndex >= position.index,
                node.core.term(at: position.index) ?? position.term == position.term
            {
                proposals[label]?.outcome = .committed
            } else if loss != nil {
                proposals[label]?.outcome = .unknown
            }
        }
    }
}
