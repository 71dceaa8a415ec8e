import NIOCore

/// Holds what a server's connection has received until ``InputTurns`` has time for it.
///
/// What is left when the connection ends is dropped: nobody would get the answers.
final class WaitingInput: ChannelDuplexHandler {
    typealias InboundIn = ByteBuffer
    typealias InboundOut = ByteBuffer
    typealias OutboundIn = NIOAny

    /// A hundred of the shortest calls.
    private static let pieceBytes = 4 << 10
    /// With so many the socket is left alone, and TCP holds the peer back.
    private static let fullBytes = 16 << 10

    private let turns: InputTurns
    private var context: ChannelHandlerContext?
    /// Not nil exactly while it has a turn.
    private var waiting: ByteBuffer?
    private var isReadHeld = false

    init(taking turns: InputTurns) { self.turns = turns }

    private var bytes: Int { waiting?.readableBytes ?? 0 }

    /// Hands on a piece; true if more is waiting.
    func passPiece() -> Bool {
        let length = min(bytes, Self.pieceBytes)
        guard let context, let piece = waiting?.readSlice(length: length) else { return false }
        context.fireChannelRead(wrapInboundOut(piece))
        context.fireChannelReadComplete()
        if bytes == 0 { waiting = nil }
        if isReadHeld { read(context: context) }
        return waiting != nil
    }

    func handlerAdded(context: ChannelHandlerContext) { self.context = context }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let buffer = unwrapInboundIn(data)
        guard waiting == nil else {
            waiting?.discardReadBytes()
            waiting?.writeImmutableBuffer(buffer)
            return
        }
        waiting = buffer
        turns.add(self)
    }

    /// Each piece has its own.
    func channelReadComplete(context: ChannelHandlerContext) {}

    func read(context: ChannelHandlerContext) {
        isReadHeld = bytes >= Self.fullBytes
        if !isReadHeld { context.read() }
    }

    func channelInactive(context: ChannelHandlerContext) {
        self.context = nil
        context.fireChannelInactive()
    }
}
