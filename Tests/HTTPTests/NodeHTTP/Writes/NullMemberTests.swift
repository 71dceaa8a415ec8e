import Foundation
import JSON
import Ledger
import NodeInterface
import NodeRoutes
import Shapes
import Testing

@testable import NodeHTTP

@Suite struct NullMemberTests {
    private typealias Variant = (member: String, value: Any)

    /// Returns a copy of the value for each member that its schema allows to be null, with that member set to null.
    private func variants(of value: Any, _ given: JSONValue) -> [Variant] {
        let schema = resolved(given)
        if let list = value as? [Any], let first = list.first, let items = schema["items"] {
            return variants(of: first, items).map { ($0.member, [$0.value] + list.dropFirst()) }
        }
        guard let object = value as? [String: Any] else { return [] }
        var found: [Variant] = []
        for property in schema["properties"]?.members ?? [] {
            var inner = object[property.name].map { variants(of: $0, property.value) } ?? []
            if resolved(property.value)["type"]?.elements.contains("null") == true {
                inner.append((property.name, NSNull()))
            }
            for variant in inner {
                var copy = object
                copy[property.name] = variant.value
                found.append((variant.member, copy))
            }
        }
        return found
    }

    private func resolved(_ schema: JSONValue) -> JSONValue {
        guard let name = schema["$ref"]?.text?.split(separator: "/").last else { return schema }
        return OpenAPI.schemas[String(name)] ?? .null
    }

    @Test func `a write accepts every null that its description allows`() async throws {
        let (node, staff) = (FakeNode.documented(), Staff())
        try await withServer(node, authorizer: staff.authorizer) { server in
            var tried: Set<String> = []
            for sample in WriteSample.all() {
                node.with { $0.submitResult = .answered(HoldTests.answer(sample.outcome)) }
                let schema = OpenAPI.ref(try #require(sample.route.body))
                for (member, value) in variants(of: try parse(sample.body), schema) {
                    let data = try JSONSerialization.data(withJSONObject: value)
                    let answer = try await server.get(
                        sample.path,
                        method: "POST",
                        headers: staff.headers(.admin),
                        body: String(decoding: data, as: UTF8.self)
                    )
                    // Another member may need this one, which no schema says.
                    let isNeeded = answer.body.contains(" needs \(member)")
                    #expect(
                        answer.status == 200 || isNeeded,
                        "\(sample.path) \(member) \(answer.body)"
                    )
                    tried.insert(member)
                }
            }
            #expect(
                tried.isSuperset(of: ["price", "shipping", "paid", "amount", "cost", "expected"])
            )
        }
    }
}
