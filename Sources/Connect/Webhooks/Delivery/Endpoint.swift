import AsyncHTTPClient
import ConnectSupport
import Foundation
import NIOCore
import NIOHTTP1
import NIOPosix
import ProcessSupport
import Synchronization

/// The reason why an endpoint did not accept an event.
struct DeliveryFailure: Error, Equatable, CustomStringConvertible {
    var description: String
    /// The pause that the endpoint requested with `Retry-After`.
    var retryAfter: Duration?
    /// Whether the endpoint answered 410, which means that it wants no more events.
    var isGone = false

    /// Returns the pause after this failure, when it is the given number in a row.
    ///
    /// The pause doubles from one second, but only up to five minutes, because all later events wait behind it.
    func pause(afterFailures count: Int, jitter: Double) -> Duration {
        let doubled = Duration.seconds(min(300, 1 << min(count - 1, 9))) * (1 - jitter / 4)
        return max(doubled, min(retryAfter ?? .zero, .seconds(3_600)))
    }
}

/// Sends signed requests to one URL, over connections of its own.
struct Endpoint: Sendable {
    private let settings: WebhookSettings
    private let client: HTTPClient

    /// The timeout for one attempt, which is the shortest that Standard Webhooks recommends.
    private static let timeout = TimeAmount.seconds(15)

    /// Runs `body` with an endpoint, and then closes its connections.
    static func with<Value>(
        _ settings: WebhookSettings,
        _ body: (Endpoint) async throws -> Value
    ) async throws -> Value {
        // A redirect could lead to a host that the settings don't name.
        var configuration = HTTPClient.Configuration(redirectConfiguration: .disallow)
        configuration.connectionPool.retryConnectionEstablishment = false
        let client = HTTPClient(
            eventLoopGroup: MultiThreadedEventLoopGroup.singleton,
            configuration: configuration
        )
        do {
            let value = try await body(Endpoint(settings: settings, client: client))
            try await client.shutdown()
            return value
        } catch {
            try? await client.shutdown()
            throw error
        }
    }

    func send(_ event: WebhookEvent) async throws(DeliveryFailure) {
        let personal = settings.includesRecipients ? event.bodyWithRecipient : nil
        try await send(id: event.id, body: personal ?? event.body)
    }

    func send(id: String, body: String) async throws(DeliveryFailure) {
        let timestamp = Int(Date().timeIntervalSince1970)
        let signatures = settings.secrets.map {
            $0.signature(id: id, timestamp: timestamp, body: body)
        }
        let head: HTTPResponseHead
        do {
            let request = try HTTPClient.Request(
                url: settings.url,
                method: .POST,
                headers: [
                    "content-type": "application/json",
                    "user-agent": "estoque-connect/\(ProgramVersion.text)",
                    "webhook-id": id,
                    "webhook-timestamp": "\(timestamp)",
                    "webhook-signature": signatures.joined(separator: " "),
                ],
                body: .string(body)
            )
            let task = client.execute(
                request: request,
                delegate: HeadOnly(),
                deadline: .now() + Self.timeout
            )
            head = try await withTaskCancellationHandler {
                try await task.get()
            } onCancel: {
                task.cancel()
            }
        } catch {
            throw DeliveryFailure(description: Self.cause(of: error))
        }
        let status = head.status.code
        guard !(200..<300).contains(status) else { return }
        let remedy = (300..<400).contains(status) ? "; redirects are not followed, so fix url" : ""
        throw DeliveryFailure(
            description: "the endpoint answered \(status)\(remedy)",
            retryAfter: head.headers.first(name: "retry-after").flatMap(HTTPTime.pause),
            isGone: status == 410
        )
    }

    private static func cause(of error: any Error) -> String {
        switch error {
        case let error as HTTPClientError where error == .deadlineExceeded:
            "the endpoint did not answer within 15 s"
        case let error as NIOConnectionError:
            "the endpoint can't be reached: "
                + (error.connectionErrors.first.map { "\($0.error)" } ?? "its name has no address")
        default: "the request failed: \(error)"
        }
    }
}

/// Keeps a response's head and discards its body, which may have any size.
private final class HeadOnly: HTTPClientResponseDelegate {
    private let head = Mutex<HTTPResponseHead?>(nil)

    func didReceiveHead(
        task: HTTPClient.Task<HTTPResponseHead>,
        _ head: HTTPResponseHead
    ) -> EventLoopFuture<Void> {
        self.head.withLock { $0 = head }
        return task.eventLoop.makeSucceededVoidFuture()
    }

    func didFinishRequest(task: HTTPClient.Task<HTTPResponseHead>) throws -> HTTPResponseHead {
        guard let head = head.withLock({ $0 }) else { throw HTTPClientError.remoteConnectionClosed }
        return head
    }
}
