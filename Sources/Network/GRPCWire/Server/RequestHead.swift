import NIOCore
import NIOHPACK

/// The parsed and validated headers of a request.
struct RequestHead {
    /// The response to a request that is rejected before it reaches a handler.
    struct Refusal {
        var httpStatus: String
        var status: GRPCStatus
    }

    private(set) var path = ""
    private(set) var authority = ""
    private(set) var timeout: TimeAmount?
    private(set) var refusal: Refusal?
    /// Whether the request violates HTTP/2 (RFC 9113, 8.3), in which case its stream must be reset.
    private(set) var isMalformed = false
    /// The approximate memory used by an open call with these headers.
    private(set) var callBytes = 1_024

    init(_ headers: HPACKHeaders) {
        var method = ""
        var contentType = ""
        var acceptsTrailers = false
        var pseudoHeaders = PseudoHeaders()
        var isPastPseudoHeaders = false
        for (name, value, _) in headers {
            callBytes += 96 + name.utf8.count + value.utf8.count
            if name.utf8.first == UInt8(ascii: ":") {
                if isPastPseudoHeaders || !pseudoHeaders.add(name) { isMalformed = true }
            } else {
                isPastPseudoHeaders = true
                if Self.isForbidden(name) { isMalformed = true }
            }
            switch name {
            case ":path": path = value
            case ":method": method = value
            case ":authority": authority = value
            case "host": if authority.isEmpty { authority = value }
            case "content-type": contentType = value
            case "te": acceptsTrailers = acceptsTrailers || value == "trailers"
            case "grpc-timeout": read(timeout: value)
            case "grpc-encoding": read(encoding: value)
            default: break
            }
        }
        if !pseudoHeaders.isSuperset(of: .required) { isMalformed = true }
        // These checks come last because later refusals overwrite earlier ones, and "not gRPC at all" should win.
        if !acceptsTrailers { refuse("400", .internal, "te: trailers is required") }
        if !Self.isGRPC(contentType) {
            refuse("415", .unknown, "content-type must be application/grpc")
        }
        if method != "POST" { refuse("405", .internal, "the method must be POST") }
    }

    private struct PseudoHeaders: OptionSet {
        let rawValue: UInt8
        static let method = Self(rawValue: 1)
        static let scheme = Self(rawValue: 2)
        static let path = Self(rawValue: 4)
        static let authority = Self(rawValue: 8)
        static let required: Self = [.method, .scheme, .path]

        /// Records a pseudo-header, and returns false if it is a duplicate or isn't allowed in a request.
        mutating func add(_ name: String) -> Bool {
            switch name {
            case ":method": insert(.method).inserted
            case ":scheme": insert(.scheme).inserted
            case ":path": insert(.path).inserted
            case ":authority": insert(.authority).inserted
            default: false
            }
        }
    }

    /// Returns whether HTTP/2 forbids a header name, because it has capital letters or is connection-specific.
    private static func isForbidden(_ name: String) -> Bool {
        if name.utf8.contains(where: { $0 >= UInt8(ascii: "A") && $0 <= UInt8(ascii: "Z") }) {
            return true
        }
        switch name {
        case "", "connection", "keep-alive", "proxy-connection", "transfer-encoding", "upgrade":
            return true
        default: return false
        }
    }

    private mutating func refuse(_ httpStatus: String, _ code: StatusCode, _ message: String) {
        refusal = Refusal(httpStatus: httpStatus, status: GRPCStatus(code, message))
    }

    private mutating func read(timeout text: String) {
        timeout = GRPCTimeout.parse(text)
        if timeout == nil { refuse("200", .internal, "malformed grpc-timeout") }
    }

    private mutating func read(encoding: String) {
        if encoding != "identity" {
            refuse("200", .unimplemented, "compressed messages are not supported")
        }
    }

    /// Accepts `application/grpc`, alone or followed by `+format` or `;parameters`, but not grpc-web.
    static func isGRPC(_ contentType: String) -> Bool {
        if contentType == "application/grpc" { return true }
        return contentType.hasPrefix("application/grpc+")
            || contentType.hasPrefix("application/grpc;")
    }
}
