/// A token of a script line.
enum ScriptToken: Hashable {
    /// A letter followed by letters, digits and `-`.
    case word(String)
    /// Decimal digits.
    case number(UInt64)
    /// The text between quotation marks.
    case string(String)
    /// One of `-> <-> >= <= = ( ) , | * @ _`.
    case sign(Sign)

    enum Sign: String, Hashable {
        case to = "->"
        case both = "<->"
        case atLeast = ">="
        case atMost = "<="
        case equals = "="
        case open = "("
        case close = ")"
        case comma = ","
        case bar = "|"
        case star = "*"
        case at = "@"
        case blank = "_"
    }
}

extension ScriptToken: CustomStringConvertible {
    /// The token in script syntax.
    var description: String {
        switch self {
        case .word(let text): text
        case .number(let value): String(value)
        case .string(let text): ScriptToken.quoted(text)
        case .sign(let sign): sign.rawValue
        }
    }

    /// Quotes and escapes a text in script syntax.
    static func quoted(_ text: String) -> String {
        let inside = text.map { character in
            switch character {
            case "\"": "\\\""
            case "\\": "\\\\"
            default: String(character)
            }
        }
        return "\"" + inside.joined() + "\""
    }
}
