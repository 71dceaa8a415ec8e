import AsyncHTTPClient
import ConnectSupport
import Foundation
import NIOCore
import NIOHTTP1
import NIOPosix
import ProcessSupport
import ShopCore

/// An error in which WordPress or WooCommerce says why it refuses a request, or one entry of a batch.
struct APIError: Error, Decodable, CustomStringConvertible {
    var code: String
    var message: String

    /// Whether the order or product doesn't exist.
    var isMissing: Bool { code.hasPrefix("woocommerce_rest_") && code.hasSuffix("_invalid_id") }

    var description: String { Printable.text("\(message.prefix(200)) (\(code.prefix(80)))") }
}

/// Sends requests to one shop's REST API, version 3.
///
/// A call throws an ``APIError`` if the shop refuses this one request, and a ``ShopFailure`` for anything else.
struct RESTClient: Sendable {
    struct Answer<Value> {
        var value: Value
        /// The number of rows that a list has on all its pages.
        var total: Int?
        /// The shop's time, in seconds since 1970, at or just before the moment when it got the request.
        var time: Int
    }

    /// The largest page of a list.
    static let pageSize = 100
    /// The largest answer that is read.
    ///
    /// A batch answers with whole products, and their descriptions.
    private static let bodyLimit = 64 << 20

    private let settings: WooCommerceSettings
    private let client: HTTPClient
    /// The end of the time for all requests of one call to the adapter.
    let deadline: NIODeadline

    init(_ settings: WooCommerceSettings, client: HTTPClient, timeout: TimeAmount) {
        (self.settings, self.client, deadline) = (settings, client, .now() + timeout)
    }

    /// Creates the connections for a shop, which the caller must shut down.
    static func connections() -> HTTPClient {
        // A redirect could lead to a host that the settings don't name.
        var configuration = HTTPClient.Configuration(redirectConfiguration: .disallow)
        configuration.connectionPool.retryConnectionEstablishment = false
        // Apache closes an idle connection after five seconds, and a request that crosses the closing is lost.
        configuration.connectionPool.idleTimeout = .seconds(3)
        return HTTPClient(
            eventLoopGroup: MultiThreadedEventLoopGroup.singleton,
            configuration: configuration
        )
    }

    func get<Value: Decodable>(
        _ path: String,
        _ query: [String: String] = [:]
    ) async throws -> Answer<Value> {
        try await send(.GET, path, query, body: nil)
    }

    /// Changes something.
    ///
    /// WordPress takes a POST for a PUT, which some web hosts forbid.
    func post<Value: Decodable>(_ path: String, _ body: some Encodable) async throws -> Value {
        try await send(.POST, path, [:], body: JSONEncoder().encode(body)).value
    }

    private func send<Value: Decodable>(
        _ method: HTTPMethod,
        _ path: String,
        _ query: [String: String],
        body: Data?
    ) async throws -> Answer<Value> {
        let url = "\(settings.url)/wp-json/wc/v3/\(path)"
        let sent = Date()
        let response: HTTPClientResponse
        let json: Data
        do {
            var request = HTTPClientRequest(url: settings.key.signed(method.rawValue, url, query))
            request.method = method
            request.headers = [
                "accept": "application/json",
                "user-agent": "estoque-connect/\(ProgramVersion.text)",
            ]
            if let body {
                request.headers.add(name: "content-type", value: "application/json")
                request.body = .bytes(body)
            }
            (response, json) = try await exchange(request)
        } catch {
            try Task.checkCancellation()
            throw ShopFailure.failed(settings.key.removed(from: Self.cause(of: error)))
        }
        guard (200..<300).contains(response.status.code) else {
            let text = settings.key.removed(
                from: String(decoding: json.prefix(10_000), as: UTF8.self)
            )
            throw failure(response, try? JSONDecoder().decode(APIError.self, from: Data(text.utf8)))
        }
        let answered = response.headers.first(name: "date").flatMap(HTTPTime.date) ?? Date()
        do {
            return Answer(
                value: try JSONDecoder().decode(Value.self, from: json),
                total: response.headers.first(name: "x-wp-total").flatMap { Int($0) },
                time: Int(answered.timeIntervalSince1970) - Int(-sent.timeIntervalSinceNow)
            )
        } catch {
            throw ShopFailure.failed(
                "the answer to \(path) is not WooCommerce's JSON (\(error.decodingCause)): "
                    + "check url, and that no plugin or firewall adds text to the shop's answers"
            )
        }
    }

    /// Sends a request and reads the whole answer.
    ///
    /// The HTTP client's own deadline doesn't cover the body.
    private func exchange(_ request: HTTPClientRequest) async throws -> (HTTPClientResponse, Data) {
        try await withThrowingTaskGroup(of: (HTTPClientResponse, Data).self) { group in
            group.addTask {
                let response = try await client.execute(request, deadline: deadline)
                let body = try await response.body.collect(upTo: Self.bodyLimit)
                // A plugin's file that was saved with a byte order mark puts that before each answer.
                return (
                    response, Data(body.readableBytesView.drop { [0xEF, 0xBB, 0xBF].contains($0) })
                )
            }
            group.addTask {
                try await Task.sleep(for: .nanoseconds((deadline - .now()).nanoseconds))
                throw HTTPClientError.deadlineExceeded
            }
            defer { group.cancelAll() }
            guard let first = try await group.next() else { throw CancellationError() }
            return first
        }
    }

    private func failure(_ response: HTTPClientResponse, _ error: APIError?) -> any Error {
        let status = response.status.code
        let pause = response.headers.first(name: "retry-after").flatMap(HTTPTime.pause)
        let remedy: String
        switch (status, error) {
        case (429, _): return ShopFailure.throttled(retryAfter: pause)
        case (503, _) where pause != nil:
            // WordPress asks for ten minutes during an update, which takes seconds.
            return ShopFailure.throttled(retryAfter: pause.map { min($0, .seconds(60)) })
        case (300..<400, _):
            let target = response.headers.first(name: "location")?.prefix { $0 != "?" } ?? ""
            let shown = Printable.shortened(settings.key.removed(from: String(target)))
            remedy = "redirects are not followed, and this one leads to \(shown): fix url"
        case (401, .some), (403, .some):
            remedy =
                "the key needs Read/Write permission and a shop manager as its user, url must equal "
                + "WordPress's Site Address, and the two clocks must agree within 15 minutes"
        case (401, nil), (403, nil): remedy = "let the connector through the shop's firewall"
        case (404, nil):
            remedy = "check url, and that WordPress's permalinks are not set to Plain"
        case (404, let error?) where error.code == "rest_no_route":
            remedy = "check that WooCommerce 3.5 or later is active"
        case (400..<500, let error?): return error
        default: remedy = "see the logs of the shop's web server"
        }
        let reason = error.map { " \($0);" } ?? ""
        return ShopFailure.failed("the shop answered \(status):\(reason) \(remedy)")
    }

    private static func cause(of error: any Error) -> String {
        switch error {
        case let error as HTTPClientError where error == .deadlineExceeded:
            "the shop did not answer in time"
        case let error as NIOConnectionError:
            "the shop can't be reached: "
                + (error.connectionErrors.first.map { "\($0.error)" } ?? "its name has no address")
        default: "the request to the shop failed: \(error)"
        }
    }
}
