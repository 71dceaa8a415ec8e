/// The text of an identifier that clients generate for each request, which is usually a UUID.
///
/// A canonical UUID is stored as its 128 bits, so copying it needs no allocation or reference counting.
/// Invariant: `other` never holds the canonical text of a UUID, so equal texts are equal values.
enum MintedText: Hashable, Sendable {
    case uuid(PackedUUID)
    case other(String)

    init(_ text: String) {
        if let uuid = PackedUUID(text) {
            self = .uuid(uuid)
        } else {
            self = .other(text)
        }
    }

    var text: String {
        switch self {
        case .uuid(let uuid): uuid.text
        case .other(let text): text
        }
    }

    var uuid: PackedUUID? {
        if case .uuid(let uuid) = self { uuid } else { nil }
    }
}

extension MintedText: Comparable {
    /// Compares by text; two UUIDs are compared by their bits, which gives the same order.
    static func < (left: Self, right: Self) -> Bool {
        if case .uuid(let left) = left, case .uuid(let right) = right {
            (left.high, left.low) < (right.high, right.low)
        } else {
            left.text < right.text
        }
    }
}
