import NIOCore

/// One end of a connection, as its ``FrameHandler`` sees it.
protocol FrameEndpoint: AnyObject {
    /// The maximum payload size that the connection accepts in its current phase.
    var payloadBytesMax: Int { get }
    /// False once the connection has ended, after which incoming bytes are discarded.
    var isReading: Bool { get }
    /// The capacity up to which an empty buffer is kept for reuse.
    var retainedBufferBytesMax: Int { get }

    /// Called whenever any bytes arrive.
    func noteReceived()
    /// Called when another chunk of a long, still incomplete frame has arrived.
    func arriving(kind: UInt8)
    /// Called with each complete frame whose checksum is valid.
    func received(kind: UInt8, payload: RawSpan)
    /// Called after all frames from one socket read have been delivered.
    func readCompleted()
    /// Called when the connection ends, possibly more than once.
    func ended(_ failure: LinkFailure)
}

/// Splits a socket's bytes into frames and passes them to an endpoint, without copying payloads.
///
/// The class is generic so that the calls for each frame are dispatched statically.
final class FrameHandler<Endpoint: FrameEndpoint>: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer

    private let endpoint: Endpoint
    private var accumulator: FrameAccumulator

    init(_ endpoint: Endpoint) {
        self.endpoint = endpoint
        accumulator = FrameAccumulator(retainedBytesMax: endpoint.retainedBufferBytesMax)
    }

    /// Adds a `FrameHandler` to the pipeline of a new channel.
    static func install(_ endpoint: Endpoint, in channel: any Channel) throws {
        try channel.pipeline.syncOperations.addHandler(FrameHandler(endpoint))
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        guard endpoint.isReading else { return }
        endpoint.noteReceived()
        let chunks = accumulator.byteCount / PeerNetworkLimits.progressBytes
        var bytes = accumulator.join(unwrapInboundIn(data))
        do throws(FrameFault) {
            bytes.moveReaderIndex(forwardBy: try deliver(bytes.readableBytesSpan))
            if endpoint.isReading, bytes.readableBytes / PeerNetworkLimits.progressBytes > chunks {
                endpoint.arriving(kind: FrameHeader.kind(in: bytes.readableBytesSpan, at: 0))
            }
            accumulator.keep(bytes)
        } catch {
            endpoint.ended(.damaged(error))
        }
        // A socket that was closed during a read gets no `channelReadComplete`.
        if !endpoint.isReading { endpoint.readCompleted() }
    }

    /// Passes every complete frame to the endpoint, and returns the number of bytes consumed.
    private func deliver(_ bytes: RawSpan) throws(FrameFault) -> Int {
        var offset = 0
        while endpoint.isReading,
            let header = try FrameHeader.next(
                in: bytes,
                at: offset,
                payloadBytesMax: endpoint.payloadBytesMax
            )
        {
            let payload = offset + FrameHeader.byteCount
            offset = payload + header.payloadByteCount
            endpoint.received(kind: header.kind, payload: bytes.extracting(payload..<offset))
        }
        return offset
    }

    func channelReadComplete(context: ChannelHandlerContext) {
        endpoint.readCompleted()
    }

    func channelInactive(context: ChannelHandlerContext) {
        endpoint.ended(.closed)
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        endpoint.ended(.socket(String(describing: error)))
    }
}
