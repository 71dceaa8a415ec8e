/// The names in a node's data directory.
///
/// ```
/// DATA/log/…                segments, hard state, the directory's identity
/// DATA/ledger.sqlite        the ledger, with the position it holds
/// DATA/volumes/…            rows that have left it, unless they are kept elsewhere
/// DATA/shelf                where else they were kept at the last start
/// DATA/peers                the incarnation of each member's directory, as first met
/// DATA/marks                how far this disk and the neighbours' have come
/// DATA/archived             the position up to which entries are in the archive
/// DATA/incoming.sqlite      a state that is being brought here
/// DATA/incoming.progress    how much of it is here durably
/// DATA/install              there while the incoming state takes the place of the ledger
/// DATA/copies/…             copies of the ledger for other nodes
/// DATA/halted               there when the node has halted, until an admin lets it start again
/// ```
package struct DataDirectory: Sendable {
    package let path: String

    package init(path: String) { self.path = path }

    package var log: String { path + "/log" }
    package var database: String { path + "/ledger.sqlite" }
    package var shelf: String { path + "/shelf" }
    package var peers: String { path + "/peers" }
    package var marks: String { path + "/marks" }
    package var archived: String { path + "/archived" }
    package var incoming: String { path + "/incoming.sqlite" }
    package var progress: String { path + "/incoming.progress" }
    package var marker: String { path + "/install" }
    package var copies: String { path + "/copies" }
    /// There while the files of a new cluster take the place of an old one's.
    package var recovery: String { path + "/recovery" }
    /// There while a backup is restored.
    package var restoring: String { path + "/restoring" }
    package var halted: String { path + "/halted" }

    /// What is said where ``restoring`` is found.
    package static let unfinishedRestore =
        "a restore into it is under way, or was cut off: then empty it, and restore again"

    /// A file that gets its name once it is whole and durable.
    package static func draft(of path: String) -> String { path + ".tmp" }
}
