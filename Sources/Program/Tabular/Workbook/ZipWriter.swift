import CArchive
import ProcessSupport
import SystemPackage
import Threads

/// Writes a ZIP archive through libarchive, without seeking, so that the output can be a pipe.
///
/// The files have no dates, so equal contents give identical archives.
final class ZipWriter {
    private let archive = archive_write_new()
    private let file: AtomicFile
    private let name: String

    /// Starts an archive, which replaces any existing file when it is closed.
    init(_ path: String) throws(FileError) {
        (file, name) = (try AtomicFile(path), path)
        try check(archive_write_set_format_zip(archive))
        // Files of unknown size would otherwise get zip64 headers, which not every spreadsheet opens.
        try check(archive_write_set_options(archive, "!zip64,compression-level=1"))
        // Don't pad the archive to a whole block.
        try check(archive_write_set_bytes_in_last_block(archive, 1))
        try check(archive_write_open_fd(archive, file.descriptor.rawValue))
    }

    deinit {
        // Freeing would otherwise complete an archive that was abandoned.
        archive_write_fail(archive)
        archive_write_free(archive)
    }

    /// Begins the next file.
    func begin(_ path: String) throws(FileError) {
        let entry = archive_entry_new()
        defer { archive_entry_free(entry) }
        archive_entry_set_pathname(entry, path)
        archive_entry_set_mode(entry, mode_t(S_IFREG) | 0o644)
        try check(archive_write_header(archive, entry))
    }

    /// Appends to the file that was begun last.
    func write(_ bytes: [UInt8]) throws(FileError) {
        try check(archive_write_data(archive, bytes, bytes.count))
        Writeback.begin(file.descriptor.rawValue)
    }

    func close() throws(FileError) {
        try check(archive_write_close(archive))
        try file.finish()
    }

    private func check(_ result: some SignedInteger) throws(FileError) {
        guard result < 0 else { return }
        throw FileError("\(name) can't be written: \(Errno(rawValue: archive_errno(archive)))")
    }
}
