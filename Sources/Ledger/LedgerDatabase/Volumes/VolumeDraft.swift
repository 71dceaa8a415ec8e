import Glibc
import Ledger
package import SQLiteSupport
import Threads

/// A volume file that is being written; the file is deleted unless it is published.
package final class VolumeDraft {
    private let archive: VolumeArchive
    private let file: VolumeDescriptor
    package private(set) var byteCount = 0
    private var entries: [VolumeFormat.Entry] = []

    package init(on archive: VolumeArchive) throws(DatabaseError) {
        try archive.prepare()
        file = try archive.writing.call { [path = archive.draft] () throws(DatabaseError) in
            guard
                let file = VolumeDescriptor(path, O_WRONLY | O_CREAT | O_TRUNC, by: archive.writing)
            else { throw FileOperations.failure("open", path) }
            return file
        }
        self.archive = archive
    }

    deinit { archive.remove(archive.draft) }

    package func write(_ bytes: [UInt8]) throws(DatabaseError) {
        try archive.writing.call { [file, archive] () throws(DatabaseError) in
            var done = 0
            while done < bytes.count {
                let count = bytes[done...].withUnsafeBytes {
                    Glibc.write(file.descriptor, $0.baseAddress, $0.count)
                }
                guard count > 0 else { throw FileOperations.failure("write", archive.draft) }
                done += count
            }
            Writeback.begin(file.descriptor)
        }
        byteCount += bytes.count
    }

    /// Compresses and writes one part of the volume, and records its directory entry.
    func add(
        _ plain: [UInt8],
        key: UInt64,
        end: JournalPoint = JournalPoint()
    ) throws(DatabaseError) {
        let packed = VolumeFormat.pack(plain)
        entries.append(
            VolumeFormat.Entry(
                key: key,
                position: end.position.rawValue,
                time: end.logTime.microseconds,
                offset: UInt64(byteCount),
                packedBytes: UInt32(packed.count),
                plainBytes: UInt32(plain.count),
                checksum: CRC.of(packed)
            )
        )
        try write(packed)
    }

    /// Completes the file by writing the directory of its parts and the trailer.
    func finish(as volume: Volume) throws(DatabaseError) {
        var bytes: [UInt8] = []
        for (index, entry) in entries.sorted(by: { $0.key < $1.key }).enumerated() {
            bytes += entry.encoded(seed: VolumeFormat.seed(volume, entry: index, of: entries.count))
        }
        bytes.append(littleEndian: UInt64(entries.count))
        try write(bytes + VolumeFormat.magic)
    }

    /// Verifies the written file and renames it to the volume's name, after which its rows may leave the database.
    package func publish(as volume: Volume) throws(DatabaseError) {
        try VolumeFile(volume, at: archive.draft, by: archive.writing).check()
        try archive.publish(volume)
    }
}
