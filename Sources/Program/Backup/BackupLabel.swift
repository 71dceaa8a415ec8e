package import JSON
import Ledger
import LedgerAPI
import Node
import NodeInterface
import ProcessSupport
package import Raft

/// The metadata of a backup file, stored in the comment of its gzip header, where `head -c 400 FILE` shows it.
///
///     estoque-backup 1 position=812 digest=… bytes=4194304 crc32c=7f02a1c4 cluster=… node=n2 ledger=…
package struct BackupLabel: Equatable, Sendable {
    /// The last log position that the backup contains.
    package var position: UInt64
    /// The ledger's digest at `position`, as the node reported it.
    package var digest: String
    /// The size of the unpacked database.
    var byteCount: UInt64
    var checksum: UInt32
    package var cluster: String
    package var node: String
    /// Whether the backup came from one node without a majority confirming that it was up to date.
    package var isUnconfirmed = false
    package var ledger = LedgerID.legacy
    /// The last journal row whose volume the node had deleted.
    ///
    /// Volumes up to this row are not expected beside the backup.
    var droppedThrough: UInt64 = 0
    /// Whether the node ran with roles and with TLS, so that a restore doesn't leave the ledger unprotected.
    package var hadRoles = false
    package var hadTLS = false

    package static let unconfirmedNote =
        "Not confirmed by a majority: this is one node's data, and the other nodes may have acknowledged later writes."

    /// The version of the backup format.
    ///
    /// Raise it when earlier releases could not read the file.
    private static let version = "1"
    private static let name = "estoque-backup"

    var text: String {
        let sum = String(checksum, radix: 16)
        var words = [
            Self.name, Self.version, "position=\(position)", "digest=\(digest)",
            "bytes=\(byteCount)", "crc32c=\(sum)", "cluster=\(cluster)", "node=\(node)",
        ]
        if isUnconfirmed { words.append("confirmed=no") }
        if ledger != .legacy { words.append("ledger=\(ledger)") }
        if droppedThrough > 0 { words.append("dropped=\(droppedThrough)") }
        if hadRoles { words.append("roles=yes") }
        if hadTLS { words.append("tls=yes") }
        return words.joined(separator: " ")
    }

    /// Parses a label in the format of ``text``.
    init(_ text: String) throws(CommandFailure) {
        let words = text.split(separator: " ")
        guard words.count > 2, words[0] == Self.name else {
            throw CommandFailure("this file is not an Estoque backup")
        }
        guard words[1] == Self.version else {
            throw CommandFailure(
                "a later version of Estoque wrote this backup: use that version to read it"
            )
        }
        var fields: [Substring: Substring] = [:]
        for word in words.dropFirst(2) {
            let parts = word.split(separator: "=", maxSplits: 1)
            if parts.count == 2 { fields[parts[0]] = parts[1] }
        }
        guard let position = UInt64(fields["position", default: ""]),
            let byteCount = UInt64(fields["bytes", default: ""]),
            let checksum = UInt32(fields["crc32c", default: ""], radix: 16),
            let digest = fields["digest"], let cluster = fields["cluster"],
            let node = fields["node"]
        else { throw CommandFailure("the backup's label is damaged") }
        self.position = position
        self.digest = String(digest)
        self.byteCount = byteCount
        self.checksum = checksum
        self.cluster = String(cluster)
        self.node = String(node)
        isUnconfirmed = fields["confirmed"] == "no"
        ledger = LedgerID(fields["ledger", default: ""]) ?? .legacy
        droppedThrough = UInt64(fields["dropped", default: ""]) ?? 0
        hadRoles = fields["roles"] == "yes"
        hadTLS = fields["tls"] == "yes"
    }

    init(_ description: BackupDescription, of survivor: SurvivingNode) {
        position = description.position.rawValue
        digest = description.digest.description
        byteCount = description.byteCount
        checksum = description.checksum
        cluster = survivor.cluster
        node = survivor.node.name
        isUnconfirmed = true
    }

    init(_ proto: ProtoBackupDescription, isUnconfirmed: Bool = false) {
        self.isUnconfirmed = isUnconfirmed
        position = proto.position
        digest = proto.digest
        byteCount = proto.byteCount
        checksum = proto.checksum
        cluster = proto.clusterID
        node = proto.nodeID
        ledger = LedgerID(proto.ledgerID) ?? .legacy
        hadRoles = proto.roles
        hadTLS = proto.tls
    }

    var origin: LogOrigin { LogOrigin(cluster: cluster, ledger: ledger) }

    /// The label's fields for the JSON output of the backup commands.
    package var json: JSONValue {
        [
            "position": .number(position),
            "digest": .string(digest),
            "bytes": .number(byteCount),
            "cluster": .string(cluster),
            "ledger": .string(ledger.description),
            "node": .string(node),
            "confirmed": .bool(!isUnconfirmed),
        ]
    }
}
