package import Foundation
package import NIOCore
import NIOSSL
import Synchronization

/// TLS for the connections of one process, using the certificates in a folder.
///
/// ``refresh(as:at:)`` loads renewed files for new connections, and leaves open connections unchanged.
package final class SecureWire: Sendable {
    /// The kind of caller that a listening port accepts.
    package enum Callers: Sendable {
        /// Other nodes, which must present a certificate.
        case nodes
        /// gRPC clients, for which a certificate is optional.
        case rpc
        /// HTTP clients, for which a certificate is optional.
        case http
        /// Both gRPC and HTTP clients, on one port.
        case rpcAndHTTP
    }

    /// The role of a process, which decides what its certificate must be valid for.
    package enum Role: Equatable, Sendable {
        /// A store's agent, whose certificate may come from an authority that only the nodes trust.
        case agent
        /// A node at one of `hosts`, which is empty if the address that its peers use is unknown.
        ///
        /// A node without peers may use any certificate that its clients accept.
        case node(String, hosts: [String], hasPeers: Bool)
    }

    /// Whether plaintext connections are also allowed, while a cluster migrates to TLS.
    package let allowsPlaintext: Bool
    package let folder: CertificateFolder
    private let credentials: Mutex<Credentials>
    private let isRejecting = Atomic(false)

    /// Loads the certificates from `folder`.
    package init(
        folder: CertificateFolder,
        allowsPlaintext: Bool = false
    ) throws(CertificateProblem) {
        self.folder = folder
        self.allowsPlaintext = allowsPlaintext
        credentials = Mutex(try Credentials(try folder.read(), in: folder))
    }

    /// The time at which the current certificates expire.
    package var validUntil: Date { credentials.withLock { $0.validUntil } }

    /// Describes why the certificates are outside their validity period at `now`, or returns nil if they are valid.
    package func lapse(at now: Date) -> String? { credentials.withLock { $0.lapse(at: now) } }

    /// The certificates of the trusted authorities, in DER.
    package var authorities: [[UInt8]] {
        credentials.withLock { $0.authorities }.compactMap { try? $0.toDERBytes() }
    }

    /// Whether the process has a certificate of its own, which it needs in order to accept connections.
    package var canServe: Bool { credentials.withLock { $0.servers != nil } }

    /// Whether the last ``refresh(as:at:)`` rejected the files in the folder.
    package var hasRejectedRenewal: Bool { isRejecting.load(ordering: .relaxed) }

    /// Returns why other nodes would reject the current certificate, with the remedy, or nil.
    package func peerRejection(as node: String, at hosts: [String]) -> String? {
        credentials.withLock { $0 }.peerRejection(as: node, at: hosts)
    }

    /// Loads the folder's files if they have changed, and returns whether it did.
    ///
    /// If the new files are unsuitable for `role`, the method throws and the current certificates stay in use.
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
            throw CertificateProblem(
                "\(folder.path) no longer has a \(CertificateFolder.certificate)"
            )
        }
        // Never replace valid certificates with expired or future ones; a later refresh loads them once they are valid.
        if let lapse = next.lapse(at: now), self.lapse(at: now) == nil {
            throw CertificateProblem("the certificates in \(folder.path) \(lapse)")
        }
        let rejection: String? =
            switch role {
            case .node(let node, let hosts, let hasPeers):
                hasPeers ? next.peerRejection(as: node, at: hosts) : nil
            // Skip any test that the current certificate also fails, because this agent evidently doesn't need to pass
            // it.
            case .agent:
                CertificateUsage.allCases.filter {
                    current.servers != nil && current.rejection(in: $0) == nil
                }
                .compactMap(next.rejection).first
            }
        if let rejection { throw CertificateProblem(rejection) }
        return next
    }

    /// Adds TLS to an accepted connection; call this on its event loop, before anything is read.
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

    /// Adds TLS to a connection to another node, on its event loop; the node's identity is checked later.
    package func dialNode(_ channel: any Channel) throws {
        let context = credentials.withLock { $0.toNodes }
        try channel.pipeline.secure(NIOSSLClientHandler(context: context, serverHostname: nil))
    }

    /// Adds TLS to a client's connection, on its event loop, requiring a server certificate that is valid for `host`.
    package func dialServer(_ channel: any Channel, host: String) throws {
        let current = credentials.withLock { $0 }
        let local = LocalServer(at: host, own: current.chain.first)
        let context = local == nil ? current.toServers : current.toThisMachine
        // For an IP address, pass no host name: NIOSSL then checks the certificate against the socket's address.
        let isAddress = CertifiedHost.address(host) != nil
        try channel.pipeline.secure(
            NIOSSLClientHandler(context: context, serverHostname: isAddress ? nil : host),
            to: local
        )
    }
}
