import Foundation
import NIOCore
import Node
import Testing

@testable import NodeHTTP
@testable import WebAssets

/// Checks that the embedded pages match their sources, and can load resources only from their own server.
@Suite struct PageTests {
    private static let web = URL(filePath: #filePath).deletingLastPathComponent()
        .appending(path: "../../../Sources/Node/WebAssets/Web")

    @Test func `the embedded web assets match the files in the source tree`() throws {
        let names = try FileManager.default.subpathsOfDirectory(atPath: Self.web.path).sorted()
            .filter { $0.contains(".") }
        #expect(!names.isEmpty)
        #expect(EmbeddedFile.all.map { "\($0.name)" } == names)
        for file in EmbeddedFile.all {
            let source = try String(
                contentsOf: Self.web.appending(path: "\(file.name)"),
                encoding: .utf8
            )
            #expect("\(file.text)" == source, "\(file.name)")
        }
    }

    @Test(arguments: ["/", "/cart", "/item/a", "/item/a%2Fb", "/ops", "/?q=tea"])
    func `each page's security headers allow resources only from its own server`(
        path: String
    ) async throws {
        try await withServer(FakeNode()) { server in
            let response = try await server.get(path)
            #expect(response.status == 200)
            #expect(response.headers["content-type"] == "text/html; charset=utf-8")
            let policy = try #require(response.headers["content-security-policy"])
            #expect(policy.hasPrefix("default-src 'none'; script-src 'self'; style-src 'self'; "))
            #expect(policy.contains("frame-ancestors 'none'"))
            #expect(!policy.contains("unsafe"))
            #expect(response.headers["x-content-type-options"] == "nosniff")
            let position = path == "/ops" ? "geolocation=()" : "geolocation=(self)"
            #expect(response.headers["permissions-policy"]?.contains(position) == true)
            #expect(response.headers["referrer-policy"] == "no-referrer")
            #expect(response.headers["access-control-allow-origin"] == nil)
        }
    }

    @Test func `no HTML file has an inline script, style or event handler`() {
        for file in EmbeddedFile.all where "\(file.name)".hasSuffix(".html") {
            let text = "\(file.text)"
            #expect(!text.contains("<style"))
            #expect(!text.contains(" style="))
            #expect(text.firstRange(of: #/<script(?![^>]* src=)/#) == nil)
            #expect(text.firstRange(of: #/ on[a-z]+=/#) == nil)
        }
    }

    @Test func `every asset that a page or script refers to exists`() {
        let names = Set(EmbeddedFile.all.map { "\($0.name)" })
        for file in EmbeddedFile.all {
            let address = URL(filePath: "/assets/\(file.name)")
            for match in "\(file.text)".matches(of: #/"((?:\/assets|\.\.?)\/[\w\/.-]+)"/#) {
                let path = URL(string: String(match.1), relativeTo: address)?.absoluteURL.path ?? ""
                let name = String(path.trimmingPrefix("/assets/"))
                #expect(names.contains(name), "\(file.name) names \(match.1)")
            }
        }
    }

    @Test func `no script uses an API that interprets text as HTML or code`() {
        let forbidden = [
            "innerHTML", "outerHTML", "insertAdjacentHTML", "document.write", "DOMParser", "eval(",
            "setHTMLUnsafe", "srcdoc",
        ]
        for file in EmbeddedFile.all where "\(file.name)".hasSuffix(".js") {
            for name in forbidden {
                #expect(!"\(file.text)".contains(name), "\(file.name): \(name)")
            }
        }
    }

    @Test func `an asset is served with its content type, and gets 304 for a matching ETag`()
        async throws
    {
        try await withServer(FakeNode()) { server in
            for (name, type) in [
                ("shop/main.js", "text/javascript; charset=utf-8"),
                ("base.css", "text/css; charset=utf-8"),
                ("icon.svg", "image/svg+xml"),
            ] {
                let first = try await server.get("/assets/\(name)")
                #expect(first.status == 200)
                #expect(first.headers["content-type"] == type)
                #expect(first.headers["cache-control"] == "no-cache")
                let tag = try #require(first.headers["etag"])
                let again = try await server.get(
                    "/assets/\(name)",
                    headers: ["If-None-Match: \(tag)"]
                )
                #expect(again.status == 304)
                #expect(again.body.isEmpty)
                let head = try await server.get("/assets/\(name)", method: "HEAD")
                #expect(head.status == 200)
                #expect(head.headers["content-length"] == "\(first.body.utf8.count)")
            }
        }
    }

    @Test(arguments: [
        "/assets/", "/assets/none.js", "/assets/shop/index.html", "/assets/../Package.swift",
        "/assets/%2e%2e/x", "/item/", "/item/a/b", "/cart/", "/ops/x", "/index.html",
    ])
    func `an unknown page or asset path gets 404`(path: String) async throws {
        try await withServer(FakeNode()) { server in
            let response = try await server.get(path)
            #expect(response.status == 404)
        }
    }

    @Test func `a POST to a page gets 405`() async throws {
        try await withServer(FakeNode()) { server in
            let response = try await server.get("/", method: "POST", body: "x")
            #expect(response.status == 405)
            #expect(response.headers["allow"] == "GET, HEAD, OPTIONS")
        }
    }
}
