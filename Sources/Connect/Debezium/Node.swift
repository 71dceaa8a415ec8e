import Foundation

/// A JSON value whose numbers stay exact, as text.
enum Node: Decodable {
    case null
    /// A string, a number or a Boolean.
    case scalar(String)
    case array([Node])
    case object([String: Node])

    init(from decoder: any Decoder) throws {
        let value = try decoder.singleValueContainer()
        if value.decodeNil() {
            self = .null
        } else if let text = try? value.decode(String.self) {
            self = .scalar(text)
        } else if let flag = try? value.decode(Bool.self) {
            self = .scalar("\(flag)")
        } else if let number = try? value.decode(Decimal.self) {
            self = .scalar("\(number)")
        } else if let members = try? value.decode([String: Node].self) {
            self = .object(members)
        } else if let elements = try? value.decode([Node].self) {
            self = .array(elements)
        } else {
            // Only a number beyond every limit gets here, and it must not cost the other events of its body.
            self = .scalar("out of range")
        }
    }

    /// Returns a member of an object, unless it is null.
    subscript(name: String) -> Node? {
        guard let member = members?[name] else { return nil }
        if case .null = member { return nil }
        return member
    }

    var members: [String: Node]? { if case .object(let members) = self { members } else { nil } }
    var elements: [Node]? { if case .array(let elements) = self { elements } else { nil } }
    var text: String? { if case .scalar(let text) = self { text } else { nil } }
    var number: UInt64? { text.flatMap { UInt64($0) } }
}
