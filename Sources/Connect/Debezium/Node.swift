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

    /// Returns a member whose name may differ in case, because databases differ in the case to which they fold names.
    func member(inAnyCase name: String) -> Node? {
        guard let members, members[name] == nil else { return self[name] }
        let folded = name.lowercased()
        return members.keys.filter { $0.lowercased() == folded }.min().flatMap { self[$0] }
    }

    /// A short hash that is the same in every run (FNV-1a).
    var digest: String {
        let hash = canonical.utf8.reduce(UInt64(0xCBF2_9CE4_8422_2325)) {
            ($0 ^ UInt64($1)) &* 0x100_0000_01B3
        }
        return String(hash, radix: 36)
    }

    private var canonical: String {
        switch self {
        case .null: "-"
        case .scalar(let text): "\(text.utf8.count):\(text)"
        case .array(let elements): "[\(elements.map(\.canonical).joined())]"
        case .object(let members):
            "{\(members.sorted { $0.key < $1.key }.map(\.value.canonical).joined())}"
        }
    }

    var members: [String: Node]? { if case .object(let members) = self { members } else { nil } }
    var elements: [Node]? { if case .array(let elements) = self { elements } else { nil } }
    var text: String? { if case .scalar(let text) = self { text } else { nil } }
    var number: UInt64? { text.flatMap { UInt64($0) } }
}
