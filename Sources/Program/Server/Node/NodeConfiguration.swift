import Access
import ArgumentParser
import Backup
import Carts
import ChangeFeed
import Foundation
import GRPCWire
import HTTPCommon
import HTTPSupport
import LedgerDatabase
import Node
import NodeHTTP
import NodeInterface
import NodeRoutes
import ProcessSupport
package import Raft
package import RaftTransport
import Replica
import SecureWire
import WebAssets

/// The validated settings of one node.
package struct NodeConfiguration {
    var node: NodeSettings
    /// The flag that set the peer listen address, for use in error messages.
    var peerListenFlag: String
    var rpc: PeerAddress
    var http: PeerAddress
    /// The address of the staff's import page, or nil if the page is disabled.
    var staff: PeerAddress?
    /// The TLS configuration for all ports, or nil for plaintext.
    var wire: SecureWire?
    /// The value of `--access`, or nil if the node enforces roles once the ledger has a grant.
    var access: AccessMode?
    var acceptedHosts: AcceptedHosts
    var archive: ArchiveSettings?
    /// The directory given with `--volumes`, or nil if volumes are in the data directory.
    var volumes: VolumesDirectory?
    var log: LogSettings
    var hasAccessLog = false
    var httpLimits = HTTPLimits()
    /// The proxies whose `X-Forwarded-For` header is trusted.
    var trustedProxies = TrustedProxies()
    var storefront = Storefront()
    var wireLimits = GRPCLimits()

    init(_ settings: Settings) throws {
        let id = try Self.nodeID(try settings.required("id"), "--id")
        let peer = try Self.address(settings.required("peerAddress"), "--peer-address")
        let listen = try settings.text("peerListen").map { try Self.address($0, "--peer-listen") }
        peerListenFlag = listen == nil ? "--peer-address" : "--peer-listen"
        rpc = try Self.address(settings.required("rpcAddress"), "--rpc-address")
        http = try Self.address(settings.required("httpAddress"), "--http-address")
        staff = try settings.text("staffAddress").map { try Self.address($0, "--staff-address") }
        node = NodeSettings(
            id: id,
            dataDirectory: try settings.required("data"),
            peerListen: listen ?? peer,
            members: try Self.members(try settings.required("members")),
            clusterName: settings.text("cluster") ?? "estoque"
        )
        // Peers can't dial a wildcard address, so advertise this node's address from --members instead.
        node.peerAddress = peer.isWildcard ? node.members.first { $0.id == id }?.address : peer
        node.isJoining = try settings.flag("join")
        let isNamed = node.members.contains { $0.id == id }
        guard isNamed != node.isJoining else {
            throw ValidationError(
                isNamed
                    ? """
                    --id \(id) is in --members, but a node with --join is not a member yet: remove it from \
                    --members
                    """
                    : """
                    --id \(id) is not among --members: add it there, or use --join for a node that joins a \
                    running cluster
                    """
            )
        }
        guard !node.isJoining || settings.text("clusterID") != nil else {
            throw ValidationError(
                "--join needs --cluster-id, which 'estoque cluster status' prints"
            )
        }
        guard NodeID(node.clusterName) != nil else {
            throw ValidationError("--cluster must be 1 to 64 printable characters without spaces")
        }
        if let text = settings.text("clusterID") {
            guard let clusterID = ClusterID(text) else {
                throw ValidationError("--cluster-id must be 32 lower-case hexadecimal digits")
            }
            node.clusterID = clusterID
        }
        if let watchers = try settings.number("watchersMax", in: 1...100_000) {
            httpLimits.feed.watchersMax = watchers
            // Leave as many connections for reads as for watchers.
            httpLimits.listener.connectionsMax = max(
                httpLimits.listener.connectionsMax,
                2 * watchers
            )
        }
        if let retained = try settings.number("changesKept", in: 16...10_000_000) {
            httpLimits.feed.recordsMax = retained
        }
        if let most = try settings.number("connectionsMax", in: 8...30_000) {
            wireLimits.connectionsMax = most
        }
        if let share = try settings.number("factsShare", in: 1...100) {
            node.limits.writes.bulkShare = share
        }
        let mebibytes = try settings.number("readMemory", in: 16...65_536)
        node.limits.viewBytesMax =
            mebibytes.map { $0 << 20 }
            ?? min(max(node.limits.viewBytesMax, MemoryLimit.bytes() / 8), 4 << 30)
        // Anyone can query items that don't exist, so cap the entry count to keep those to a small share.
        node.limits.viewItemsMax = max(node.limits.viewItemsMax, node.limits.viewBytesMax / 4_096)
        let buffers = try settings.number("bufferMemory", in: 1...65_536)
        httpLimits.listener.bufferBytesMax =
            buffers.map { $0 << 20 }
            ?? min(max(httpLimits.listener.bufferBytesMax, MemoryLimit.bytes() / 16), 4 << 30)
        wireLimits.bufferBytesMax = httpLimits.listener.bufferBytesMax
        access = try settings.text("access").map { text in
            guard let mode = AccessMode(rawValue: text) else {
                throw ValidationError("--access '\(text)' must be open or roles")
            }
            return mode
        }
        acceptedHosts = try AcceptedHosts(
            flag: settings.text("hostNames"),
            own: [node.peerAddress, http, staff].compactMap { $0?.host }
        )
        httpLimits.visitors = try Self.visitors(settings)
        if let proxies = settings.text("trustedProxies") {
            do {
                trustedProxies = try TrustedProxies(proxies)
            } catch {
                throw ValidationError(
                    "--trusted-proxies: '\(error.part)' is neither an address nor a network such as 10.0.0.0/8"
                )
            }
        }
        if let path = settings.text("storefront") { storefront = try Self.storefront(path) }
        archive = try Self.archive(settings)
        node.isArchived = archive != nil
        if let directory = settings.text("volumes") {
            volumes = try VolumesDirectory(
                directory,
                of: DataDirectory(path: node.dataDirectory),
                timeout: node.limits.database.volumeReadTimeout
            )
            node.volumeArchive = VolumeArchive(directory: directory)
        }
        node.volumeArchive.days = try settings.number("volumesDays", in: 0...36_500)
            .map(UInt32.init)
        node.version = ProgramVersion.text
        wire = try Self.wire(settings)
        node.peerSecurity = wire.map { PeerSecurity($0) }
        log = try LogSettings(
            level: settings.text("logLevel") ?? "notice",
            format: settings.text("logFormat") ?? "text"
        )
        hasAccessLog = try settings.flag("accessLog")
        node.ports = ports
        // The other members' operations pages link to this URL, so it must be one that serves that page.
        let page = access == .roles ? http : staff ?? http
        let reached = PeerAddress(
            host: page.isWildcard ? (node.peerAddress ?? node.peerListen).host : page.host,
            port: page.port
        )
        node.url = "\(wire == nil ? "http" : "https")://\(reached)"
        try checkCertificate()
        try AccessMode.check(access, hasTLS: wire != nil, exposed: exposed)
    }

    /// Whether gRPC and HTTP are served on the same port.
    var sharesPort: Bool { rpc == http && rpc.port != 0 }

    /// The listening addresses that other machines can reach.
    private var exposed: [String] {
        [node.peerListen, rpc, sharesPort ? nil : http, staff].compactMap { $0 }
            .filter { !LoopbackHost.isLoopback($0.host) }
            .map(\.description)
    }

    /// A function that returns the current security status of the node's ports, including certificate expiry.
    var ports: @Sendable () -> PortStatus {
        var ports = PortStatus()
        if wire?.allowsPlaintext ?? true { ports.plaintext = exposed }
        if access == .open { ports.unguarded = exposed }
        return { [ports, wire] in
            var ports = ports
            ports.certificatesEnd = wire.map { Int64($0.validUntil.timeIntervalSince1970) }
            return ports
        }
    }

    /// The text that `estoque node check-config` prints.
    package var summary: String {
        """
        id            \(node.id)
        data          \(node.dataDirectory)
        peer address  \(node.peerAddress ?? node.peerListen)
        peer listen   \(node.peerListen)
        rpc address   \(rpc)
        http address  \(http)
        staff address \(staff.map { "\($0)" } ?? "none")
        members       \(node.members.map { "\($0.id)=\($0.address)" }.joined(separator: ","))
        cluster       \(node.clusterName)
        joining       \(node.isJoining ? "yes" : "no")
        facts' share  \(node.limits.writes.bulkShare) %
        access        \(access?.rawValue ?? "roles, once the ledger has a grant")
        visitors      \(Self.text(httpLimits.visitors))
        proxies       \(trustedProxies)
        storefront    \(storefront.name ?? "Estoque")
        archive       \(archive?.description ?? "none")
        volumes       in \(node.volumeArchive.directory), \(node.volumeArchive.days.map { "dropped after \($0) days" } ?? "never dropped")
        certificates  \(certificateSummary)
        """
    }

    private static func storefront(_ path: String) throws -> Storefront {
        let file = URL(fileURLWithPath: path).absoluteURL
        guard let json = try? Data(contentsOf: file) else {
            throw ValidationError(
                "--storefront \(path): the file doesn't exist or can't be read"
            )
        }
        do {
            return try Storefront(Array(json)) { name in
                let named = URL(fileURLWithPath: name, relativeTo: file.deletingLastPathComponent())
                return (try? Data(contentsOf: named.absoluteURL)).map { Array($0) }
            }
        } catch {
            throw ValidationError("--storefront \(path): \(error)")
        }
    }

    /// Reads the limits on anonymous callers' holds.
    private static func visitors(_ settings: Settings) throws -> VisitorLimits {
        let usual = VisitorLimits.standard
        let holds = 1...VisitorLimits.countedMax
        return VisitorLimits(
            holdsPerClientMax: try settings.limit(
                "visitorHolds",
                in: holds,
                usual: usual.holdsPerClientMax
            ),
            sharePercentMax: try settings.limit(
                "visitorShare",
                in: 1...100,
                usual: usual.sharePercentMax
            ),
            holdsMax: try settings.limit("visitorHoldsAll", in: holds, usual: usual.holdsMax)
        )
    }

    private static func text(_ limits: VisitorLimits) -> String {
        let parts = [
            limits.holdsPerClientMax.map { "\($0) holds per address" },
            limits.sharePercentMax.map { "\($0) % of an item" },
            limits.holdsMax.map { "\($0) holds in total" },
        ]
        .compactMap { $0 }
        return parts.isEmpty ? "no limits" : parts.joined(separator: ", ")
    }

    private static func archive(_ settings: Settings) throws -> ArchiveSettings? {
        let seconds = try settings.number("archiveSeconds", in: 1...60)
        let destination: ArchiveSettings.Destination
        switch (settings.text("archive"), settings.text("archiveCommand")) {
        case (let directory?, nil): destination = .directory(directory)
        case (nil, let command?): destination = .command(command)
        case (nil, nil) where seconds == nil: return nil
        default:
            throw ValidationError("an archive needs exactly one of --archive and --archive-command")
        }
        return ArchiveSettings(destination: destination, seconds: seconds ?? 1)
    }

    private static func wire(_ settings: Settings) throws -> SecureWire? {
        let allowsPlaintext = try settings.flag("allowPlaintext")
        guard let folder = settings.text("certificates") else {
            guard !allowsPlaintext else {
                throw ValidationError("--allow-plaintext works only with --certificates")
            }
            return nil
        }
        do {
            let wire = try SecureWire(
                folder: CertificateFolder(path: folder),
                allowsPlaintext: allowsPlaintext
            )
            guard wire.canServe else {
                throw CertificateProblem("\(folder) has no \(CertificateFolder.certificate)")
            }
            return wire
        } catch {
            throw ValidationError("--certificates: \(error)")
        }
    }

    // MARK: - Parsing

    package static func nodeID(_ text: String, _ flag: String) throws -> NodeID {
        guard let id = NodeID(text) else {
            throw ValidationError(
                "\(flag) '\(text)' must be 1 to 64 printable ASCII characters without spaces"
            )
        }
        return id
    }

    /// Parses `HOST:PORT`, with an IPv6 host in brackets.
    ///
    /// `flag` names the option in the error message.
    package static func address(_ text: String, _ flag: String) throws -> PeerAddress {
        guard let address = PeerAddress(text) else {
            throw ValidationError("\(flag) '\(text)' must be HOST:PORT")
        }
        return address
    }

    static func members(_ text: String) throws -> [(id: NodeID, address: PeerAddress)] {
        var members: [(id: NodeID, address: PeerAddress)] = []
        for part in text.split(separator: ",", omittingEmptySubsequences: false) {
            let pair = part.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            guard pair.count == 2 else {
                throw ValidationError("--members: '\(part)' must be ID=HOST:PORT")
            }
            let id = try nodeID(String(pair[0]), "--members")
            let address = try address(String(pair[1]), "--members")
            guard address.port > 0 else {
                throw ValidationError("--members: the port of \(id) must not be 0")
            }
            guard !members.contains(where: { $0.id == id || $0.address == address }) else {
                throw ValidationError("--members names \(id) or its address twice")
            }
            members.append((id, address))
        }
        guard members.count <= 5 else {
            throw ValidationError("--members: a cluster can have at most five voters")
        }
        return members
    }
}
