/// The reason why a record of a CSV file is unusable.
package enum CSVProblem: Equatable, Sendable, CustomStringConvertible {
    /// More text follows a field's closing quote, before the separator.
    case textAfterQuote
    /// An unquoted field contains a quote.
    case quoteInField
    /// A carriage return is not followed by a line feed.
    case strayCarriageReturn
    /// A quoted field is not closed before the record's size limit or the end of the file.
    case unclosedQuote
    case recordTooLong(max: Int)
    case fieldTooLong(max: Int)
    case tooManyFields(max: Int)

    /// An English phrase that describes the problem to the user.
    package var description: String {
        switch self {
        case .textAfterQuote: "text after a closing quote"
        case .quoteInField: "a quote inside a field that doesn't begin with one"
        case .strayCarriageReturn: "a carriage return without a line feed"
        case .unclosedQuote: "a quoted field that is never closed"
        case .recordTooLong(let max): "longer than \(max) bytes"
        case .fieldTooLong(let max): "a field longer than \(max) bytes"
        case .tooManyFields(let max): "more than \(max) fields"
        }
    }
}
