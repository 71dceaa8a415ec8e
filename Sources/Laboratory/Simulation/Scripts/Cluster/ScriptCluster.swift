import Raft

/// A scripted Raft cluster: its nodes, links and requests, none of which advances without a script command.
struct ScriptCluster {
    let foundation: ScriptFoundation
    /// The node names in set-up order, which is also the order in which commands visit the nodes.
    let names: [NodeID]
    private(set) var nodes: [ScriptNode]
    var network: ScriptNetwork
    var requests = ScriptRequests()
    private(set) var invariants = ScriptInvariants()
    /// The trace lines that haven't been printed yet, or nil if tracing is off.
    var trace: [String]?

    init(_ foundation: ScriptFoundation, isTraced: Bool) throws(RestoreError) {
        self.foundation = foundation
        names = foundation.names
        network = ScriptNetwork(count: names.count)
        nodes = []
        for name in names { nodes.append(try foundation.makeNode(name)) }
        for node in nodes { invariants.believe(node) }
        trace = isTraced ? [] : nil
    }

    func slot(of name: NodeID) -> Int? { names.firstIndex(of: name) }

    /// The index of the running leader with the highest term.
    var leader: Int? {
        nodes.indices.filter { nodes[$0].isLeader }
            .max { nodes[$0].status.term < nodes[$1].status.term }
    }

    // MARK: - Stepping a node

    /// Runs an action on a node, then sends its messages and checks the invariants.
    mutating func move(
        _ slot: Int,
        _ body: (inout ScriptNode, inout ScriptNodeReport) -> Void
    ) {
        // After a violation the scenario has failed, so the state is left unchanged for the report.
        guard invariants.violation == nil else { return }
        let before = nodes[slot].status
        var report = ScriptNodeReport()
        report.trace = trace.map { _ in [] }
        body(&nodes[slot], &report)
        if let lines = report.trace { trace?.append(contentsOf: lines) }
        for packet in report.packets { post(packet, from: slot) }
        requests.note(report, of: nodes[slot], at: slot)
        invariants.check(before, nodes[slot], report, in: nodes)
    }

    mutating func input(_ slot: Int, _ input: Input) {
        move(slot) { $0.run([input], &$1) }
    }

    private mutating func post(_ packet: ScriptPacket, from slot: Int) {
        guard let to = self.slot(of: packet.envelope.to), to != slot else { return }
        network.send(packet, over: ScriptNetwork.Link(from: slot, to: to))
    }

    // MARK: - Messages

    /// Delivers the messages that are queued now, at most `limit` for each link.
    mutating func deliver(_ links: [ScriptNetwork.Link], limit: Int = .max) {
        let counts = links.map { min(limit, network.queue($0).count) }
        for (link, count) in zip(links, counts) where count > 0 {
            for packet in network.take(count, from: link) {
                move(link.to) { $0.receive(packet, &$1) }
            }
        }
    }

    /// Delivers messages until none is queued, and returns false if they still flow after 1,000 rounds.
    mutating func stabilize() -> Bool {
        let links = network.links
        for _ in 0..<1000 {
            if network.isQuiet { return true }
            deliver(links.filter { !network.queue($0).isEmpty })
        }
        return network.isQuiet
    }

    /// Delivers a message that the script made up.
    mutating func inject(_ packet: ScriptPacket, to slot: Int) {
        invariants.believe(packet.envelope.message)
        move(slot) { $0.receive(packet, &$1) }
    }

    // MARK: - Crashes and restarts

    mutating func crash(_ slot: Int) {
        guard nodes[slot].life != .down else { return }
        nodes[slot].crash()
        network.lose(to: slot)
        trace?.append("\(names[slot]) crashes")
    }

    mutating func restart(_ slot: Int, applied index: LogIndex?) throws(ScriptFault) {
        crash(slot)
        try nodes[slot].restart(applied: index)
        invariants.checkStart(nodes[slot])
        trace?.append("\(names[slot]) starts")
    }
}
