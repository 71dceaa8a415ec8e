import Ledger

/// A uniform random sample of a bounded size, which holds all elements while they fit.
struct ReservoirSample<Element: Sendable>: Sendable {
    private(set) var elements: [Element] = []
    /// The number of elements offered so far, including those that aren't in the sample.
    private(set) var count = 0
    /// The maximum size of the sample.
    let max: Int
    private var random = Xoshiro256()

    init(max: Int) { self.max = max }

    /// Offers an element to the sample (Vitter's algorithm R).
    mutating func note(_ element: Element) {
        count += 1
        guard elements.count >= max else {
            elements.append(element)
            return
        }
        let index = Int.random(in: 0..<count, using: &random)
        if index < max { elements[index] = element }
    }
}
