import SystemPackage

/// An import file in any supported format: plain text, compressed text or a workbook.
package struct TableFile: Sendable {
    package let input: any TableInput
    /// The file's size on disk, for showing progress, or nil for a workbook, whose size says nothing about progress.
    package let bytes: Int?

    private static let zipSignature: [UInt8] = [0x50, 0x4B, 0x03, 0x04]
    /// The signature of the container in which Excel saves `.xls` files and workbooks with a password.
    private static let compoundSignature: [UInt8] = [0xD0, 0xCF, 0x11, 0xE0]

    /// Opens a file, or standard input for `-`.
    ///
    /// For a workbook, it opens the named sheet, or else the first visible one. Only text needs an `encoding`.
    package init(
        _ path: String,
        sheet: String? = nil,
        encoding: TextEncoding = .utf8
    ) throws(ByteSourceError) {
        let spool = try Self.spool(path)
        let open = { @Sendable () throws(ByteSourceError) in
            try FileSource(spool?.path ?? path, name: path)
        }
        let file = try open()
        if file.signature.starts(with: Self.compoundSignature) { throw .lockedWorkbook(path) }
        if file.signature.starts(with: Self.zipSignature) {
            input = try SheetInput(ZipArchive(file), name: path, sheet: sheet)
            bytes = nil
            return
        }
        guard sheet == nil else {
            throw ByteSourceError(
                description: "\(path) is not a workbook, so --sheet can't be used"
            )
        }
        bytes = file.bytes
        input = TextInput(encoding: encoding, open)
    }

    /// Copies standard input or a pipe to a temporary file, because an import reads its file several times.
    private static func spool(_ path: String) throws(ByteSourceError) -> AnonymousFile? {
        let file = try FileSource.open(path)
        defer { try? file.close() }
        guard path == "-" || (try? file.seek(offset: 0, from: .current)) == nil else { return nil }
        let copy = try AnonymousFile()
        var buffer = [UInt8](repeating: 0, count: 256 << 10)
        while true {
            let count: Int
            do { count = try buffer.withUnsafeMutableBytes { try file.read(into: $0) } } catch {
                throw ByteSourceError(description: "\(path) can't be read: \(error)")
            }
            guard count > 0 else { return copy }
            try copy.append(buffer[..<count])
        }
    }
}
