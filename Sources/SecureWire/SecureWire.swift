package import Foundation
package import NIOCore
import NIOSSL
import Synchronization

/// TLS for the connections of one process, with the certificates of a folder.
///
/// New files are taken by ``refresh()``: connections that are open go on as they are.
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

    /// Whether plain text is spoken with those who speak nothing else, while a cluster changes over.
    package let allowsPlaintext: Bool
    package let folder: CertificateFolder
    private let credentials: Mutex<Credentials>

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

    /// Takes what is in the folder now, if that is something else and makes sense; otherwise all stays as it is.
    ///
    /// - Returns: Whether it was something else.
    package func refresh(at now: Date = .now) throws(CertificateProblem) -> Bool {
        let files = try folder.read()
        guard files != credentials.withLock({ $0.files }) else { return false }
        let next = try Credentials(files, in: folder)
        guard next.servers != nil || !canServe else {
            throw CertificateProblem("\(folder.path) has lost its \(CertificateFolder.certificate)")
        }
        // Those that are delivered early are taken when their time has come.
        if let lapse = next.lapse(at: now), self.lapse(at: now) == nil {
            throw CertificateProblem("the certificates in \(folder.path) \(lapse)")
        }
        credentials.withLock { $0 = next }
        return true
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
            let gate = TransportGate(context)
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
        let context = credentials.withLock { $0.toServers }
        // An address is compared with the one that the socket has.
        let isAddress = CertifiedHost.address(host) != nil
        try channel.pipeline.secure(
            NIOSSLClientHandler(context: context, serverHostname: isAddress ? nil : host)
        )
    }
}
