import Base64Text

/// The URL-safe Base64 encoding (RFC 4648, section 5), without padding.
enum Base64URL {
    static func encode(_ bytes: [UInt8]) -> String {
        Base64.encode(bytes).replacing("+", with: "-").replacing("/", with: "_")
    }

    /// Decodes `text`, or returns nil unless it is exactly what ``encode(_:)`` produces.
    static func decode(_ text: String) -> [UInt8]? {
        let bytes = Base64.decode(text.replacing("-", with: "+").replacing("_", with: "/"))
        return bytes.flatMap { encode($0) == text ? $0 : nil }
    }
}
