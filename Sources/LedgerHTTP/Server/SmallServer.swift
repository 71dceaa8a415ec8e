import ConnectionLimits
import Hummingbird
import HummingbirdCore
import LedgerAPI
import Logging
import NIOCore

/// An HTTP/1.1 server for the few people of one place, with bounds on what they may send.
struct SmallServer<Responder: HTTPResponder>: Sendable
where Responder.Context: InitializableFromSource<ApplicationRequestContextSource> {
    private let application: Application<Responder>

    init(
        _ responder: Responder,
        host: String,
        port: Int,
        limits: TillLimits,
        prepareChannel: ChannelPreparation?,
        tracing: TraceHandler.Settings = TraceHandler.Settings(),
        eventLoopGroup: any EventLoopGroup,
        logger: Logger,
        onServerRunning: @escaping @Sendable (SocketAddress) async -> Void
    ) {
        let http = HTTP1Channel.Configuration(
            idleTimeout: limits.idleTimeout,
            httpDecoderConfiguration: .init(
                maxHeaderFieldSize: limits.headerFieldBytesMax,
                maxHeaderListSize: limits.headerBytesMax,
                maxHeaderFieldCount: limits.headerFieldsMax
            )
        )
        // The last one that is accepted finds no place, and so makes room for the next.
        let places = Places(countMax: limits.connectionsMax - 1, patience: limits.idlePatience)
        let buffers = BufferBudget(bytesMax: BufferBudget.usualBytes)
        application = Application(
            responder: responder,
            server: HTTPServerBuilder { responder in
                PreparedChannel(
                    base: HTTP1Channel(responder: responder, configuration: http),
                    prepare: prepareChannel,
                    tracing: tracing,
                    keeper: {
                        PlaceKeeper(
                            for: $0,
                            places: places,
                            buffers: buffers,
                            deafness: limits.idleTimeout
                        )
                    }
                )
            },
            configuration: ApplicationConfiguration(
                address: .hostname(host, port: port),
                backlog: limits.backlogMax,
                availableConnectionsDelegate: .maximum(limits.connectionsMax, logger: logger)
            ),
            onServerRunning: { channel in
                if let address = channel.localAddress { await onServerRunning(address) }
            },
            eventLoopGroupProvider: .shared(eventLoopGroup),
            logger: logger
        )
    }

    func run() async throws { try await application.run() }
}

/// Hummingbird's own connection, with something below it.
private struct PreparedChannel: ServerChildChannel {
    let base: HTTP1Channel
    let prepare: ChannelPreparation?
    let tracing: TraceHandler.Settings
    let keeper: @Sendable (any Channel) -> PlaceKeeper

    func setup(channel: any Channel, logger: Logger) -> EventLoopFuture<HTTP1Channel.Value> {
        do {
            try prepare?(channel)
        } catch {
            return channel.eventLoop.makeFailedFuture(error)
        }
        return base.setup(channel: channel, logger: logger) {
            [keeper(channel), HTTPManners(), TraceHandler(tracing)]
        }
    }

    func handle(value: HTTP1Channel.Value, logger: Logger) async {
        await base.handle(value: value, logger: logger)
    }
}

/// The usual names of this very machine.
///
/// Other addresses of loopback are left out: they go by names of their own, as Debian's 127.0.1.1 does.
enum LocalHost {
    private static let local: Set<String> = ["127.0.0.1", "::1", "localhost"]

    static func isLocal(_ host: String) -> Bool { local.contains(host.lowercased()) }

    /// A page elsewhere may have its own name point here; a server that listens on this machine alone isn't
    /// known by that.
    static func check(_ authority: String?, isLocal isListeningLocally: Bool) throws(Problem) {
        guard isListeningLocally else { return }
        let host = authority.map(host)
        guard let host, isLocal(String(host)) else {
            throw Problem(.hostUnknown, detail: "this server is localhost, and nothing else")
        }
    }

    /// The host of an authority, such as `[::1]:8090`.
    private static func host(of authority: String) -> Substring {
        if authority.hasPrefix("[") {
            return authority.dropFirst().prefix { $0 != "]" }
        }
        return authority.prefix { $0 != ":" }
    }
}
