import Raft

/// Resolves a script's references to nodes and links into indexes.
extension ScriptCluster {
    /// Returns the indexes of the named nodes, without duplicates and in set-up order.
    func slots(_ nodes: [ScriptNodes]) throws(ScriptFault) -> [Int] {
        var found: Set<Int> = []
        for item in nodes {
            if case .all = item {
                found.formUnion(self.nodes.indices)
            } else {
                found.insert(try slot(of: item))
            }
        }
        return found.sorted()
    }

    /// Returns the index of a single node.
    func slot(of node: ScriptNodes) throws(ScriptFault) -> Int {
        switch node {
        case .all: throw ScriptFault("\"all\" cannot be used where one node is needed")
        case .leader: try leaderSlot()
        case .named(let name): try slot(named: name)
        }
    }

    func name(of node: ScriptNodes) throws(ScriptFault) -> NodeID { names[try slot(of: node)] }

    func names(of nodes: [ScriptNodes]) throws(ScriptFault) -> [NodeID] {
        try slots(nodes).map { names[$0] }
    }

    private func slot(named name: NodeID) throws(ScriptFault) -> Int {
        guard let slot = slot(of: name) else { throw ScriptFault("there is no node \(name)") }
        return slot
    }

    private func leaderSlot() throws(ScriptFault) -> Int {
        guard let leader else { throw ScriptFault("nobody leads") }
        return leader
    }

    /// Returns the named links, or all links if none is named, ordered by sender and then by receiver.
    func links(_ links: [ScriptLinks]) throws(ScriptFault) -> [ScriptNetwork.Link] {
        guard !links.isEmpty else { return network.links }
        var found: Set<ScriptNetwork.Link> = []
        for link in links {
            for from in try ends(link.from) {
                for to in try ends(link.to) where from != to {
                    found.insert(ScriptNetwork.Link(from: from, to: to))
                    if link.isBothWays { found.insert(ScriptNetwork.Link(from: to, to: from)) }
                }
            }
        }
        return network.links.filter(found.contains)
    }

    private func ends(_ endpoint: ScriptEndpoint) throws(ScriptFault) -> [Int] {
        switch endpoint {
        case .any: Array(nodes.indices)
        case .leader: [try leaderSlot()]
        case .named(let name): [try slot(named: name)]
        }
    }
}
