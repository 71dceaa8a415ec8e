import Ledger

/// The operations that are not linearized yet, indexed by variable and by return time.
///
/// The lists are doubly linked ("dancing links"), so a removed operation can be put back in constant time, provided
/// that operations are put back in reverse order.
final class OpenOperations {
    /// A node in the list of the open operations that touch one variable, which is ordered by start time.
    private struct Node {
        let operation: Int
        var previous: Int
        var next: Int
    }

    /// The list head of each variable, followed by one node for each pair of operation and variable.
    private var nodes: [Node]
    /// For each operation, the index of the first of its consecutive nodes.
    private var firstNodes: [Int] = []
    private var logTimes: OpenMinima<LogTime>
    private var versions: OpenMinima<UInt64>
    private(set) var isOpen: [Bool]
    /// The forward links of the list of open, answered operations in return order, whose head is the last element.
    private var nextToEnd: [Int]
    private var previousToEnd: [Int]
    private let footprints: [[Slot]]

    init(_ problem: SearchProblem) {
        let count = problem.operations.count
        let variables = problem.variables.variables.count
        nodes = (0..<variables).map { Node(operation: -1, previous: $0, next: $0) }
        isOpen = Array(repeating: true, count: count)
        nextToEnd = Array(repeating: count, count: count + 1)
        previousToEnd = Array(repeating: count, count: count + 1)
        footprints = problem.footprints
        logTimes = OpenMinima(variables: variables, operations: count)
        versions = OpenMinima(variables: variables, operations: count)
        for (index, footprint) in footprints.enumerated() {
            firstNodes.append(nodes.count)
            for slot in footprint { append(index, to: slot) }
        }
        for (index, operation) in problem.operations.enumerated() {
            if let logTime = operation.logTime {
                for slot in operation.footprint { logTimes.add(logTime, index, at: slot) }
            }
            for demand in operation.demands {
                versions.add(demand.versionMax, index, at: demand.slot)
            }
        }
        logTimes.sort()
        versions.sort()
    }

    private func append(_ operation: Int, to slot: Slot) {
        let node = nodes.count
        let last = nodes[slot.index].previous
        nodes.append(Node(operation: operation, previous: last, next: slot.index))
        nodes[last].next = node
        nodes[slot.index].previous = node
    }

    // MARK: - By return time

    /// Starts a part of the history by listing its answered operations, which must all be open, in return order.
    func begin(_ part: [Int], _ ends: [HistoryInstant?]) {
        let head = ends.count
        nextToEnd[head] = head
        previousToEnd[head] = head
        let ending = part.compactMap { index in
            ends[index].map { (end: $0, operation: index) }
        }
        for entry in ending.sorted(by: { ($0.end, $0.operation) < ($1.end, $1.operation) }) {
            let last = previousToEnd[head]
            nextToEnd[last] = entry.operation
            previousToEnd[entry.operation] = last
            nextToEnd[entry.operation] = head
            previousToEnd[head] = entry.operation
        }
    }

    /// The open, answered operation that returns first.
    var firstToEnd: Int? {
        let head = isOpen.count
        return nextToEnd[head] == head ? nil : nextToEnd[head]
    }

    // MARK: - Taking out and putting back

    /// Removes an operation that has been linearized.
    func close(_ operation: Int, ends: Bool) {
        isOpen[operation] = false
        let first = firstNodes[operation]
        for node in first..<(first + footprints[operation].count) {
            nodes[nodes[node].previous].next = nodes[node].next
            nodes[nodes[node].next].previous = nodes[node].previous
        }
        guard ends else { return }
        nextToEnd[previousToEnd[operation]] = nextToEnd[operation]
        previousToEnd[nextToEnd[operation]] = previousToEnd[operation]
    }

    /// Puts back the operation that was removed last.
    func reopen(_ operation: Int, ends: Bool) {
        isOpen[operation] = true
        if ends {
            nextToEnd[previousToEnd[operation]] = operation
            previousToEnd[nextToEnd[operation]] = operation
        }
        let first = firstNodes[operation]
        for node in (first..<(first + footprints[operation].count)).reversed() {
            nodes[nodes[node].previous].next = node
            nodes[nodes[node].next].previous = node
        }
        logTimes.reopen(operation)
        versions.reopen(operation)
    }

    // MARK: - By variable

    /// Calls `body` with each open operation that touches a variable, in start order, until `body` returns false.
    func forEach(touching slot: Slot, _ body: (Int) -> Bool) {
        var node = nodes[slot.index].next
        while node != slot.index {
            guard body(nodes[node].operation) else { return }
            node = nodes[node].next
        }
    }

    /// The least known log time among the open operations that touch a variable.
    func leastLogTime(touching slot: Slot) -> LogTime? {
        logTimes.least(at: slot) { isOpen[$0] }
    }

    /// Returns the greatest version of a variable that all open operations allow, or nil if there is no bound.
    func versionMax(of slot: Slot) -> UInt64? {
        versions.least(at: slot) { isOpen[$0] }
    }
}
