package import JSON
import Ledger
import LedgerAPI
import Node
import NodeInterface
import ProcessSupport
package import Raft

/// What a backup file says of itself, in the comment of its gzip header: `head -c 400 FILE` shows it.
///
///     estoque-backup 1 position=812 digest=… bytes=4194304 crc32c=7f02a1c4 cluster=… node=n2 ledger=…
package struct BackupLabel: Equatable, Sendable {
    /// Everything up to it is in there.
    package var position: UInt64
    /// The ledger's own, as nodes tell it of that position.
    package var digest: String
    /// Of the database, unpacked.
    var byteCount: UInt64
    var checksum: UInt32
    package var cluster: String
    package var node: String
    /// It is what one node had, and no majority was asked.
    package var isUnconfirmed = false
    package var ledger = LedgerID.legacy
    /// The last journal row that the node had dropped.
    ///
    /// Volumes up to there are not expected beside the backup.
    var droppedThrough: UInt64 = 0
    /// How the node was secured, so that a restore doesn't leave the ledger open.
    package var hadRoles = false
    package var hadTLS = false

    package static let unconfirmedNote =
        "Not confirmed by a majority: this is what one node knew, and the others may have acknowledged more."

    /// Of the file's form; raised when an earlier program can't read it.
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

    /// Reads what ``text`` says.
    init(_ text: String) throws(CommandFailure) {
        let words = text.split(separator: " ")
        guard words.count > 2, words[0] == Self.name else {
            throw CommandFailure("this is no backup of Estoque")
        }
        guard words[1] == Self.version else {
            throw CommandFailure("a later version of Estoque has written this backup: use that one")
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

    /// What commands tell of it.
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
