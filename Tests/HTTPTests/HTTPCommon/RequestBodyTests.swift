import HTTPCommon
import HTTPSupport
import JSON
import Ledger
import NIOCore
import Testing

@Suite struct `a request body's declaration` {
    private static let order = RequestBody<[Int64]>("Order") { body in
        let _: TransferID = body.subject()
        _ = body.text(ifAny: "note")
        return body.objects("lines").map { $0.integer("quantity") }
    }

    private func parse(_ text: String, about subject: String = "t-1") throws(HTTPProblem) -> [Int64]
    {
        try Self.order.parse(.read(ByteBuffer(string: text)), about: subject)
    }

    @Test func `gives the parser, for which a null member is absent`() throws {
        #expect(try parse(#"{"note":null,"lines":[{"quantity":2},{"quantity":3}]}"#) == [2, 3])
    }

    @Test func `gives the schema, with the members in the order in which they are read`() {
        let schema = Self.order.schema
        #expect(schema["properties"]?.members.map(\.name) == ["note", "lines"])
        #expect(schema["required"] == ["lines"])
        #expect(schema["properties"]?["lines"]?["items"]?["required"] == ["quantity"])
    }

    @Test(arguments: [
        (#"{"note":1,"lines":[{}]}"#, "note must be a string"),
        (#"{"note":1,"lines":[{"quantiti":2}]}"#, "lines[0].quantiti is not known here"),
        (#"{"lines":[{"quantity":2},7]}"#, "lines[1] must be an object"),
        (#"{"z":null,"b":1}"#, "b is not known here"),
    ])
    func `reports an unknown member, or else the first invalid one`(text: String, detail: String) {
        let problem = #expect(throws: HTTPProblem.self) { try parse(text) }
        #expect(problem?.detail == detail)
    }

    @Test func `reports a malformed name in the path before any member`() {
        #expect(throws: HTTPProblem.notFound) { try parse(#"{"b":1}"#, about: "a b") }
    }
}
