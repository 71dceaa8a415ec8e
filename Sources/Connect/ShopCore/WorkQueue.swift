/// A first-in, first-out queue that has each element at most once.
struct WorkQueue<Element: Hashable & Sendable>: Sendable {
    /// The elements from `head` on, among which are those that were removed out of turn.
    private var order: [Element] = []
    private var head = 0
    private(set) var members: Set<Element> = []

    var count: Int { members.count }
    var isEmpty: Bool { members.isEmpty }

    mutating func add(_ element: Element) {
        if members.insert(element).inserted { order.append(element) }
    }

    mutating func add(_ elements: some Sequence<Element>) {
        for element in elements { add(element) }
    }

    mutating func remove(_ element: Element) {
        guard members.remove(element) != nil, order.count > 2 * members.count + 64 else { return }
        add(take(.max))
    }

    /// Removes and returns the first elements.
    mutating func take(_ limit: Int) -> [Element] {
        var taken: [Element] = []
        while taken.count < limit, head < order.count {
            if members.remove(order[head]) != nil { taken.append(order[head]) }
            head += 1
        }
        if members.isEmpty {
            self = Self()
        } else if head > order.count / 2 {
            order.removeFirst(head)
            head = 0
        }
        return taken
    }
}
