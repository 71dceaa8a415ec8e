import LedgerDatabase

/// Stores a short array for each index, with all arrays sharing one allocation.
struct Runs<Element: Equatable> {
    private(set) var elements: [Element] = []
    /// The range of `elements` that holds each index's array.
    private(set) var ranges: [Range<Int>] = []
    /// The number of replaced elements that still take up space.
    private(set) var wasted = 0

    mutating func set(_ run: [Element], at number: Int) {
        ranges.lengthen(through: number, with: 0..<0)
        guard !elements[ranges[number]].elementsEqual(run) else { return }
        wasted += ranges[number].count
        ranges[number] = elements.count..<elements.count + run.count
        elements += run
    }

    var isMostlyWasted: Bool { 2 * wasted > elements.count }

    func contains(_ element: Element, at number: Int) -> Bool {
        ranges[number].contains { elements[$0] == element }
    }
}

extension Runs<UInt8> {
    func text(at number: Int) -> String {
        String(decoding: elements[ranges[number]], as: UTF8.self)
    }

    /// Compares the strings at two indices by their bytes, and breaks ties by index.
    func precedes(_ first: Int, _ second: Int) -> Bool {
        for (one, other) in zip(ranges[first], ranges[second])
        where elements[one] != elements[other] {
            return elements[one] < elements[other]
        }
        return (ranges[first].count, first) < (ranges[second].count, second)
    }
}
