/// The paths of the files in a node's data directory.
///
/// ```
/// DATA/log/…                log segments, the hard state, and the directory's identity
/// DATA/ledger.sqlite        the database, which records its own position
/// DATA/reports.sqlite       sums for reports, which are rebuilt from the journal if the file is missing
/// DATA/volumes/…            old journal rows, unless volumes are stored elsewhere
/// DATA/shelf                that other location of the volumes, as of the last start
/// DATA/peers                the first incarnation seen of each peer's data directory
/// DATA/marks                the watermarks of this disk and of the peers' disks
/// DATA/archived             the position through which entries have been archived
/// DATA/incoming.sqlite      a snapshot that is being received
/// DATA/incoming.progress    how much of that snapshot is durable
/// DATA/install              exists while that snapshot replaces the database
/// DATA/copies/…             snapshots built for other nodes and for backups
/// DATA/halted               exists after a halt, until an operator clears it
/// ```
package struct DataDirectory: Sendable {
    package let path: String

    package init(path: String) { self.path = path }

    package var log: String { path + "/log" }
    package var database: String { path + "/ledger.sqlite" }
    package var reports: String { path + "/reports.sqlite" }
    package var shelf: String { path + "/shelf" }
    package var peers: String { path + "/peers" }
    package var marks: String { path + "/marks" }
    package var archived: String { path + "/archived" }
    package var incoming: String { path + "/incoming.sqlite" }
    package var progress: String { path + "/incoming.progress" }
    package var marker: String { path + "/install" }
    package var copies: String { path + "/copies" }
    /// A directory that exists while a recovered cluster's files replace the old cluster's files.
    package var recovery: String { path + "/recovery" }
    /// A marker that exists while a backup is being restored.
    package var restoring: String { path + "/restoring" }
    package var halted: String { path + "/halted" }

    /// The error text for a data directory that contains the ``restoring`` marker.
    package static let unfinishedRestore =
        "a restore into it is running or was interrupted; if it was interrupted, empty the directory and restore again"

    /// Returns the temporary path at which a file is written until it is complete and durable.
    package static func draft(of path: String) -> String { path + ".tmp" }
}
