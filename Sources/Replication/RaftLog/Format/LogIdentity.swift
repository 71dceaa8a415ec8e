import Bytes
package import Raft

/// The cluster and node that own a log directory, written once when the directory is created.
package struct LogIdentity: Hashable, Sendable {
    /// The 16 bytes that identify a cluster.
    package struct Cluster: Hashable, Sendable, CustomStringConvertible {
        /// The first eight bytes, big-endian.
        package let high: UInt64
        /// The last eight bytes, big-endian.
        package let low: UInt64

        package init(high: UInt64, low: UInt64) {
            self.high = high
            self.low = low
        }

        /// The id as 32 lower-case hexadecimal digits.
        package var description: String {
            [high, low].map { number in
                let digits = String(number, radix: 16)
                return String(repeating: "0", count: 16 - digits.count) + digits
            }.joined()
        }
    }

    package let cluster: Cluster
    package let node: NodeID
    /// A random number chosen when the directory was created.
    ///
    /// A node whose directory was wiped gets a new one, so it can't be mistaken for the node that cast its earlier
    /// votes.
    package let incarnation: UInt64

    package init(cluster: Cluster, node: NodeID, incarnation: UInt64) {
        self.cluster = cluster
        self.node = node
        self.incarnation = incarnation
    }
}

extension LogIdentity {
    /// The bytes of the `identity` file: magic, checksum, version, group, then the fields.
    func encoded() -> [UInt8] {
        var bytes: [UInt8] = []
        bytes.append(integer: Self.magic)
        bytes.append(integer: UInt32(0))
        bytes.append(integer: formatVersion)
        bytes.append(integer: replicationGroup)
        bytes.append(integer: cluster.high)
        bytes.append(integer: cluster.low)
        bytes.append(integer: incarnation)
        bytes.append(UInt8(node.name.utf8.count))
        bytes.append(contentsOf: node.name.utf8)
        bytes.overwrite(integer: Checksum.of(bytes, 8..<bytes.count, seed: 0), at: 4)
        return bytes
    }

    /// Reads the bytes of an `identity` file.
    static func decode(_ bytes: [UInt8], file: String) throws(LogError) -> Self {
        let damaged = LogError.damaged(
            LogDamage(file: file, offset: 0, detail: "the identity file is not valid")
        )
        var cursor = ByteReader(bytes)
        guard cursor.integer() == magic, let checksum: UInt32 = cursor.integer(),
            let version: UInt16 = cursor.integer()
        else { throw damaged }
        guard version == formatVersion else {
            throw .unsupportedFormat(file: file, version: version)
        }
        guard checksum == Checksum.of(bytes, 8..<bytes.count, seed: 0),
            cursor.integer() == replicationGroup,
            let high: UInt64 = cursor.integer(), let low: UInt64 = cursor.integer(),
            let incarnation: UInt64 = cursor.integer(),
            let nameLength: UInt8 = cursor.integer(), let name = cursor.take(Int(nameLength)),
            cursor.remaining == 0, let node = NodeID(String(decoding: name, as: UTF8.self))
        else { throw damaged }
        return Self(
            cluster: Cluster(high: high, low: low),
            node: node,
            incarnation: incarnation
        )
    }

    private static let magic: UInt32 = 0x4449_5145  // "EQID"
}

/// The version of the format of all the log's files.
let formatVersion: UInt16 = 1

/// The replication group that the log belongs to; always 0, but stored so that the format allows more groups.
let replicationGroup: UInt16 = 0
