import Raft

extension ScriptCluster {
    /// Repeatedly ticks each node and delivers all messages, until the nodes agree or `turnsMax` turns have passed.
    mutating func converge(turnsMax: Int) throws(ScriptFault) {
        var turns = 0
        while turns < turnsMax {
            turns += 1
            for slot in nodes.indices where nodes[slot].isRunning {
                input(slot, .tick)
                guard stabilize() else { throw ScriptFault.restless }
            }
            if invariants.violation != nil || disagreement() == nil { return }
        }
        guard let found = disagreement() else { return }
        throw ScriptFault("not converged: \(found)")
    }

    /// Returns the reason why the nodes have not converged, or nil if they have.
    ///
    /// It compares the nodes in `slots`, or by default all members of the leader's configuration.
    func disagreement(among slots: [Int]? = nil) -> String? {
        let leaders = (slots ?? Array(nodes.indices)).filter { nodes[$0].isLeader }
        guard leaders.count <= 1 else {
            return leaders.map { names[$0].name }.joined(separator: " and ") + " lead"
        }
        guard let leader = leaders.first ?? (slots == nil ? nil : self.leader) else {
            return "nobody leads"
        }
        let status = nodes[leader].status
        let configuration = status.configuration.configuration
        guard !configuration.isJoint else { return "the configuration is joint" }
        let members = configuration.members.compactMap(slot)
        for slot in [leader] + (slots ?? members) {
            let node = nodes[slot]
            guard node.isRunning else { return "\(node.id) does not run" }
            let other = node.status
            guard other.term == status.term else { return "\(node.id) is in term \(other.term)" }
            guard other.last == status.last else {
                return "the log of \(node.id) ends at \(other.last)"
            }
            guard other.commitIndex == other.last.index else {
                return "\(node.id) has committed \(other.commitIndex) of \(other.last)"
            }
        }
        return nil
    }
}

extension ScriptFault {
    static let restless = ScriptFault("messages still flow after 1000 rounds")
}
