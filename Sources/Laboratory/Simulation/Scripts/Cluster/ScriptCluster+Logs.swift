import Raft

extension ScriptCluster {
    /// Checks an expectation about logs, commit or applied indexes, using the durable state of a node that is down.
    func checkLogs(
        _ expectation: ScriptExpectation
    ) throws(ScriptFault) -> ScriptVerdict {
        switch expectation {
        case .commit(let nodes, let number):
            return try each(nodes) {
                let commit = $0.status.commitIndex.rawValue
                return ScriptVerdict(number.isMet(by: commit), "\(commit)")
            }
        case .applied(let nodes, let number):
            return try each(nodes) {
                let applied = $0.status.appliedIndex.rawValue
                return ScriptVerdict(number.isMet(by: applied), "\(applied)")
            }
        case .log(let nodes, let after, let terms):
            return try each(nodes) {
                let holds = $0.status.snapshot == after && $0.logTerms == terms
                return ScriptVerdict(holds, $0.logText)
            }
        case .last(let nodes, let position):
            return try each(nodes) {
                ScriptVerdict($0.status.last == position, "\($0.status.last)")
            }
        case .entry(let nodes, let index, let text):
            return try each(nodes) { $0.check(at: index, text) }
        case .sameLog(let nodes):
            return checkSameLog(try slots(nodes))
        case .config(let nodes, let members):
            let wanted = try configuration(members)
            return try each(nodes) {
                let found = MemberLists($0.status.configuration.configuration)
                return ScriptVerdict(found == wanted, found.description)
            }
        default:
            throw ScriptFault("not an expectation about a log")
        }
    }

    /// Checks that the logs end at the same position, and agree wherever both have entries.
    private func checkSameLog(_ slots: [Int]) -> ScriptVerdict {
        let found = slots.map { "\(names[$0]) \(nodes[$0].logText)" }.joined(separator: ", ")
        guard let first = slots.first.map({ nodes[$0] }) else { return ScriptVerdict(true, found) }
        for other in slots.dropFirst().map({ nodes[$0] }) {
            guard first.status.last == other.status.last else { return ScriptVerdict(false, found) }
            let low = max(first.status.snapshot.index, other.status.snapshot.index).next
            for index in low..<max(low, first.status.last.index.next)
            where first.entry(at: index) != other.entry(at: index) {
                return ScriptVerdict(false, "\(found); they differ at \(index)")
            }
        }
        return ScriptVerdict(true, found)
    }

    private func configuration(
        _ members: ScriptExpectation.Members
    ) throws(ScriptFault) -> MemberLists {
        MemberLists(
            voters: try names(of: members.voters).sorted(),
            outgoing: try names(of: members.outgoing).sorted(),
            learners: try names(of: members.learners).sorted(),
            next: try names(of: members.next).sorted()
        )
    }
}

/// The parts of a configuration that scripts compare.
struct MemberLists: Hashable {
    var voters: [NodeID]
    var outgoing: [NodeID]
    var learners: [NodeID]
    var next: [NodeID]
}

extension MemberLists: CustomStringConvertible {
    init(_ configuration: Configuration) {
        voters = configuration.voters
        outgoing = configuration.outgoing
        learners = configuration.learners
        next = configuration.learnersNext
    }

    /// The non-empty parts of the configuration, in script syntax.
    var description: String {
        let parts = [("outgoing", outgoing), ("learners", learners), ("next", next)]
        let others = parts.filter { !$0.1.isEmpty }
        return ([("voters", voters)] + others)
            .map { part, ids in ([part] + ids.map(\.name)).joined(separator: " ") }
            .joined(separator: " ")
    }
}

extension ScriptNode {
    /// The node's log in script syntax.
    var logText: String {
        let snapshot = status.snapshot
        let start = snapshot == .zero ? ["log"] : ["log after \(snapshot)"]
        return (start + logTerms.map(\.description)).joined(separator: " ")
    }

    /// Checks that the entry at `index` is a command with the payload `text`, or a no-op if `text` is nil.
    func check(at index: LogIndex, _ text: String?) -> ScriptVerdict {
        guard index > status.snapshot.index, index <= status.last.index,
            let entry = entry(at: index)
        else { return ScriptVerdict(false, "has no entry \(index)") }
        switch entry.kind {
        case .noop: return ScriptVerdict(text == nil, "none")
        case .command:
            let found = String(decoding: entry.payload, as: UTF8.self)
            let holds = text.map { Array($0.utf8) == entry.payload } ?? false
            return ScriptVerdict(holds, ScriptToken.quoted(found))
        default:
            return ScriptVerdict(false, "a configuration")
        }
    }
}
