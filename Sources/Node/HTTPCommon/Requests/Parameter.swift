package import Ledger
package import NIOCore

/// Parses the value of a query or path parameter, and names the parameter if the value is invalid.
package enum Parameter {
    private static let stalenessMax = TimeAmount.hours(24)

    /// Parses an identifier, such as a SKU or a location id.
    package static func identifier<ID: ClientIdentifier>(
        _ text: String,
        _ name: String
    ) throws(HTTPProblem) -> ID {
        guard let id = ID(text) else {
            throw .invalid(name, ID.rule.words)
        }
        return id
    }

    package static func flag(_ text: String, _ name: String) throws(HTTPProblem) -> Bool {
        guard let flag = Bool(text) else { throw .invalid(name, "must be true or false") }
        return flag
    }

    package static func staleness(_ text: String, _ name: String) throws(HTTPProblem) -> TimeAmount
    {
        let digits = text.prefix { ("0"..."9").contains($0) }
        let nanosecondsPerUnit: Int64? =
            switch text[digits.endIndex...] {
            case "", "ms": 1_000_000
            case "s": 1_000_000_000
            default: nil
            }
        guard let nanosecondsPerUnit, let count = Int64(digits),
            case (let nanoseconds, false) = count.multipliedReportingOverflow(
                by: nanosecondsPerUnit
            ),
            nanoseconds <= stalenessMax.nanoseconds
        else {
            throw .invalid(
                name,
                "must be a duration of at most 24 h, in ms or with a unit, such as 500ms or 2s"
            )
        }
        return .nanoseconds(nanoseconds)
    }

    package static func position(_ text: String, _ name: String) throws(HTTPProblem) -> Position {
        guard text.utf8.allSatisfy({ (0x30...0x39).contains($0) }), let value = UInt64(text) else {
            throw .invalid(name, "must be a position: a decimal number")
        }
        return Position(value)
    }
}
