import Raft

extension ScenarioRun {
    /// Evaluates an expectation against the cluster's current state.
    func check(
        at expectation: ScriptExpectation,
        in cluster: ScriptCluster
    ) throws(ScriptFault) -> ScriptVerdict {
        switch expectation {
        case .role, .leader, .follows, .term, .vote, .running, .halted:
            return try cluster.checkRoles(expectation)
        case .commit, .applied, .log, .last, .entry, .sameLog, .config:
            return try cluster.checkLogs(expectation)
        case .message(let links, let pattern):
            return try cluster.checkQueues(links, pattern)
        case .sent(let links, let pattern, let number):
            let count = try cluster.links(links).reduce(0) {
                $0 + cluster.network.sentCount(over: $1, pattern)
            }
            return ScriptVerdict(number.isMet(by: UInt64(count)), "\(count)")
        case .refused, .accepted, .proposal, .read:
            return try cluster.checkOutcomes(expectation)
        case .converged(let nodes):
            let slots = nodes.isEmpty ? nil : try cluster.slots(nodes)
            let found = cluster.disagreement(among: slots)
            return ScriptVerdict(found == nil, found ?? "converged")
        case .safe:
            let violation = cluster.invariants.violation
            return ScriptVerdict(violation == nil, violation ?? "safe")
        }
    }
}

extension ScriptCluster {
    /// Evaluates `body` for each of the named nodes, and combines the verdicts.
    func each(
        _ nodes: [ScriptNodes],
        _ body: (ScriptNode) throws(ScriptFault) -> ScriptVerdict
    ) throws(ScriptFault) -> ScriptVerdict {
        try ScriptVerdict.all(try slots(nodes)) { (slot) throws(ScriptFault) in
            let verdict = try body(self.nodes[slot])
            return ScriptVerdict(verdict.holds, "\(names[slot]) \(verdict.found)")
        }
    }

    /// Evaluates `body` for each of the named nodes, where a node that isn't running always fails.
    private func eachRunning(
        _ nodes: [ScriptNodes],
        _ body: (Status) throws(ScriptFault) -> ScriptVerdict
    ) throws(ScriptFault) -> ScriptVerdict {
        try each(nodes) { (node) throws(ScriptFault) in
            guard node.isRunning else { return ScriptVerdict(false, node.lifeKeyword) }
            return try body(node.status)
        }
    }

    func checkRoles(
        _ expectation: ScriptExpectation
    ) throws(ScriptFault) -> ScriptVerdict {
        switch expectation {
        case .role(let nodes, let role):
            return try eachRunning(nodes) { ScriptVerdict($0.role == role, $0.role.keyword) }
        case .leader(let wanted):
            let found = leader.map { names[$0] }
            return ScriptVerdict(try isMet(wanted, by: leader), ScriptView.name(found))
        case .follows(let nodes, let leader):
            let wanted = try optionalName(leader)
            return try eachRunning(nodes) {
                ScriptVerdict($0.leader == wanted, ScriptView.name($0.leader))
            }
        case .term(let nodes, let number):
            return try each(nodes) {
                let term = $0.status.term.rawValue
                return ScriptVerdict(number.isMet(by: term), "\(term)")
            }
        case .vote(let nodes, let vote):
            let wanted = try optionalName(vote)
            return try each(nodes) {
                ScriptVerdict($0.status.vote == wanted, ScriptView.name($0.status.vote))
            }
        case .running(let nodes):
            return try each(nodes) { ScriptVerdict($0.isRunning, $0.lifeKeyword) }
        case .halted(let nodes):
            return try each(nodes) {
                if case .halted = $0.life { return ScriptVerdict(true, $0.lifeKeyword) }
                return ScriptVerdict(false, $0.lifeKeyword)
            }
        default:
            throw ScriptFault("not an expectation about a role")
        }
    }

    private func isMet(
        _ wanted: ScriptExpectation.Leader,
        by leader: Int?
    ) throws(ScriptFault) -> Bool {
        switch wanted {
        case .nobody: leader == nil
        case .anybody: leader != nil
        case .node(let node): try slot(of: node) == leader
        }
    }

    private func optionalName(_ node: ScriptNodes?) throws(ScriptFault) -> NodeID? {
        guard let node else { return nil }
        return try name(of: node)
    }

    func checkQueues(
        _ links: [ScriptLinks],
        _ pattern: ScriptMessagePattern?
    ) throws(ScriptFault) -> ScriptVerdict {
        try ScriptVerdict.all(try self.links(links)) { (link) throws(ScriptFault) in
            let last = network.queue(link).last.map { MessageView($0.envelope) }
            let name = "\(names[link.from])->\(names[link.to])"
            let holds = last.map { found in pattern?.matches(found) ?? false } ?? (pattern == nil)
            return ScriptVerdict(holds, "\(name) \(last?.description ?? "none")")
        }
    }
}

extension ScriptNode {
    /// The script keyword for whether the node is running, down or halted.
    var lifeKeyword: String {
        switch life {
        case .running: "running"
        case .down: "down"
        case .halted(let violation): "halted=\(violation.keyword)"
        }
    }
}
