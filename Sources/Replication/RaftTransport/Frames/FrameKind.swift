/// The frame kinds that are reserved for the transport; all lower numbers belong to the application.
enum FrameKind {
    /// The first kind that an application may not use.
    static let reservedFirst: UInt8 = 0xF0
    /// The dialling node's first frame, which identifies it.
    static let hello: UInt8 = 0xF0
    /// The listening node's reply that accepts the handshake.
    static let welcome: UInt8 = 0xF1
    /// The listening node's reply that refuses the handshake with a reason, before it closes the connection.
    static let refusal: UInt8 = 0xF2
    /// A sign of life without a payload.
    static let keepAlive: UInt8 = 0xF3
}
