import ConnectionLimits
import HummingbirdCore
import Logging
import NIOCore

extension HTTPServerBuilder {
    /// HTTP/1.1 with a ``ConnectionHandler`` in front of Hummingbird's own handlers.
    static func ledger(
        service: ReadService,
        metrics: HTTPMetrics,
        limits: HTTPLimits,
        feed: Feed,
        places: Places,
        buffers: BufferBudget,
        tasks: ConnectionTasks,
        prepareChannel: ChannelPreparation?,
        takeHTTP2: ChannelPreparation?
    ) -> HTTPServerBuilder {
        HTTPServerBuilder { responder in
            let http = ConnectionChannel(
                base: HTTP1Channel(
                    responder: responder,
                    configuration: HTTP1Channel.Configuration(
                        // The connection handler has timeouts of its own, for every phase.
                        idleTimeout: nil,
                        httpDecoderConfiguration: .init(
                            maxHeaderFieldSize: limits.headerFieldBytesMax,
                            maxHeaderListSize: limits.headerBytesMax,
                            maxHeaderFieldCount: limits.headerFieldsMax
                        )
                    )
                ),
                service: service,
                metrics: metrics,
                limits: limits,
                feed: feed,
                places: places,
                buffers: buffers,
                prepareChannel: prepareChannel
            )
            guard let takeHTTP2 else { return ConnectionTasks.Handover(base: http, tasks: tasks) }
            let shared = SharedChannel(http: http, takeHTTP2: takeHTTP2)
            return ConnectionTasks.Handover(base: shared, tasks: tasks)
        }
    }
}

/// Hummingbird's connection, with a ``ConnectionHandler`` behind the parser.
struct ConnectionChannel: ServerChildChannel {
    typealias Value = HTTP1Channel.Value

    let base: HTTP1Channel
    let service: ReadService
    let metrics: HTTPMetrics
    let limits: HTTPLimits
    let feed: Feed
    let places: Places
    let buffers: BufferBudget
    let prepareChannel: ChannelPreparation?

    func setup(channel: any Channel, logger: Logger) -> EventLoopFuture<Value> {
        do {
            try prepareChannel?(channel)
        } catch {
            return channel.eventLoop.makeFailedFuture(error)
        }
        return addHandlers(to: channel, logger: logger)
    }

    func addHandlers(to channel: any Channel, logger: Logger) -> EventLoopFuture<Value> {
        base.setup(channel: channel, logger: logger) {
            let handler = ConnectionHandler(
                channel: channel,
                service: service,
                metrics: metrics,
                limits: limits,
                feed: feed,
                places: places,
                buffers: buffers
            )
            return [handler]
        }
    }

    func handle(value: Value, logger: Logger) async {
        await base.handle(value: value, logger: logger)
    }
}
