import Testing
import WebAssets

@testable import NodeHTTP

/// Tests the storefront's settings, and the validation of its order and search requests.
@Suite struct StorefrontTests {
    @Test(arguments: [
        (#"{"paymentUrl":"javascript:a"}"#, "paymentUrl must"),
        (#"{"delivery":"no"}"#, "delivery must"),
        ("[]", "must be one JSON object"), (#"{"nmae":"a"}"#, "nmae is not known"),
        (#"{"name":""}"#, "name must"), (#"{"logo":"gone.png"}"#, "logo must"),
        (#"{"imageHosts":["https://a.example; script-src *"]}"#, "imageHosts must"),
        (#"{"imageHosts":["a.example"]}"#, "imageHosts must"),
        (#"{"colours":{"dark":{"ink":"red}"}}}"#, "colours.dark.ink must"),
        (#"{"texts":{"en":{"foter":"a"}}}"#, "texts.en.foter is not known"),
    ])
    func `an invalid storefront setting is reported by name`(json: String, complaint: String) {
        let flaw = #expect(throws: Storefront.InvalidFile.self) {
            try Storefront(Array(json.utf8)) { _ in nil }
        }
        #expect(flaw?.description.hasPrefix(complaint) == true)
    }

    @Test(arguments: [
        (#""order":"W7","recipient":{"name":"a","contact":"b"}"#, "order must"),
        (#""recipient":{"name":" ","contact":"b"}"#, "recipient.name"),
        (#""recipient":{"name":"a"}"#, "recipient.contact"),
        (#""recipient":{"name":"a","contact":"b","address":"\n"}"#, "recipient.address"),
    ])
    func `an order with an invalid reference or recipient gets 400`(
        members: String,
        complaint: String
    ) async throws {
        try await withServer(FakeNode()) { server in
            let response = try await server.get(
                "/v1/holds/\(HoldTests.reservation):confirm",
                method: "POST",
                headers: HoldTests.json,
                body: HoldTests.body("," + members)
            )
            #expect(response.status == 400)
            #expect(response.body.contains(complaint))
        }
    }

    @Test(arguments: ["sort", "match", "facets", "attribute"])
    func `an invalid search option gets 400 with its name`(name: String) async throws {
        try await withServer(FakeNode()) { server in
            let response = try await server.get("/v1/items?\(name)=red")
            #expect(response.status == 400)
            #expect(response.body.contains("\(name) must be"))
        }
    }
}
