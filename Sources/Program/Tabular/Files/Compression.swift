import SystemPackage

/// A file's compression format, detected from its first bytes and not from its name.
enum Compression: String, CaseIterable {
    // The raw values are the names of the programs that decompress each format.
    case gzip
    case xz

    private var magic: [UInt8] {
        switch self {
        case .gzip: [0x1F, 0x8B]
        case .xz: [0xFD, 0x37, 0x7A, 0x58, 0x5A, 0x00]
        }
    }

    /// Detects the format from a file's first bytes.
    ///
    /// Returns nil if they are not compressed.
    init?(beginning bytes: some Collection<UInt8>) {
        guard let compression = Self.allCases.first(where: { bytes.starts(with: $0.magic) }) else {
            return nil
        }
        self = compression
    }

    /// Detects a file's format.
    ///
    /// Returns nil for an uncompressed file, and for a pipe, whose bytes can't be read twice.
    init?(of descriptor: FileDescriptor) {
        var bytes = [UInt8](repeating: 0, count: 6)
        guard
            let count = try? bytes.withUnsafeMutableBytes({
                try descriptor.read(fromAbsoluteOffset: 0, into: $0)
            })
        else { return nil }
        self.init(beginning: bytes[..<count])
    }
}
