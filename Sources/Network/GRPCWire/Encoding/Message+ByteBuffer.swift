import NIOCore
import SwiftProtobuf

extension Message {
    /// Decodes a message, or returns nil if the bytes are malformed.
    init?(_ buffer: ByteBuffer) { try? self.init(serializedBytes: Array(buffer: buffer)) }

    /// The encoded message; encoding fails only for a missing required field or beyond 2 GiB.
    var buffer: ByteBuffer { ByteBuffer(bytes: (try? serializedBytes()) ?? [UInt8]()) }
}
