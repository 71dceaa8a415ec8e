import Raft

/// A script's reference to one or more nodes.
enum ScriptNodes: Hashable {
    /// Every node of the scenario.
    case all
    /// The running leader with the highest term.
    case leader
    /// The node with this name.
    case named(NodeID)
}

/// A script's reference to directed links, where `*` stands for any node.
struct ScriptLinks: Hashable {
    let from: ScriptEndpoint
    let to: ScriptEndpoint
    /// Whether the reference includes the opposite direction.
    let isBothWays: Bool
}

/// One side of a link.
enum ScriptEndpoint: Hashable {
    case any
    case leader
    case named(NodeID)
}

/// An expected number, which may be exact or a bound.
struct ScriptNumber: Hashable {
    let bound: ScriptBound
    let value: UInt64

    func isMet(by number: UInt64) -> Bool {
        switch bound {
        case .exactly: number == value
        case .atLeast: number >= value
        case .atMost: number <= value
        }
    }
}

/// Whether an expected number is exact, a minimum or a maximum.
enum ScriptBound: Hashable {
    case exactly
    case atLeast
    case atMost
}
