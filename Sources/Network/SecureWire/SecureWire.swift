package import Foundation
package import NIOCore
import NIOSSL
import Synchronization

/// TLS for the connections of one process, with the certificates of a folder.
///
/// New files are taken by ``refresh(as:at:)``: connections that are open go on as they are.
package final class SecureWire: Sendable {
    /// Who is at the other end of a connection that was accepted.
    package enum Callers: Sendable {
        /// Other nodes, who must show a certificate.
        case nodes
        /// Clients by gRPC, who may.
        case rpc
        /// Clients by HTTP, who may.
        case http
        /// Both kinds of clients at one port.
        case rpcAndHTTP
    }

    /// What a process is to others, which decides what its certificate must be good for.
    package enum Role: Equatable, Sendable {
        /// A store's agent. Its certificate may come from an authority that only the nodes trust.
        case agent
        /// A node at one of `hosts`, which is empty if the address that its peers use is unknown.
        ///
        /// Without peers, any certificate that its clients accept will do.
        case node(String, hosts: [String], hasPeers: Bool)
    }

    /// Whether plain text is spoken with those who speak nothing else, while a cluster changes over.
    package let allowsPlaintext: Bool
    package let folder: CertificateFolder
    private let credentials: Mutex<Credentials>
    private let isRejecting = Atomic(false)

    /// Reads the folder.
    package init(
        folder: CertificateFolder,
        allowsPlaintext: Bool = false
    ) throws(CertificateProblem) {
        self.folder = folder
        self.allowsPlaintext = allowsPlaintext
        credentials = Mutex(try Credentials(try folder.read(), in: folder))
    }

    /// When it has no valid certificate any more.
    package var validUntil: Date { credentials.withLock { $0.validUntil } }

    /// What is wrong with the dates of its certificates; nil while they are valid.
    package func lapse(at now: Date) -> String? { credentials.withLock { $0.lapse(at: now) } }

    /// Whether it has a certificate of its own, which a server needs.
    package var canServe: Bool { credentials.withLock { $0.servers != nil } }

    /// Whether the last ``refresh(as:at:)`` rejected the files in the folder.
    package var hasRejectedRenewal: Bool { isRejecting.load(ordering: .relaxed) }

    /// Returns why other nodes would reject the current certificate, with the remedy, or nil.
    package func peerRejection(as node: String, at hosts: [String]) -> String? {
        credentials.withLock { $0 }.peerRejection(as: node, at: hosts)
    }

    /// Loads the folder's files if they have changed, and throws without changing anything if they are unfit for `role`.
    ///
    /// - Returns: Whether new files were loaded.
    package func refresh(
        as role: Role = .agent,
        at now: Date = .now
    ) throws(CertificateProblem) -> Bool {
        var isAccepted = false
        defer { isRejecting.store(!isAccepted, ordering: .relaxed) }
        let next = try renewal(as: role, at: now)
        if let next { credentials.withLock { $0 = next } }
        isAccepted = true
        return next != nil
    }

    /// Returns the folder's credentials after testing them, or nil if its files have not changed.
    private func renewal(as role: Role, at now: Date) throws(CertificateProblem) -> Credentials? {
        let (files, current) = (try folder.read(), credentials.withLock { $0 })
        guard files != current.files else { return nil }
        let next = try Credentials(files, in: folder)
        guard next.servers != nil || !canServe else {
            throw CertificateProblem("\(folder.path) has lost its \(CertificateFolder.certificate)")
        }
        // Those that are delivered early are taken when their time has come.
        if let lapse = next.lapse(at: now), self.lapse(at: now) == nil {
            throw CertificateProblem("the certificates in \(folder.path) \(lapse)")
        }
        let rejection: String? =
            switch role {
            case .node(let node, let hosts, let hasPeers):
                hasPeers ? next.peerRejection(as: node, at: hosts) : nil
            // A test that the current certificate fails as well says nothing about this agent's setup.
            case .agent:
                CertificateUsage.allCases.filter {
                    current.servers != nil && current.rejection(in: $0) == nil
                }
                .compactMap(next.rejection).first
            }
        if let rejection { throw CertificateProblem(rejection) }
        return next
    }

    /// Secures a connection that was accepted; on its loop, before anything is read.
    package func accept(_ channel: any Channel, from callers: Callers) throws {
        guard let servers = credentials.withLock({ $0.servers }) else {
            throw CertificateProblem("\(folder.path) has no \(CertificateFolder.certificate)")
        }
        let context =
            switch callers {
            case .nodes: servers.nodes
            case .rpc: servers.rpc
            case .http: servers.http
            case .rpcAndHTTP: servers.both
            }
        if allowsPlaintext {
            let gate = TLSDetectionHandler(context)
            try channel.pipeline.syncOperations.addHandler(gate, position: .first)
        } else {
            try channel.pipeline.secure(NIOSSLServerHandler(context: context))
        }
    }

    /// Secures a connection to another node, whose name is to be checked later; on its loop.
    package func dialNode(_ channel: any Channel) throws {
        let context = credentials.withLock { $0.toNodes }
        try channel.pipeline.secure(NIOSSLClientHandler(context: context, serverHostname: nil))
    }

    /// Secures a client's connection to a server, which must be known by this host's name or address; on its loop.
    package func dialServer(_ channel: any Channel, host: String) throws {
        let current = credentials.withLock { $0 }
        let local = LocalServer(at: host, own: current.chain.first)
        let context = local == nil ? current.toServers : current.toThisMachine
        // An address is compared with the one that the socket has.
        let isAddress = CertifiedHost.address(host) != nil
        try channel.pipeline.secure(
            NIOSSLClientHandler(context: context, serverHostname: isAddress ? nil : host),
            to: local
        )
    }
}
