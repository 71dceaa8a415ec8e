import CArchive
import SystemPackage

/// Reads a ZIP archive or an xz file once, from its beginning, through libarchive.
final class ArchiveReader {
    enum Format {
        case zip
        /// A compressed stream, which counts as one entry.
        case xz
    }

    /// One file of the archive.
    struct Entry {
        /// The path, or nil if it isn't ASCII, as the paths of a workbook's parts are.
        var path: String?
        /// The size that the archive announces for the unpacked file.
        var bytes: Int
        var isEncrypted: Bool
    }

    /// The file is damaged or truncated.
    struct Damage: Error {}

    private let archive = archive_read_new()

    /// Starts to read `file`, which must stay open as long as the reader is used.
    init(_ file: FileDescriptor, _ format: Format) throws(Damage) {
        switch format {
        // The directory at the archive's end shows that the archive is complete.
        case .zip: archive_read_support_format_zip_seekable(archive)
        case .xz:
            archive_read_support_filter_xz(archive)
            archive_read_support_format_raw(archive)
        }
        guard (try? file.seek(offset: 0, from: .start)) != nil,
            archive_read_open_fd(archive, file.rawValue, 64 << 10) == ARCHIVE_OK
        else { throw Damage() }
    }

    deinit { archive_read_free(archive) }

    /// The number of bytes of the file that have been used so far.
    var bytesRead: Int { Int(archive_filter_bytes(archive, -1)) }

    /// Moves to the next entry, and returns nil at the end.
    func nextEntry() throws(Damage) -> Entry? {
        var entry: OpaquePointer?
        let status = archive_read_next_header(archive, &entry)
        guard status != ARCHIVE_EOF else { return nil }
        guard status >= ARCHIVE_WARN else { throw Damage() }
        let path = archive_entry_pathname(entry).map { String(cString: $0) }
        // A path that can't be decoded gives a warning. So does a header that contradicts the directory.
        guard status == ARCHIVE_OK || path == nil else { throw Damage() }
        return Entry(
            path: path,
            bytes: Int(archive_entry_size(entry)),
            isEncrypted: archive_entry_is_encrypted(entry) != 0
        )
    }

    /// Returns up to `max` more bytes of the current entry, and none at its end.
    ///
    /// A wrong checksum shows only with the last bytes.
    func read(max: Int) throws(Damage) -> [UInt8] {
        var count = 0
        let bytes = [UInt8](unsafeUninitializedCapacity: max) { buffer, filled in
            count = archive_read_data(archive, buffer.baseAddress, max)
            filled = Swift.max(0, count)
        }
        guard count >= 0 else { throw Damage() }
        return bytes
    }
}
