import NIOCore

/// A node's rejection of a handshake, with a code for programs and a text for people.
package struct Refusal: Error, Hashable, Sendable, CustomStringConvertible {
    /// The reason for a refusal; the numbers are part of the wire format.
    package enum Reason: UInt8, Hashable, Sendable {
        /// The bytes are not a handshake of this protocol.
        case malformed = 1
        /// The two nodes belong to different clusters.
        case wrongCluster = 2
        /// The node that answered is not the one that was dialled.
        case wrongNode = 3
        /// There is no protocol version that both understand.
        case versionMismatch = 4
        /// A node has connected to itself, or to another node with its name.
        case selfConnection = 5
        /// The node was not admitted, for the reason in `text`.
        ///
        /// For example, its certificate or data directory isn't that node's, or too many non-members have connected.
        case unauthorized = 6
        /// The replication group doesn't exist.
        case wrongGroup = 7
        /// The node was permanently removed from the cluster.
        case retired = 8
        /// The two nodes have the same cluster id, but hold different ledgers.
        case wrongLedger = 9
        /// The peer sent a code that this release doesn't know.
        case other = 255
    }

    package let reason: Reason
    /// The details for the log, as at most 200 bytes of printable ASCII.
    package let text: String

    static let textBytesMax = 200
    private static let fixedByteCount = 5

    package init(_ reason: Reason, _ text: String) {
        self.reason = reason
        self.text = Self.printable(text.utf8)
    }

    package var description: String { "\(reason): \(text)" }

    func write(to buffer: inout ByteBuffer) {
        buffer.writeInteger(HandshakeFormat.magic, endianness: .little)
        buffer.writeInteger(reason.rawValue)
        buffer.writeString(text)
    }

    /// Decodes a refusal; returns nil if the bytes are not one.
    init?(reading bytes: RawSpan) {
        guard bytes.byteCount >= Self.fixedByteCount,
            bytes.littleEndian(UInt32.self, at: 0) == HandshakeFormat.magic
        else { return nil }
        let code = bytes.littleEndian(UInt8.self, at: 4)
        let text = bytes.extracting(droppingFirst: Self.fixedByteCount).withUnsafeBytes {
            Self.printable($0)
        }
        self.init(Reason(rawValue: code) ?? .other, text)
    }

    /// Replaces unprintable bytes, so that an untrusted peer can't write control characters into a log.
    private static func printable(_ bytes: some Sequence<UInt8>) -> String {
        let visible = bytes.prefix(textBytesMax).map {
            (0x20...0x7E).contains($0) ? $0 : UInt8(ascii: "?")
        }
        return String(decoding: visible, as: UTF8.self)
    }
}
