import TestSupport
import Testing

@testable import Access
@testable import Node
@testable import Replica

/// The trace headers and paths that a node accepts from a caller, to repeat in its replies and its log.
@Suite struct RequestTraceTests {
    private static let trace = "0123456789abcdef0123456789abcdef"
    private static let parent = "00000000000000a1"
    private static let valid = "00-\(trace)-\(parent)-01"

    @Test(arguments: [
        (valid, true), ("01-\(trace)-\(parent)-00-later", true), (valid + "-later", false),
        ("ff-\(trace)-\(parent)-01", false), (valid.uppercased(), false), ("", false),
        ("00-\(String(repeating: "0", count: 32))-\(parent)-01", false),
        ("00-\(trace)-0000000000000000-01", false), ("00-\(trace)-\(parent)", false),
        ("00-\(trace)-\(parent)-1", false), ("01-\(trace)-\(parent)-00-a b", false),
    ])
    func `a traceparent header is accepted only in the W3C Trace Context format`(
        text: String,
        isValid: Bool
    ) {
        #expect(RequestTrace { _ in text }.traceparent == (isValid ? text : nil))
    }

    @Test(arguments: [
        ("order-7/2=a", true), (String(repeating: "x", count: 128), true),
        (String(repeating: "x", count: 129), false), ("", false), ("a caller.name=admin", false),
        ("a\r\nset-cookie:b", false), ("ação", false),
    ])
    func `a request id header must be at most 128 printable ASCII characters without spaces`(
        text: String,
        isValid: Bool
    ) {
        #expect(RequestTrace { _ in text }.requestID == (isValid ? text : nil))
    }

    @Test
    func `a malformed trace header cannot inject characters into a response header or a log line`()
    {
        var random = SplitMix(seed: 7)
        var accepted = 0
        for _ in 0..<5_000 {
            var bytes = Array(Self.valid.utf8)
            for _ in 0..<Int.random(in: 1...3, using: &random) {
                let start = Int.random(in: 0...bytes.count, using: &random)
                let end = min(start + Int.random(in: 0...2, using: &random), bytes.count)
                let byte =
                    Bool.random(using: &random) ? 0x2D : UInt8.random(in: 0...255, using: &random)
                bytes.replaceSubrange(start..<end, with: [byte])
            }
            let text = String(decoding: bytes, as: UTF8.self)
            let headers = RequestTrace { _ in text }.headers
            accepted += headers.count
            for value in headers.map(\.value) + [RequestLog.path(of: text)] {
                #expect(value.utf8.allSatisfy { 0x21...0x7E ~= $0 })
            }
        }
        #expect(accepted > 0)
    }

    @Test func `a logged path has no query and a bounded length`() {
        #expect(RequestLog.path(of: "/v1/items?q=secret") == "/v1/items")
        #expect(RequestLog.path(of: String(repeating: "/", count: 9_000)).count == 256)
    }

    @Test(arguments: ["192.0.2.1", "2001:db8::7", "::1"])
    func `an IP address is written to the log in full`(text: String) {
        #expect(IPAddress(text)?.description == text)
    }
}
