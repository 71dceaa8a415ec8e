/// Counts a file's lines, and keeps the first of them as runs of consecutive numbers.
package struct LineRanges: Sendable {
    package private(set) var ranges: [ClosedRange<Int>] = []
    package private(set) var count = 0
    private var last: Int?

    private static let rangesMax = 20

    package init() {}

    /// The number of lines that `ranges` has no room for.
    package var unlisted: Int { count - ranges.reduce(0) { $0 + $1.count } }

    /// Adds a line; one that is added several times in a row counts once.
    package mutating func add(_ line: Int) {
        guard line != last else { return }
        (last, count) = (line, count + 1)
        if let range = ranges.last, range.upperBound == line - 1 {
            ranges[ranges.count - 1] = range.lowerBound...line
        } else if ranges.count < Self.rangesMax {
            ranges.append(line...line)
        }
    }
}
