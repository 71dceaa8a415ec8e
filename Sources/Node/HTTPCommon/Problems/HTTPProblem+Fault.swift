package import HTTPSupport
import LedgerAPI

extension HTTPProblem {
    /// Converts a connection's reason to refuse a request to the error for the client.
    package init(fault: HTTPFault) {
        switch fault {
        case .malformed(let detail): self.init(.malformedRequest, detail: detail)
        case .headersTooLarge: self.init(.headersTooLarge)
        case .targetTooLong: self.init(.targetTooLong)
        case .bodyTooLarge(let most):
            self.init(.bodyTooLarge, detail: "at most \(most) bytes are allowed")
        case .bodyNotAllowed: self.init(.bodyNotAllowed)
        case .transferCodingUnknown: self.init(.transferCodingUnknown)
        case .timeout: self.init(.requestTimeout)
        case .tooManyConnections: self.init(.tooManyConnections)
        }
    }
}
