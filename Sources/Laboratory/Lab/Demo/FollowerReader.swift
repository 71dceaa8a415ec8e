import LedgerClient
import NIOCore
import NIOHTTP1
import NIOPosix

/// Polls one node for availability over HTTP while it is a follower, and records the staleness bounds that it reports.
struct FollowerReader: Sendable {
    let node: Int
    let address: NodeAddress
    /// The client certificates, or nil if the node doesn't use TLS.
    let certificates: ClientCertificates?
    let scoreboard: Scoreboard
    /// The pause between two reads.
    let pause: Duration

    private typealias HTTPChannel = NIOAsyncChannel<HTTPClientResponsePart, HTTPClientRequestPart>

    /// Reads until the demo ends, and reconnects when the connection breaks.
    func run() async {
        while !scoreboard.isOver, !Task.isCancelled {
            if scoreboard.current.leader == node {
                note(.leads)
                await scoreboard.pause(for: .milliseconds(100))
                continue
            }
            do {
                try await readWhileFollowing()
            } catch {
                note(.down)
                await scoreboard.pause(for: .milliseconds(100))
            }
        }
    }

    private func readWhileFollowing() async throws {
        let channel = try await ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .connectTimeout(.milliseconds(500))
            .connect(host: address.host, port: address.port) { channel in
                channel.eventLoop.makeCompletedFuture {
                    try certificates?.preparation(for: address)(channel)
                    try channel.pipeline.syncOperations.addHTTPClientHandlers()
                    return try HTTPChannel(wrappingChannelSynchronously: channel)
                }
            }
        try await channel.executeThenClose { answers, outbound in
            var parts = answers.makeAsyncIterator()
            while !scoreboard.isOver, scoreboard.current.leader != node {
                try await outbound.write(.head(requestHead()))
                try await outbound.write(.end(nil))
                var head: HTTPResponseHead?
                reading: while true {
                    switch try await parts.next() {
                    case .head(let received): head = received
                    case .body: break
                    case .end: break reading
                    case nil: throw ChannelError.eof
                    }
                }
                if let head { note(head) }
                await scoreboard.pause(for: pause)
            }
        }
    }

    private func requestHead() -> HTTPRequestHead {
        let skus = DemoCatalogue.products.prefix(6).map { "sku=\($0.sku)" }.joined(separator: "&")
        var head = HTTPRequestHead(
            version: .http1_1,
            method: .GET,
            uri: "/v1/availability?\(skus)"
        )
        head.headers.add(name: "host", value: "\(address)")
        return head
    }

    private func note(_ answer: HTTPResponseHead) {
        guard answer.status == .ok else {
            // A node may refuse a stale read only while it loads its state, with status 503.
            if answer.status != .serviceUnavailable {
                scoreboard.reportProblem(
                    "\(address) answered \(answer.status.code) to a stale read"
                )
            }
            note(.down)
            return
        }
        let staleness = answer.headers.first(name: "estoque-staleness-ms").flatMap { Int($0) }
        scoreboard.change { score in
            score.reads += 1
            score.readings[node] = .staleness(milliseconds: staleness)
            if let staleness { score.stalenessMax = max(score.stalenessMax, staleness) }
        }
    }

    private func note(_ reading: Score.Reading) {
        scoreboard.change { $0.readings[node] = reading }
    }
}
