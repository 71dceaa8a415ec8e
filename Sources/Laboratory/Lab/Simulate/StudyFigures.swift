import CLIOutput
import JSON

/// The number formats that the studies' reports share.
enum StudyFigures {
    /// Rounds to three decimal places, and adds the count so that a rare event doesn't read as none.
    static func percent(_ count: Int, of total: Int) -> Table.Cell {
        let thousandths = (count * 100_000 + total / 2) / max(total, 1)
        let decimals = String(1_000 + thousandths % 1_000).dropFirst()
        return Table.Cell("\(thousandths / 1_000).\(decimals) % (\(count))")
    }

    /// Returns the smallest value that is at least as large as `percent` of the values, or 0 if there are none.
    static func percentile(_ percent: Int, of values: [Int]) -> Int {
        values.isEmpty ? 0 : values.sorted()[(values.count * percent + 99) / 100 - 1]
    }

    static func members(_ counts: KeyValuePairs<String, Int>) -> [JSONValue.Member] {
        counts.map { JSONValue.Member(name: $0.key, value: .integer(Int64($0.value))) }
    }
}
