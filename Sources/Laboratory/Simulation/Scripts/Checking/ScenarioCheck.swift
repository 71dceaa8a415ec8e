import Raft

/// Checks a scenario before it runs, for unknown names and for set-up lines that come too late or contradict each
/// other.
struct ScenarioCheck {
    private let scenario: Script.Scenario
    private let file: String
    private let limits: ScriptLimits
    private var found: [ScriptError] = []
    private var foundation = ScriptFoundation()
    /// The last line that describes each node's disk, or under the key nil the last line that changes a setting.
    private var saidAt: [NodeID?: Int] = [:]
    private var hasNodes = false
    private var hasStepped = false
    private var proposals: Set<String> = []
    private var reads: Set<String> = []

    init(_ scenario: Script.Scenario, file: String, limits: ScriptLimits) {
        self.scenario = scenario
        self.file = file
        self.limits = limits
    }

    /// Returns all errors, in line order.
    mutating func errors() -> [ScriptError] {
        // Declare the nodes first, because a disk may be described before its node is named.
        for line in scenario.lines {
            if case .setup(let setup) = line.command { declare(setup, line) }
        }
        for line in scenario.lines { check(line) }
        checkDisks()
        return found.sorted { $0.line < $1.line }
    }

    private mutating func reportError(_ message: String, _ line: Int) {
        found.append(ScriptError(file: file, line: line, message: message))
    }

    private mutating func declare(_ setup: ScriptSetup, _ line: Script.Line) {
        let names: [NodeID]
        switch setup {
        case .nodes(let voters, let learners):
            if hasNodes { reportError("the nodes are named already", line.number) }
            hasNodes = true
            names = voters + learners
        case .spare(let spares):
            names = spares
        default:
            return
        }
        let known = foundation.names
        for (slot, name) in names.enumerated()
        where known.contains(name) || names[..<slot].contains(name) {
            reportError("there are two nodes \"\(name)\"", line.number)
        }
        foundation.take(setup)
        if foundation.names.count > limits.nodesMax {
            reportError("a scenario has at most \(limits.nodesMax) nodes", line.number)
        }
    }

    private mutating func check(_ line: Script.Line) {
        switch line.command {
        case .setup(let setup): check(setup, line.number)
        case .step(let step):
            hasStepped = true
            check(step.mentions, line.number)
        case .expect(let expectation, _): check(expectation.mentions, line.number)
        case .show(.nodes(let nodes)): check(ScriptMentions(nodes: nodes), line.number)
        case .show(.network): check(ScriptMentions(), line.number)
        case .table: break
        }
    }

    private mutating func check(_ setup: ScriptSetup, _ line: Int) {
        if hasStepped { reportError("the set-up comes before the first step", line) }
        let mentions = setup.mentions
        if mentions.nodes.contains(.leader) {
            reportError("nobody leads before the first step", line)
        }
        checkNames(mentions, line)
        switch setup {
        case .nodes, .spare: return
        case .set: saidAt[nil] = line
        case .log, .term, .vote, .applied:
            for name in mentions.nodes.contains(.all) ? foundation.names : mentions.names {
                saidAt[name] = line
            }
        }
        foundation.take(setup)
    }

    private mutating func check(_ mentions: ScriptMentions, _ line: Int) {
        guard hasNodes else {
            reportError("no nodes are named in this scenario", line)
            return
        }
        checkNames(mentions, line)
        if let label = mentions.proposal, !proposals.contains(label) {
            reportError("unknown proposal \"\(label)\"", line)
        }
        if let label = mentions.read, !reads.contains(label) {
            reportError("unknown read \"\(label)\"", line)
        }
        if let label = mentions.newProposal { proposals.insert(label) }
        if let label = mentions.newRead { reads.insert(label) }
    }

    private mutating func checkNames(_ mentions: ScriptMentions, _ line: Int) {
        let known = foundation.names
        for name in mentions.names where !known.contains(name) {
            reportError("unknown node \"\(name)\"", line)
        }
    }

    private mutating func checkDisks() {
        if let fault = foundation.fault, let line = saidAt[nil] { reportError(fault, line) }
        for name in foundation.names {
            guard let fault = foundation.fault(of: name), let line = saidAt[name] else { continue }
            reportError(fault, line)
        }
    }
}
