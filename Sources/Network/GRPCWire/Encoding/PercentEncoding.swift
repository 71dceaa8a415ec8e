import Foundation

/// The percent-encoding of `grpc-message`, which writes `%` and every byte outside printable ASCII as `%XX`.
///
/// It is specified in "gRPC over HTTP/2", under "Status-Message".
enum PercentEncoding {
    private static let plain = CharacterSet(charactersIn: " "..."~").subtracting(["%"])

    /// Encodes at most `bytesMax` bytes of `text`, truncating at a character boundary.
    static func encode(_ text: String, bytesMax: Int) -> String {
        // Most messages need no change, and each refused sale has one.
        let isPlain = text.utf8.allSatisfy { 0x20...0x7E ~= $0 && $0 != UInt8(ascii: "%") }
        if isPlain { return text.utf8.count <= bytesMax ? text : String(text.prefix(bytesMax)) }
        var taken = 0
        let start = text.prefix {
            taken += $0.utf8.count
            return taken <= bytesMax
        }
        return start.addingPercentEncoding(withAllowedCharacters: plain) ?? ""
    }

    /// Decodes `text`, or returns it unchanged if an escape is invalid, because the protocol forbids rejecting it.
    static func decode(_ text: String) -> String {
        text.utf8.contains(UInt8(ascii: "%")) ? text.removingPercentEncoding ?? text : text
    }
}
