import CZlib
package import NIOCore
import Synchronization

/// Gzip compression of bodies (RFC 1952), tuned for speed, because JSON shrinks to about a fifth at any level.
package enum Gzip {
    /// Returns the compressed body, or nil if zlib runs out of memory.
    ///
    /// Equal bodies give equal bytes, because the gzip timestamp is left at zero.
    package static func compress(_ body: ByteBuffer) -> ByteBuffer? {
        var stream = z_stream()
        let windowBits: Int32 = 15
        let asGzip: Int32 = 16
        let memoryLevel: Int32 = 8
        guard
            deflateInit2_(
                &stream,
                Z_BEST_SPEED,
                Z_DEFLATED,
                windowBits + asGzip,
                memoryLevel,
                Z_DEFAULT_STRATEGY,
                ZLIB_VERSION,
                Int32(MemoryLayout<z_stream>.size)
            ) == Z_OK
        else { return nil }
        defer { deflateEnd(&stream) }
        let bound = Int(deflateBound(&stream, UInt(body.readableBytes)))
        var compressed = ByteBuffer()
        let isWhole = body.withUnsafeReadableBytes { input in
            compressed.writeWithUnsafeMutableBytes(minimumWritableBytes: bound) { output in
                // zlib declares its input as mutable, but never writes to it.
                stream.next_in = UnsafeMutablePointer(
                    mutating: input.bindMemory(to: UInt8.self).baseAddress
                )
                stream.avail_in = UInt32(input.count)
                stream.next_out = output.bindMemory(to: UInt8.self).baseAddress
                stream.avail_out = UInt32(output.count)
                // One call is enough, because the output buffer is sized for the worst case.
                guard deflate(&stream, Z_FINISH) == Z_STREAM_END else { return 0 }
                return output.count - Int(stream.avail_out)
            } > 0
        }
        return isWhole ? compressed : nil
    }

    /// Returns whether an `Accept-Encoding` header accepts gzip (RFC 9110, 12.5.3).
    package static func isAccepted(_ field: String) -> Bool {
        var others: Bool?
        for part in field.split(separator: ",") {
            let fields = part.split(separator: ";", maxSplits: 1)
            guard let coding = fields.first?.trimmed.lowercased() else { continue }
            let isWanted = fields.count < 2 || Self.weight(fields[1]) > 0
            if coding == "gzip" || coding == "x-gzip" { return isWanted }
            if coding == "*" { others = isWanted }
        }
        return others ?? false
    }

    /// Returns the number in a parameter such as `q=0.5`, or 1 if the parameter isn't a valid weight.
    private static func weight(_ parameter: Substring) -> Double {
        let text = parameter.trimmed.lowercased()
        guard text.hasPrefix("q=") else { return 1 }
        return Double(text.dropFirst(2)) ?? 1
    }
}

extension Substring {
    /// The text without leading and trailing spaces and tabs.
    fileprivate var trimmed: Substring {
        let start = drop { $0 == " " || $0 == "\t" }
        let length = start.reversed().drop { $0 == " " || $0 == "\t" }.count
        return start.prefix(length)
    }
}

/// Holds the compressed form of a body that is sent many times.
package final class CompressionCache: Sendable {
    private let compressed = Mutex<ByteBuffer?>(nil)

    package init() {}

    /// Nil until the body has been compressed.
    package var body: ByteBuffer? {
        get { compressed.withLock { $0 } }
        set { compressed.withLock { $0 = newValue } }
    }
}
