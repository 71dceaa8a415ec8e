import CLIOutput
package import ConnectSupport
import Foundation
package import HTTPSupport
import Ledger
import LedgerAPI
package import LedgerClient
package import Logging
import NIOCore
import NIOHTTP1
import ServiceLifecycle

/// Serves the feeds under `/feeds/` to callers that have a role in the cluster.
package struct FeedServer: Component {
    package let name = "feeds"
    private let client: EstoqueClient
    private let cluster: ClusterSettings
    private let logger: Logger

    package init(client: EstoqueClient, cluster: ClusterSettings, logger: Logger) {
        (self.client, self.cluster, self.logger) = (client, cluster, logger)
    }

    package func run() async throws { try? await gracefulShutdown() }

    package func status() -> ComponentStatus { ComponentStatus(problem: nil, metrics: []) }

    package func respond(to request: HTTPRequest, path: [String]) async throws -> HTTPResponse? {
        guard let feed = Feed.allCases.first(where: { path == ["feeds", $0.fileName] }) else {
            return nil
        }
        guard request.method == .GET || request.method == .HEAD else {
            return HTTPResponse(status: 405, headers: ["Allow": "GET, HEAD"])
        }
        let list: StockList
        do {
            guard try await hasRole(Self.token(in: request[header: "Authorization"])) else {
                return Self.unauthorized
            }
            list = try await StockList(client: client)
        } catch {
            return .text(503, "The cluster's stock can't be read: \(error)")
        }
        // A later failure breaks the connection, so that no reader takes a part of the list for all of it.
        return HTTPResponse(
            status: 200,
            headers: [
                "Content-Type": feed.contentType, "Cache-Control": "no-store",
                "X-Content-Type-Options": "nosniff",
                "Estoque-Position": "\(list.position.rawValue)",
            ],
            body: .stream { send in
                let leftOut: Int
                do {
                    leftOut = try await feed.write(list) { try await send(ByteBuffer(string: $0)) }
                } catch {
                    logger.warning(
                        "a feed was broken off",
                        metadata: ["feed": "\(feed.rawValue)", "error": "\(error)"]
                    )
                    throw error
                }
                guard leftOut > 0 else { return }
                logger.warning(
                    "the feed lacks rows whose SKU is too long for it",
                    metadata: ["feed": "\(feed.rawValue)", "rows": "\(leftOut)"]
                )
            }
        )
    }

    /// Returns a bearer token, or the password of basic authentication, which is all that Google's fetcher can send.
    static func token(in authorization: String?) -> BearerToken? {
        let parts = authorization?.split(separator: " ") ?? []
        guard parts.count == 2 else { return nil }
        if parts[0].lowercased() == "bearer" { return BearerToken(String(parts[1])) }
        guard parts[0].lowercased() == "basic", let pair = Data(base64Encoded: String(parts[1])),
            let colon = pair.firstIndex(of: UInt8(ascii: ":"))
        else { return nil }
        return BearerToken(String(decoding: pair[(colon + 1)...], as: UTF8.self))
    }

    /// Lets the cluster decide, with a query that every role may make and visitors may not.
    private func hasRole(_ token: BearerToken?) async throws -> Bool {
        // Without a token, the cluster would take the connector's own certificate for the caller's.
        if token == nil, cluster.options.certificates != nil { return false }
        var caller = cluster
        caller.options.token = token
        return try await caller.withClient { client in
            do throws(EstoqueError) {
                _ = try await client.stock(of: SKU(unchecked: "-"), asOf: .time(.now))
                return true
            } catch {
                if [.unauthenticated, .permissionDenied].contains(error.code) { return false }
                guard error.code == .notFound else { throw error }
                return true
            }
        }
    }

    private static var unauthorized: HTTPResponse {
        HTTPResponse(
            status: 401,
            headers: [
                "Content-Type": "text/plain; charset=utf-8",
                "WWW-Authenticate": #"Basic realm="Estoque feeds""#,
            ],
            body: .bytes(
                ByteBuffer(
                    string: "Send the token of any role, as a bearer token or as the password.\n"
                )
            )
        )
    }
}
