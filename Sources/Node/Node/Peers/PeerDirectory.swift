import Raft
import RaftLog
import RaftTransport

/// Decides which peers may connect, and remembers their addresses and the incarnations of their data directories.
///
/// The first incarnation seen of each peer is saved in a file, so that a node with a wiped directory is never mistaken
/// for the voter that it was, even after this node restarts (rule 19). The file is readable text with a checksum:
/// ```
/// n2 93ab5c0e51d00f27
/// n3 0d5e3a7a90cc41bb
/// checksum 5f1c02aa
/// ```
/// A node that was partitioned may have an old configuration, and must still answer a leader that joined meanwhile. So
/// any node of this cluster is admitted, and answered at the address that it announces, unless its removal is
/// committed. A removed node is still admitted while it leads, because it needs the others to commit its removal and to
/// take over (rule 10).
final class PeerDirectory {
    let directory: DataDirectory
    private let fileSystem: any FileSystem
    private let node: NodeID
    /// The addresses configured by the operator, which take precedence because a member's address may have changed.
    private let settings: [NodeID: PeerAddress]
    private var configuration = Configuration.empty
    private var committed = Configuration.empty
    /// A leader that has been removed from the configuration, which stays connected until it has handed over.
    private var departingLeader: (id: NodeID, address: PeerAddress)?
    private var met: [NodeID: PeerAddress] = [:]
    private var incarnations: [NodeID: Incarnation] = [:]
    private static let metMax = 64
    private static let bytesMax = 1 << 20

    private var path: String { directory.peers }

    /// Loads the saved incarnations, and throws `NodeStartError.badPeerDirectory` if their file is damaged.
    init(
        directory: DataDirectory,
        fileSystem: any FileSystem = PosixFileSystem(),
        node: NodeID,
        settings: [(id: NodeID, address: PeerAddress)]
    ) throws(NodeStartError) {
        self.directory = directory
        self.fileSystem = fileSystem
        self.node = node
        self.settings = Dictionary(settings.map { ($0.id, $0.address) }) { first, _ in first }
        do {
            guard try fileSystem.exists(path) else { return }
            let bytes = try fileSystem.open(path, create: false).read(at: 0, count: Self.bytesMax)
            guard let found = Self.parse(bytes) else {
                throw NodeStartError.badPeerDirectory(path: path)
            }
            incarnations = found
        } catch let error as NodeStartError {
            throw error
        } catch {
            throw .dataDirectory(path: path, reason: "\(error)")
        }
    }

    /// Records the current membership.
    /// - Parameters:
    ///   - configuration: The active configuration, which may be uncommitted.
    ///   - committed: The latest committed configuration.
    ///   - leader: The leader that this node follows, even if that leader has been removed.
    func update(_ configuration: Configuration, committed: Configuration, leader: NodeID?) {
        let before = peers
        self.configuration = configuration
        self.committed = committed
        departingLeader = nil
        if let leader, leader != node, !configuration.isMember(leader) {
            departingLeader = before[leader].map { (leader, $0) }
        }
        met = met.filter { !hasRetired($0.key) }
    }

    /// Peers recognize this refusal by its text, because earlier releases send no code for it; never change it.
    private static let wipeReport = "came with another data directory than before"

    /// Whether a peer refused this node because it remembers another data directory under its name.
    static func reportsWipe(_ refusal: Refusal) -> Bool {
        refusal.reason == .unauthorized && refusal.text.contains(wipeReport)
    }

    func isInSettings(_ peer: NodeID) -> Bool { settings[peer] != nil }

    private func hasRetired(_ peer: NodeID) -> Bool {
        committed.retired.contains(peer) && peer != departingLeader?.id
    }

    func address(of peer: NodeID) -> PeerAddress? {
        settings[peer] ?? configuration.address(of: peer).flatMap { PeerAddress($0) }
            ?? committed.address(of: peer).flatMap { PeerAddress($0) } ?? met[peer]
    }

    /// The peers to dial: all members (the configured nodes until members are known), and nodes that have connected.
    var peers: [NodeID: PeerAddress] {
        let members = configuration.members + committed.members
        var peers = met
        for peer in met.keys { peers[peer] = address(of: peer) }
        if let departingLeader { peers[departingLeader.id] = departingLeader.address }
        for member in members.isEmpty ? settings.keys.sorted() : members where member != node {
            peers[member] = address(of: member)
        }
        return peers.filter { !hasRetired($0.key) }
    }

    func authorize(
        _ peer: NodeID,
        incarnation: Incarnation,
        returnAddress: PeerAddress?
    ) -> PeerVerdict {
        guard !hasRetired(peer) else {
            return .retired("\(peer) was removed from this cluster, and its name can't be reused")
        }
        let isMember = configuration.isMember(peer)
        guard isMember || settings[peer] != nil || met[peer] != nil || met.count < Self.metMax
        else {
            return .refused("too many nodes that aren't members have connected")
        }
        if let known = incarnations[peer] {
            guard known == incarnation else {
                return .refused(
                    "\(peer) \(Self.wipeReport) (\(incarnation), not "
                        + "\(known)): a wiped node must join under a new name"
                )
            }
        } else if let refusal = note(incarnation, of: peer) {
            return .refused(refusal)
        }
        // Remember configured nodes too: such a node may be the leader before this node learns that it is a member.
        if !isMember, let returnAddress { met[peer] = returnAddress }
        return .welcome
    }

    private func note(_ incarnation: Incarnation, of peer: NodeID) -> String? {
        incarnations[peer] = incarnation
        do {
            try save()
            return nil
        } catch {
            incarnations[peer] = nil
            return "the identity of its data directory could not be saved: \(error)"
        }
    }

    // MARK: - The file

    /// Replaces the file durably, because an incarnation must not be forgotten in a power cut.
    private func save() throws {
        try fileSystem.replace(path, in: directory.path, with: Self.text(incarnations))
    }

    private static let checksumLine = "checksum "

    private static func text(_ incarnations: [NodeID: Incarnation]) -> [UInt8] {
        let lines = incarnations.sorted { $0.key < $1.key }.map { "\($0.key) \($0.value)\n" }
        return Array((lines + [lastLine(lines)]).joined().utf8)
    }

    private static func lastLine(_ lines: [String]) -> String {
        let checksum = Array(lines.joined().utf8).withUnsafeBytes { CheckedRecord.checksum($0) }
        return "\(checksumLine)\(String(checksum, radix: 16))\n"
    }

    /// Parses the file, and returns nil unless it is byte for byte what `save` would have written.
    private static func parse(_ bytes: [UInt8]) -> [NodeID: Incarnation]? {
        var incarnations: [NodeID: Incarnation] = [:]
        for line in String(decoding: bytes, as: UTF8.self).split(separator: "\n").dropLast() {
            let fields = line.split(separator: " ")
            guard fields.count == 2, let id = NodeID(String(fields[0])),
                let number = UInt64(fields[1], radix: 16)
            else { return nil }
            incarnations[id] = Incarnation(rawValue: number)
        }
        return text(incarnations) == bytes ? incarnations : nil
    }
}
