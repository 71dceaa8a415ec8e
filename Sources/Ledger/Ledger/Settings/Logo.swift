import Bytes

/// The shop's logo, as the bytes of a small picture file; no bytes mean no logo.
public struct Logo: Equatable, Sendable {
    public var bytes: [UInt8]

    /// The maximum size, which keeps the log entry short and lets the logo fit into a JSON body as base64.
    public static let bytesMax = 65_536

    public init(bytes: [UInt8] = []) { self.bytes = bytes }

    /// The usual ending of the format that the first bytes announce, or nil if that isn't PNG, JPEG or WebP.
    ///
    /// SVG is left out because it can hold scripts.
    package var fileEnding: String? {
        if bytes.starts(with: [0x89, 0x50, 0x4E, 0x47, 0x0D, 0x0A, 0x1A, 0x0A]) { return "png" }
        if bytes.starts(with: [0xFF, 0xD8, 0xFF]) { return "jpg" }
        let isWebP = bytes.starts(with: "RIFF".utf8) && bytes.dropFirst(8).starts(with: "WEBP".utf8)
        return isWebP ? "webp" : nil
    }
}

extension Logo: FieldValue {
    func write(field bytes: inout [UInt8]) {
        bytes.append(count: self.bytes.count)
        bytes.append(contentsOf: self.bytes)
    }

    init(field cursor: inout ByteCursor, _ bytes: RawSpan) throws(LedgerCodecError) {
        let start = try cursor.skip(try cursor.count(ofAtLeast: 1, bytes), bytes)
        self.init(bytes: bytes.extracting(start..<cursor.offset).withUnsafeBytes { [UInt8]($0) })
    }
}
