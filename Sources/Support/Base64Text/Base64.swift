import Foundation

/// Base64 that is written without padding, and read with or without it.
package enum Base64 {
    package static func encode(_ bytes: [UInt8]) -> String {
        withoutPadding(Data(bytes).base64EncodedString())
    }

    /// Returns the decoded bytes, or nil if `text` is not valid base64.
    package static func decode(_ text: some StringProtocol) -> [UInt8]? {
        let symbols = withoutPadding(text)
        let padded = symbols + String(repeating: "=", count: -symbols.utf8.count & 3)
        // Foundation requires the padding, but also accepts too much of it, or symbols after it.
        guard text == symbols || text == padded else { return nil }
        return Data(base64Encoded: padded).map(Array.init)
    }

    private static func withoutPadding(_ text: some StringProtocol) -> String {
        String(decoding: text.utf8.prefix { $0 != UInt8(ascii: "=") }, as: UTF8.self)
    }
}
