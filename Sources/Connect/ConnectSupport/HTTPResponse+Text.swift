package import HTTPSupport
import NIOCore
import NIOHTTP1

extension HTTPResponse {
    /// Returns a response whose body is one message for people.
    package static func text(_ status: Int, _ message: String) -> HTTPResponse {
        HTTPResponse(
            status: status,
            headers: [
                "Content-Type": "text/plain; charset=utf-8", "X-Content-Type-Options": "nosniff",
            ],
            body: .bytes(ByteBuffer(string: message + "\n"))
        )
    }
}
