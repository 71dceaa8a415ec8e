import Bytes
import Raft

extension ScriptCluster {
    /// Performs a step that delivers, drops or reorders messages, or cuts or heals links.
    mutating func performOnNetwork(_ step: ScriptStep) throws(ScriptFault) {
        switch step {
        case .deliver(let links, let limit):
            deliver(try self.links(links), limit: limit)
        case .stabilize:
            guard stabilize() else { throw .restless }
        case .converge(let turnsMax):
            try converge(turnsMax: turnsMax)
        case .drop(let links, let limit):
            for link in try self.links(links) {
                network.rearrange(link) { $0.removeFirst(min(limit, $0.count)) }
            }
        case .duplicate(let links):
            for link in try self.links(links) {
                network.rearrange(link) { queue in
                    if let first = queue.first { queue.append(first) }
                }
            }
        case .delay(let links):
            for link in try self.links(links) {
                network.rearrange(link) { if !$0.isEmpty { $0.append($0.removeFirst()) } }
            }
        case .shuffle(let links, let seed):
            shuffle(try self.links(links), seed: seed)
        case .cut(let links):
            for link in try self.links(links) { network.setCut(link, true) }
        case .isolate(let nodes):
            setCut(true, around: try slots(nodes))
        case .partition(let groups):
            try partition(groups)
        case .heal(let links, let nodes):
            if links.isEmpty, nodes.isEmpty { setCut(false, around: Array(names.indices)) }
            if !links.isEmpty {
                for link in try self.links(links) { network.setCut(link, false) }
            }
            setCut(false, around: try slots(nodes))
        default:
            throw ScriptFault("not a network command")
        }
    }

    /// Shuffles each link's queue by Fisher–Yates, using one generator for all.
    private mutating func shuffle(_ links: [ScriptNetwork.Link], seed: UInt64) {
        var random = SplitMix64(seed: seed)
        for link in links {
            network.rearrange(link) { queue in
                for slot in queue.indices.reversed() where slot > 0 {
                    queue.swapAt(slot, Int(random.next() % UInt64(slot + 1)))
                }
            }
        }
    }

    /// Cuts or heals every link to or from the given nodes.
    private mutating func setCut(_ value: Bool, around slots: [Int]) {
        for link in network.links where slots.contains(link.from) || slots.contains(link.to) {
            network.setCut(link, value)
        }
    }

    /// Cuts exactly the links between different groups, where all unlisted nodes form one further group.
    private mutating func partition(_ groups: [[ScriptNodes]]) throws(ScriptFault) {
        var groupOf = Array(repeating: -1, count: names.count)
        for (number, group) in groups.enumerated() {
            for slot in try slots(group) {
                guard groupOf[slot] == -1 else {
                    throw ScriptFault("\(names[slot]) is in two groups")
                }
                groupOf[slot] = number
            }
        }
        for link in network.links {
            network.setCut(link, groupOf[link.from] != groupOf[link.to])
        }
    }
}
