import GRPCWire
import NIOCore

extension GRPCClientConnection {
    /// Makes a unary call from any thread; the future fails with a `GRPCCallEnd`.
    func unary(
        _ path: String,
        _ message: ByteBuffer,
        metadata: GRPCMetadata = [:],
        deadline: NIODeadline? = nil
    ) -> EventLoopFuture<GRPCReply> {
        let promise = eventLoop.makePromise(of: GRPCReply.self)
        onLoop { this in
            this.startUnary(path, message, metadata: metadata, deadline: deadline) { result in
                promise.completeWith(result.mapError { $0 as any Error })
            }
        }
        return promise.futureResult
    }
}
