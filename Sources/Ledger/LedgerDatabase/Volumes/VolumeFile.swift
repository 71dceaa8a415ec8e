import Bytes
import Glibc
package import Ledger
package import SQLiteSupport

/// A volume file that is open for reading.
///
/// A damaged file is renamed, so that the node sees it as missing and fetches an intact copy.
package final class VolumeFile {
    private typealias Entry = VolumeFormat.Entry

    package let volume: Volume
    private let path: String
    private let io: VolumeIO
    private let file: VolumeDescriptor
    private var directory = 0
    private var count = 0
    /// The most recently decoded block of rows.
    private var block: [JournalRow] = []

    init(_ volume: Volume, at path: String, by io: VolumeIO) throws(DatabaseError) {
        let (file, length) = try io.call { () throws(DatabaseError) in
            guard let file = VolumeDescriptor(path, O_RDONLY, by: io) else {
                throw Self.missing(path, String(cString: strerror(errno)))
            }
            // Report a failed seek as an I/O error, so that it isn't mistaken for a truncated file.
            let length = lseek(file.descriptor, 0, SEEK_END)
            guard length >= 0 else { throw Self.missing(path, String(cString: strerror(errno))) }
            return (file, Int(length))
        }
        self.io = io
        self.file = file
        self.volume = volume
        self.path = path
        let end = length - VolumeFormat.trailerBytes
        guard end >= 0 else { throw damaged() }
        var trailer = ByteReader(try read(at: end, VolumeFormat.trailerBytes))
        guard let count = trailer.number(), trailer.rest() == VolumeFormat.magic, count > 0,
            count <= end / Entry.bytes
        else { throw damaged() }
        self.count = Int(count)
        directory = end - self.count * Entry.bytes
    }

    /// Verifies the checksums of all directory entries and parts.
    func check() throws(DatabaseError) {
        for index in 0..<count { _ = try packed(try entry(index)) }
    }

    func row(_ sequence: UInt64) throws(DatabaseError) -> JournalRow {
        if let first = block.first?.sequence,
            (first..<first + UInt64(block.count)).contains(sequence)
        {
            return block[Int(sequence - first)]
        }
        return try firstRow(.sequence, from: sequence)
    }

    /// Returns the first row whose sequence number, position or time is at least `value`; there must be one.
    func firstRow(
        _ scale: JournalPoint.Scale,
        from value: UInt64
    ) throws(DatabaseError) -> JournalRow {
        let entry = try entry(try firstEntry { $0.section != .rows || $0.end[scale] >= value })
        block = try records(entry) { (bytes) throws(LedgerCodecError) in
            try JournalRow.decode(bytes)
        }
        guard let row = block.first(where: { $0.point[scale] >= value }) else { throw damaged() }
        return row
    }

    /// Returns the sequence numbers of the volume's rows within `bounds` that match `range`, in ascending order.
    func sequences(
        _ range: IndexTermRange,
        in bounds: ClosedRange<UInt64>
    ) throws(DatabaseError) -> [UInt64] {
        let key = VolumeFormat.Section.leaves.key(range.terms.lowerBound.prefix)
        let leaf = try entry(try firstEntry { $0.key > key } - 1)
        guard leaf.section == .leaves else { return [] }
        let plain = try plain(leaf)
        let found = try plain.span.bytes.withUnsafeBytes { bytes throws(DatabaseError) in
            try JournalIndexLeaf.find(
                range,
                in: bytes,
                base: volume.rows.lowerBound,
                bounds: bounds
            )
        }
        return Set(found).sorted()
    }

    /// Returns one block of the documents whose last row is in this volume, or nil if there is no such block.
    package func documents(
        _ section: VolumeFormat.Section,
        block: UInt64
    ) throws(DatabaseError) -> [Document]? {
        let index = try firstEntry { $0.key >= section.key(block) }
        guard index < count else { return nil }
        let entry = try entry(index)
        guard entry.key == section.key(block) else { return nil }
        return try records(entry) { (bytes) throws(LedgerCodecError) in try Outcome.decode(bytes) }
            .compactMap(Document.init)
    }

    /// Adds every part to a draft, with all recipients redacted; `pause` is called between parts.
    func copyRedacted(
        to draft: VolumeDraft,
        pause: () throws(DatabaseError) -> Void
    ) throws(DatabaseError) {
        for index in 0..<count {
            let entry = try entry(index)
            let part =
                switch entry.section {
                case .rows: try rewritten(entry) { (row: JournalRow) in row.redacted }
                case .reservations: try rewritten(entry) { (order: Outcome) in order.redacted }
                case .leaves, .transfers, nil: try plain(entry)
                }
            try draft.add(part, key: entry.key, end: entry.end)
            try pause()
        }
    }

    // MARK: Parts

    private func rewritten<Record: LedgerRecord>(
        _ entry: Entry,
        _ change: (Record) -> Record
    ) throws(DatabaseError) -> [UInt8] {
        let records = try records(entry) { (bytes) throws(LedgerCodecError) in
            try Record.decode(bytes)
        }
        var part: [UInt8] = []
        for record in records { part.append(record: change(record).storedBytes) }
        return part
    }

    /// Binary-searches for the first directory entry that satisfies `isSo`, and returns `count` if none does.
    private func firstEntry(where isSo: (Entry) -> Bool) throws(DatabaseError) -> Int {
        var (low, high) = (0, count)
        while low < high {
            let middle = (low + high) / 2
            if isSo(try entry(middle)) { high = middle } else { low = middle + 1 }
        }
        return low
    }

    private func entry(_ index: Int) throws(DatabaseError) -> Entry {
        guard (0..<count).contains(index),
            let entry = Entry(
                try read(at: directory + index * Entry.bytes, Entry.bytes),
                seed: VolumeFormat.seed(volume, entry: index, of: count)
            ), entry.offset <= directory, entry.packedBytes <= directory - Int(entry.offset)
        else { throw damaged() }
        return entry
    }

    private func packed(_ entry: Entry) throws(DatabaseError) -> [UInt8] {
        let packed = try read(at: Int(entry.offset), Int(entry.packedBytes))
        guard CRC.of(packed) == entry.checksum else { throw damaged() }
        return packed
    }

    private func plain(_ entry: Entry) throws(DatabaseError) -> [UInt8] {
        guard let plain = VolumeFormat.unpack(try packed(entry), to: Int(entry.plainBytes))
        else { throw damaged() }
        return plain
    }

    private func records<Record>(
        _ entry: Entry,
        _ decode: (RawSpan) throws(LedgerCodecError) -> Record
    ) throws(DatabaseError) -> [Record] {
        var reader = ByteReader(try plain(entry))
        var records: [Record] = []
        while !reader.isAtEnd {
            guard let length: UInt32 = reader.integer(), let bytes = reader.take(Int(length))
            else { throw damaged() }
            do {
                records.append(try decode(bytes.span.bytes))
            } catch {
                throw Self.missing(path, "\(error)")
            }
        }
        return records
    }

    private func read(at offset: Int, _ count: Int) throws(DatabaseError) -> [UInt8] {
        let (bytes, found) = try io.call { [file, path] () throws(DatabaseError) in
            var bytes = [UInt8](repeating: 0, count: count)
            let found = pread(file.descriptor, &bytes, count, off_t(offset))
            guard found >= 0 else { throw Self.missing(path, String(cString: strerror(errno))) }
            return (bytes, found)
        }
        guard found == count else { throw damaged() }
        return bytes
    }

    private func damaged() -> DatabaseError {
        if path.hasSuffix(volume.name) { io.later { [path] in rename(path, path + ".damaged") } }
        return Self.missing(path, "it is damaged")
    }

    private static func missing(_ path: String, _ reason: String) -> DatabaseError {
        DatabaseError(.volumeMissing, "\(path): \(reason)")
    }
}
