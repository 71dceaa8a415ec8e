import HTTPCommon
import HTTPSupport
import NIOCore
import NodeInterface
import NodeRoutes
import Testing

@testable import NodeHTTP

@Suite struct SummingProblemTests {
    @Test func `a report that is still being summed is a 503 with its progress`() {
        var body = ByteBuffer()
        body.writeJSON(HTTPProblem(QueryFailure.summing(percent: 77)).json)
        let text = String(buffer: body)
        #expect(
            text.contains(#""status":503,"reason":"NOT_READY""#) && text.contains(#""progress":77"#)
        )
    }
}
