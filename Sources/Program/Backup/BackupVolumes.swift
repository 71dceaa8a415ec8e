package import JSON
package import LedgerDatabase
import SQLiteSupport

/// The volumes that a backup's database refers to, and where their files are.
///
/// Volumes never change, so all backups in a directory share one copy of each, in its folder `volumes`.
package struct BackupVolumes {
    package let volumeArchive: VolumeArchive
    /// Every volume that the database has sealed, oldest first.
    package let sealed: [Volume]
    private let droppedThrough: UInt64

    package init(_ sealed: [Volume], of label: BackupLabel, on volumeArchive: VolumeArchive) {
        self.sealed = sealed
        self.volumeArchive = volumeArchive
        droppedThrough = label.droppedThrough
    }

    /// The number of a backup's volumes that are present, and the list of missing ones.
    package struct Inventory {
        var present = 0
        /// The volumes that are absent although the node had not deleted them.
        package var missing: [Volume] = []
        /// The last row of the newest volume that is absent because the node had dropped it.
        package var droppedThrough: UInt64 = 0

        package var json: JSONValue {
            ["volumes": .number(UInt64(present)), "volumesMissing": .number(UInt64(missing.count))]
        }

        /// Returns notes that describe the volumes in a directory.
        ///
        /// `remedy` is appended if some are missing.
        package func notes(in directory: String, remedy: String) -> [String] {
            var notes = present > 0 ? ["Volumes in \(directory): \(present)."] : []
            if droppedThrough > 0 {
                notes.append(
                    "The node had dropped its volumes up to journal row \(droppedThrough) (--volumes-days)."
                )
            }
            if let newest = missing.last {
                notes.append(
                    """
                    Warning: volumes missing from \(directory): \(missing.count), the newest being \(newest.name). \
                    Without them, old history, returns of old sales and imports fail with VOLUME_MISSING. \(remedy)
                    """
                )
            }
            return notes
        }
    }

    /// Counts the volumes for which `isPresent` holds, and lists the others.
    package func inventory(_ isPresent: (Volume) throws -> Bool) rethrows -> Inventory {
        var inventory = Inventory()
        for volume in sealed {
            if try isPresent(volume) {
                inventory.present += 1
            } else if wasDropped(volume) {
                inventory.droppedThrough = volume.rows.upperBound
            } else {
                inventory.missing.append(volume)
            }
        }
        return inventory
    }

    package func wasDropped(_ volume: Volume) -> Bool { volume.rows.upperBound <= droppedThrough }
}

extension VolumeArchive {
    private static let chunkBytes = 1 << 20

    /// Copies a volume from another directory.
    ///
    /// Returns false if that directory has no undamaged copy.
    package func copy(_ volume: Volume, from source: VolumeArchive) async throws -> Bool {
        try await add(volume) { source.chunk(of: volume, at: $0, count: Self.chunkBytes) }
    }

    /// Writes a volume from the chunks that `read` returns for each offset, and checks it.
    ///
    /// - Returns: False if `read` returns nil, or if the file is damaged.
    package func add(_ volume: Volume, _ read: (Int) async throws -> [UInt8]?) async throws -> Bool
    {
        guard var chunk = try await read(0) else { return false }
        let draft = try VolumeDraft(on: self)
        while !chunk.isEmpty {
            try draft.write(chunk)
            guard let next = try await read(draft.byteCount) else { return false }
            chunk = next
        }
        do throws(DatabaseError) {
            try draft.publish(as: volume)
            return true
        } catch {
            guard error.code == .volumeMissing else { throw error }
            return false
        }
    }
}
