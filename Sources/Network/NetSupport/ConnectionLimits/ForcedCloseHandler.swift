import NIOCore

/// Closes from below TLS, which would keep everything for seconds while it waits for the peer's goodbye.
final class ForcedCloseHandler: ChannelOutboundHandler {
    typealias OutboundIn = NIOAny

    static func close(_ channel: any Channel) {
        // It fails only where the channel is closed already.
        try? channel.pipeline.syncOperations.addHandler(ForcedCloseHandler(), position: .first)
    }

    func handlerAdded(context: ChannelHandlerContext) { context.close(promise: nil) }
}
