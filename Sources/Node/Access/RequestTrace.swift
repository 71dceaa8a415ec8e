/// The request id and trace context that a caller sent, which are echoed in the response and written to logs.
///
/// Both are printable ASCII without spaces, so they are safe in a header and in a log line. An invalid value is
/// dropped, and the request is served without it.
package struct RequestTrace: Equatable, Sendable {
    package static let requestIDHeader = "x-request-id"
    package static let traceparentHeader = "traceparent"
    private static let bytesMax = 128

    let requestID: String?
    let traceparent: String?

    /// Reads both ids from a request's headers.
    package init(_ header: (String) -> String? = { _ in nil }) {
        requestID = header(Self.requestIDHeader).flatMap { Self.isPrintable($0) ? $0 : nil }
        traceparent = header(Self.traceparentHeader).flatMap { Self.isTraceparent($0) ? $0 : nil }
    }

    /// The headers that return the ids to the caller.
    package var headers: [(name: String, value: String)] {
        var headers: [(name: String, value: String)] = []
        if let requestID { headers.append((Self.requestIDHeader, requestID)) }
        if let traceparent { headers.append((Self.traceparentHeader, traceparent)) }
        return headers
    }

    private static func isPrintable(_ text: String) -> Bool {
        1...bytesMax ~= text.utf8.count && text.utf8.allSatisfy { 0x21...0x7E ~= $0 }
    }

    /// Checks the form of W3C Trace Context: version, trace id, parent id and flags, in lower-case hexadecimal.
    private static func isTraceparent(_ text: String) -> Bool {
        guard isPrintable(text) else { return false }
        let parts = text.split(separator: "-", omittingEmptySubsequences: false)
        guard parts.prefix(4).map(\.count) == [2, 32, 16, 2],
            parts.prefix(4).joined().allSatisfy("0123456789abcdef".contains),
            parts[1...2].allSatisfy({ id in id.contains { $0 != "0" } })
        else { return false }
        // Versions after 00 may append fields.
        return parts[0] == "00" ? parts.count == 4 : parts[0] != "ff"
    }
}
