import Raft

extension ScriptParser {
    static func messageKind(
        _ reader: inout TokenReader
    ) throws(ScriptLineError) -> ScriptMessageKind {
        let word = try reader.word("a kind of message")
        guard let kind = ScriptMessageKind(rawValue: word) else {
            throw ScriptLineError("unknown kind of message \"\(word)\"")
        }
        return kind
    }

    /// Returns whether a field comes next, which is a word followed by a comparison sign.
    static func isAtField(_ reader: TokenReader) -> Bool {
        guard case .word? = reader.peek(), case .sign(let sign)? = reader.peek(1) else {
            return false
        }
        return sign == .equals || sign == .atLeast || sign == .atMost
    }

    /// Parses `FIELD=VALUE`, or for a number also `FIELD>=VALUE` and `FIELD<=VALUE`.
    static func fieldMatch(
        of kind: ScriptMessageKind,
        _ reader: inout TokenReader
    ) throws(ScriptLineError) -> ScriptFieldMatch {
        let word = try reader.word("a field")
        guard let field = ScriptField(rawValue: word) else {
            throw ScriptLineError("unknown field \"\(word)\"")
        }
        guard kind.fields.contains(field) else {
            throw ScriptLineError("a message of kind \(kind.rawValue) has no field \"\(word)\"")
        }
        let isEqual = reader.take(.equals)
        guard isEqual || [.sign(.atLeast), .sign(.atMost)].contains(reader.peek()) else {
            throw reader.missing("\"=\"")
        }
        switch field {
        case .term, .commit, .match:
            let number = try reader.expectedNumber("a number")
            return ScriptFieldMatch(
                field: field,
                bound: number.bound,
                value: .number(number.value)
            )
        case .last, .prev, .entries, .granted, .ok, .forced:
            guard isEqual else {
                throw ScriptLineError(
                    "\(word) is not a number, so it can only be compared with \"=\""
                )
            }
            let value = try value(of: field, &reader)
            return ScriptFieldMatch(field: field, bound: .exactly, value: value)
        }
    }

    private static func value(
        of field: ScriptField,
        _ reader: inout TokenReader
    ) throws(ScriptLineError) -> ScriptValue {
        switch field {
        case .last, .prev:
            return .position(try reader.position("a position such as 5@2"))
        case .entries:
            let terms = try reader.set { (item) throws(ScriptLineError) in
                Term(try item.number("a term"))
            }
            return .terms(terms)
        default:
            if reader.take("yes") { return .flag(true) }
            guard reader.take("no") else { throw reader.missing("\"yes\" or \"no\"") }
            return .flag(false)
        }
    }
}
