package import NIOCore

/// Closes a channel below TLS, which would otherwise keep its buffers for seconds while it waits for `close_notify`.
package final class ForcedCloseHandler: ChannelOutboundHandler {
    package typealias OutboundIn = NIOAny

    package static func close(_ channel: any Channel) {
        // This fails only if the channel is already closed.
        try? channel.pipeline.syncOperations.addHandler(ForcedCloseHandler(), position: .first)
    }

    package func handlerAdded(context: ChannelHandlerContext) { context.close(promise: nil) }
}
