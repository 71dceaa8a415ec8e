import Glibc
import SQLiteSupport

/// Lets nodes that share a directory agree on when an old volume may be replaced.
///
/// An old volume may be the only place where a node can read the recipients of retired orders. So each node keeps a
/// marker file in the directory until it has read all its old volumes, and no node replaces one before all markers
/// are gone.
extension VolumeArchive {
    private var unreadPrefix: String { "unread\(ownSuffix)." }

    /// Creates or removes this node's marker; the default directory is never shared, and needs none.
    func setHasUnreadVolumes(_ hasUnread: Bool) throws(DatabaseError) {
        guard !isDefaultDirectory else { return }
        let marker = "\(directory)/\(unreadPrefix)\(owner)"
        try writing.call { () throws(DatabaseError) in
            guard hasUnread != (access(marker, F_OK) == 0) else { return }
            guard hasUnread else { return FileOperations.removeIfThere(marker) }
            try FileOperations.write([10], to: marker)
        }
    }

    /// Throws if another node has a marker.
    func requireAllNodesHaveRead() throws(DatabaseError) {
        let markers = try names().filter {
            $0.hasPrefix(unreadPrefix) && $0 != unreadPrefix + owner
        }
        guard let marker = markers.min() else { return }
        throw DatabaseError(
            .busy,
            """
            old volumes keep their recipients until the node \(marker.dropFirst(unreadPrefix.count)) has read them. If \
            that node has left the cluster, delete \(directory)/\(marker)
            """
        )
    }

    /// Deletes a volume and any damaged copy of it, and waits until the deletion is durable.
    func removeDurably(_ volume: Volume) throws(DatabaseError) {
        try writing.call { [path = path(volume)] () throws(DatabaseError) in
            for path in [path, path + ".damaged"] where unlink(path) != 0 && errno != ENOENT {
                throw FileOperations.failure("unlink", path)
            }
            try FileOperations.sync(containing: path)
        }
    }
}
