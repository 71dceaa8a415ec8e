import Foundation
import ProcessSupport

/// Reads the files of a ZIP archive, such as a workbook, by their paths.
struct ZipArchive {
    private let file: FileSource
    /// The position of each file in the archive, by its normalized path.
    private var positions: [String: Int] = [:]

    /// The size of the archive in bytes.
    var size: Int { file.bytes }

    init(_ file: FileSource) throws(ByteSourceError) {
        self.file = file
        let entries: [ArchiveReader.Entry]
        do {
            let reader = try ArchiveReader(file.descriptor, .zip)
            var found: [ArchiveReader.Entry] = []
            while let entry = try reader.nextEntry() { found.append(entry) }
            entries = found
        } catch {
            throw .damagedWorkbook(file.name, "its ZIP structure is invalid or truncated")
        }
        for (position, entry) in entries.enumerated() {
            guard !entry.isEncrypted else { throw .lockedWorkbook(file.name) }
            guard let path = entry.path else { continue }
            guard positions.updateValue(position, forKey: Self.normalized(path)) == nil else {
                throw .damagedWorkbook(file.name, "it has \(Printable.text(path)) twice")
            }
        }
    }

    /// Paths in a workbook ignore letter case and may be percent-encoded, and some programs write backslashes.
    private static func normalized(_ path: String) -> String {
        (path.removingPercentEncoding ?? path).lowercased()
            .split { $0 == "/" || $0 == "\\" }.joined(separator: "/")
    }

    func has(_ path: String) -> Bool { positions[Self.normalized(path)] != nil }

    /// Returns a function that unpacks the next chunk of a file, and an empty one at its end.
    ///
    /// The checksum is known only with the last chunk, so the caller must not act on the data before that.
    func open(_ path: String) throws(ByteSourceError) -> () throws(ByteSourceError) -> [UInt8] {
        let (name, shown) = (file.name, Printable.text(path))
        guard let position = positions[Self.normalized(path)],
            let reader = try? ArchiveReader(file.descriptor, .zip)
        else { throw .damagedWorkbook(name, "it has no \(shown)") }
        var announced = 0
        for _ in 0...position { announced = (try? reader.nextEntry())?.bytes ?? 0 }
        try UnpackingLimit.check(unpacked: announced, packed: size, of: name)
        var total = 0
        return { () throws(ByteSourceError) in
            guard let chunk = try? reader.read(max: 256 << 10), total + chunk.count <= announced
            else { throw .damagedWorkbook(name, "\(shown) doesn't match its checksum") }
            total += chunk.count
            return chunk
        }
    }
}

extension ByteSourceError {
    /// The error for a workbook that can't be trusted, with the cause and the remedy.
    static func damagedWorkbook(_ name: String, _ cause: String) -> ByteSourceError {
        ByteSourceError(
            description: """
                \(name) is not a workbook, or is damaged: \(cause). Get the file again, or save it again as .xlsx. \
                Nothing was imported
                """
        )
    }

    static func lockedWorkbook(_ name: String) -> ByteSourceError {
        ByteSourceError(
            description: """
                \(name) is password-protected, or has Excel's old format (.xls): save it as .xlsx without a \
                password. Nothing was imported
                """
        )
    }
}
