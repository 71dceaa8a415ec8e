import Raft

/// Runs one scenario, from its set-up to its first failure or its end.
struct ScenarioRun {
    private let scenario: Script.Scenario
    private let isTraced: Bool
    private let emit: (ScriptOutput) -> Void
    private var foundation: ScriptFoundation
    private var madeCluster: ScriptCluster?
    private var hasStepped = false
    /// Whether messages wait for a `deliver` command, instead of being delivered after each step.
    var isDeliveryManual = true
    private(set) var expectations = 0

    init(
        _ scenario: Script.Scenario,
        isTraced: Bool,
        knownBug: KnownBug?,
        emit: @escaping (ScriptOutput) -> Void
    ) {
        self.scenario = scenario
        self.isTraced = isTraced
        foundation = ScriptFoundation(knownBug: knownBug)
        self.emit = emit
    }

    /// Runs the scenario, and returns its first failure or nil.
    mutating func run(file: String) -> ScriptFailure? {
        for line in scenario.lines {
            if isTraced { emit(.traceLine("\(file):\(line.number): \(line.text)")) }
            do throws(ScriptFault) {
                try take(line.command)
            } catch {
                let view = madeCluster.map(ScriptView.everything) ?? []
                return ScriptFailure(line: line, found: error.message, view: view)
            }
        }
        return nil
    }

    private mutating func take(_ command: Script.Command) throws(ScriptFault) {
        switch command {
        case .setup(let setup):
            foundation.take(setup)
            // A cluster that was built only for `expect` or `show` is rebuilt with the new set-up.
            if !hasStepped { madeCluster = nil }
        case .step(let step):
            hasStepped = true
            try change { (run, cluster) throws(ScriptFault) in try run.take(step, in: &cluster) }
        case .expect(let expectation, let isNegated):
            expectations += 1
            try change { (run, cluster) throws(ScriptFault) in
                let verdict = try run.check(at: expectation, in: cluster)
                guard verdict.holds != isNegated else { throw ScriptFault(verdict.found) }
            }
        case .show(let show):
            try change { (run, cluster) throws(ScriptFault) in
                for line in try run.view(show, of: cluster) { run.emit(.shown(line)) }
            }
        case .table(let table):
            expectations += 1
            if let found = table.difference { throw ScriptFault(found) }
        }
    }

    /// Runs `body` on the cluster, which is built when it is first needed.
    private mutating func change(
        _ body: (inout ScenarioRun, inout ScriptCluster) throws(ScriptFault) -> Void
    ) throws(ScriptFault) {
        var cluster = try takeCluster()
        defer { madeCluster = cluster }
        do throws(ScriptFault) {
            try body(&self, &cluster)
        } catch {
            emitTrace(&cluster)
            throw error
        }
        emitTrace(&cluster)
    }

    private mutating func takeCluster() throws(ScriptFault) -> ScriptCluster {
        if let cluster = madeCluster {
            madeCluster = nil
            return cluster
        }
        do throws(RestoreError) {
            return try ScriptCluster(foundation, isTraced: isTraced)
        } catch {
            throw ScriptFault("the nodes cannot start: \(error)")
        }
    }

    private func emitTrace(_ cluster: inout ScriptCluster) {
        guard let lines = cluster.trace, !lines.isEmpty else { return }
        for line in lines { emit(.traceLine("  " + line)) }
        cluster.trace = []
    }

    private func view(
        _ show: ScriptShow,
        of cluster: ScriptCluster
    ) throws(ScriptFault) -> [String] {
        switch show {
        case .network: ScriptView.network(cluster)
        case .nodes(let nodes): ScriptView.nodes(cluster, try cluster.slots(nodes))
        }
    }
}
