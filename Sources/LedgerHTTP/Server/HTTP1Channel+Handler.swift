import HummingbirdCore
import Logging
import NIOCore
import NIOHTTP1

extension HTTP1Channel {
    /// Sets up a connection as Hummingbird does, and puts handlers behind the parser.
    func setup(
        channel: any Channel,
        logger: Logger,
        behindParser handlers: @escaping @Sendable () -> [any ChannelHandler]
    ) -> EventLoopFuture<Value> {
        setup(channel: channel, logger: logger).flatMapThrowing { value in
            // A cancelled server drops what it has not begun to serve, and NIO traps if that is the end of an open one.
            channel.closeFuture.whenComplete { _ in withExtendedLifetime(value) {} }
            let pipeline = channel.pipeline.syncOperations
            let parser = try pipeline.handler(type: ByteToMessageHandler<HTTPRequestDecoder>.self)
            try pipeline.addHandlers(handlers(), position: .after(parser))
            return value
        }
    }
}
