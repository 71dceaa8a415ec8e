import Ledger

/// A history prepared for the search: operations over numbered variables, ordered by start time.
///
/// The fields that the search reads most are copied into arrays indexed by operation. This is a class because it is
/// shared and immutable.
final class SearchProblem: Sendable {
    let operations: [ModelOperation]
    let variables: VariableTable
    let logTimes: LogTimeFacts
    /// For each operation, a lower bound on its entry's log time.
    let earliestLogTimes: [LogTime]
    let begins: [HistoryInstant]
    let ends: [HistoryInstant?]
    let footprints: [[Slot]]
    let arePassive: [Bool]
    let areReads: [Bool]
    /// For each operation, its rank in the order of hints.
    let ranks: [Int]
    /// For each operation, its own log time, or else that of the next operation that has one, or else nil.
    ///
    /// "Next" is by the log positions that the answers reported (`ModelOperation.hint`).
    let hintedLogTimes: [LogTime?]
    /// The operations grouped into independent parts, each in start order.
    ///
    /// Linearizability is local: a history is linearizable if and only if each object's part of it is (Herlihy and
    /// Wing). An operation here may touch several variables, which then count as one object, so the parts are the
    /// connected components of the variables.
    let parts: [[Int]]

    init(_ indexed: IndexedHistory, _ options: HistoryOptions) {
        var compiler = OperationCompiler(indexed)
        let operations = compiler.operations()
        self.operations = operations
        variables = compiler.variables
        let facts = LogTimeFacts(indexed, options)
        logTimes = facts
        earliestLogTimes = operations.map { facts.least(from: $0.begin) }
        begins = operations.map(\.begin)
        ends = operations.map(\.end)
        footprints = operations.map(\.footprint)
        arePassive = operations.map(\.isPassive)
        areReads = operations.map { if case .read = $0.action { true } else { false } }
        var ranks = Array(repeating: 0, count: operations.count)
        let hinted = operations.indices.sorted { first, second in
            (operations[first].hint, first) < (operations[second].hint, second)
        }
        for (rank, index) in hinted.enumerated() { ranks[index] = rank }
        self.ranks = ranks
        var hintedLogTimes: [LogTime?] = Array(repeating: nil, count: operations.count)
        var next: LogTime?
        for index in hinted.reversed() {
            next = operations[index].logTime ?? next
            hintedLogTimes[index] = next
        }
        self.hintedLogTimes = hintedLogTimes
        parts = Self.parts(footprints, variables: compiler.variables.variables.count)
    }

    private static func parts(_ footprints: [[Slot]], variables: Int) -> [[Int]] {
        var sets = DisjointSets(count: variables)
        for footprint in footprints {
            for slot in footprint.dropFirst() { sets.join(footprint[0].index, slot.index) }
        }
        var parts: [[Int]] = []
        var partOfRoot: [Int: Int] = [:]
        for (index, footprint) in footprints.enumerated() {
            // An operation without a footprint depends on nothing, and forms a part of its own.
            let root = footprint.first.map { sets.root(of: $0.index) }
            if let root, let part = partOfRoot[root] {
                parts[part].append(index)
            } else {
                if let root { partOfRoot[root] = parts.count }
                parts.append([index])
            }
        }
        return parts
    }
}

/// Disjoint sets of integers (union-find with path halving).
struct DisjointSets {
    private var parents: [Int]

    init(count: Int) { parents = Array(0..<count) }

    mutating func root(of element: Int) -> Int {
        var element = element
        while parents[element] != element {
            parents[element] = parents[parents[element]]
            element = parents[element]
        }
        return element
    }

    /// Merges the sets of two elements under the smaller root.
    mutating func join(_ first: Int, _ second: Int) {
        let roots = (root(of: first), root(of: second))
        parents[max(roots.0, roots.1)] = min(roots.0, roots.1)
    }
}
