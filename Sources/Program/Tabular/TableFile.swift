import SystemPackage

/// An import file in any supported format: plain text, compressed text or a workbook.
package struct TableFile: Sendable {
    package let input: any TableInput
    /// The file's size on disk, for showing progress, or nil for a workbook, whose size says nothing about progress.
    package let bytes: Int?

    /// Opens a file, or standard input for `-`.
    ///
    /// For a workbook, it opens the named sheet, or else the first visible one.
    /// An import reads its file several times, so piped input is copied to a temporary file.
    package init(_ path: String, sheet: String? = nil) throws(ByteSourceError) {
        var file = try OwnedFile(path)
        var spool: AnonymousFile?
        if path == "-" || file.bytes == nil {
            let copy = try AnonymousFile()
            var buffer: [UInt8] = []
            while try file.read(into: &buffer, max: 256 * 1_024) > 0 {
                try copy.append(buffer)
                buffer.removeAll(keepingCapacity: true)
            }
            file = try copy.open()
            spool = copy
        }
        let size = file.bytes
        var head: [UInt8] = []
        _ = try file.read(into: &head, max: 4)
        if ZipArchive.begins(head) {
            input = try Self.sheet(path, spool, sheet)
            bytes = nil
            return
        }
        guard sheet == nil else {
            throw ByteSourceError(
                description: "\(path) is not a workbook, so --sheet can't be used"
            )
        }
        bytes = size
        input = TextInput { [spool] () throws(ByteSourceError) -> OwnedFile in
            if let spool { return try spool.open() }
            return try OwnedFile(path)
        }
    }

    private static func sheet(
        _ path: String,
        _ spool: AnonymousFile?,
        _ sheet: String?
    ) throws(ByteSourceError) -> SheetInput {
        let file: FileDescriptor
        do {
            file = try FileDescriptor.open(
                FilePath(spool?.path ?? path),
                .readOnly,
                options: .closeOnExec
            )
        } catch {
            throw ByteSourceError(description: "\(path) can't be opened: \(error)")
        }
        defer { try? file.close() }
        return try SheetInput(file, name: path, sheet: sheet)
    }
}
