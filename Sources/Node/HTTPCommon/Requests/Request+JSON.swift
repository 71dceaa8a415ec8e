import HTTPSupport
package import Ledger
import LedgerAPI
package import NIOCore

/// The checks and parsing that all writes with a JSON body share.
extension HTTPRequest {
    /// Throws if the request is cross-origin or its content type isn't JSON.
    package func checkSendsJSON() throws(HTTPProblem) {
        try SameOrigin.check(self)
        guard self[header: "content-type"]?.isJSONMediaType == true else {
            throw HTTPProblem(.unsupportedMediaType)
        }
    }

    /// Returns the required `Idempotency-Key` header as the request id, which makes retries safe.
    package func idempotencyKey() throws(HTTPProblem) -> Ledger.RequestID {
        guard let text = self[header: "idempotency-key"] else {
            throw .invalid(
                "Idempotency-Key",
                "is required: send a unique id for the request, such as a UUID"
            )
        }
        guard let id = Ledger.RequestID(text) else {
            throw .invalid("Idempotency-Key", Ledger.RequestID.rule.words)
        }
        return id
    }

    package func body(upTo bytesMax: Int) async throws(HTTPProblem) -> ByteBuffer {
        var body = wholeBody ?? ByteBuffer()
        let announced = announcedBytes
        do {
            while wholeBody == nil, max(announced, body.readableBytes) <= bytesMax,
                let chunk = try await nextBodyChunk()
            {
                body.writeImmutableBuffer(chunk)
            }
        } catch {
            throw HTTPProblem(.malformedRequest, detail: "the body is incomplete")
        }
        guard max(announced, body.readableBytes) <= bytesMax else {
            throw HTTPProblem(fault: .bodyTooLarge(bytesMax: bytesMax))
        }
        return body
    }
}

extension String {
    /// Whether this value of `Content-Type` is `application/json`, in any case and with any parameters.
    package var isJSONMediaType: Bool {
        self == "application/json"
            || prefix { $0 != ";" }.lowercased().filter { $0 != " " } == "application/json"
    }
}

extension Ledger.Request {
    /// Validates the request, and throws a problem that names every invalid field.
    package func check() throws(HTTPProblem) {
        let violations = validateWithTimeZones()
        guard violations.isEmpty else { throw HTTPProblem(InvalidRequest(violations: violations)) }
    }
}
