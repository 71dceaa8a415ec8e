import Logging
import NIOCore
import NIOPosix
import Raft
import RaftTransport
import SecureWire
import TestSupport
import Testing

/// Tests of two nodes that identify each other by their certificates.
@Suite struct PeerTests {
    private static let here = ["127.0.0.1"]

    @Test func `two nodes connect with their own certificates`() async throws {
        let folders = try Folders()
        let first = try await Peer.start("n1", folders.wire("1", .node("n1", hosts: Self.here)))
        let second = try await Peer.start("n2", folders.wire("2", .node("n2", hosts: Self.here)))
        try await first.dial(second)
        try await eventually("n1 is connected") { try await first.state(of: "n2") == .connected }
        try await first.stop()
        try await second.stop()
    }

    @Test func `a node with another node's certificate is refused`() async throws {
        let folders = try Folders()
        let first = try await Peer.start("n1", folders.wire("1", .node("n1", hosts: Self.here)))
        let second = try await Peer.start("n2", folders.wire("2", .node("n3", hosts: Self.here)))
        // Both the dialling node and the dialled node detect the wrong certificate.
        for (dialler, other) in [(first, second), (second, first)] {
            try await dialler.dial(other)
            let failure = try await eventually("a refusal") { () -> String? in
                guard case .waiting(let failure) = try await dialler.state(of: other.id) else {
                    return nil
                }
                return "\(failure)"
            }
            #expect(failure.contains("is not valid for n2"), "\(failure)")
        }
        try await first.stop()
        try await second.stop()
    }

    @Test func `a host certificate is accepted only for a node known to be at that host`()
        async throws
    {
        let folders = try Folders()
        let node = try await Peer.start("n1", folders.wire("1", .node("n1", hosts: Self.here)))
        let store = try await Peer.start("n9", folders.wire("2", .client("faro", hosts: Self.here)))
        try await store.dial(node)
        let failure = try await eventually("a refusal") { () -> String? in
            guard case .waiting(let failure) = try await store.state(of: "n1") else { return nil }
            return "\(failure)"
        }
        #expect(failure.contains("is not valid for n9"), "\(failure)")
        try await node.dial(store)
        try await eventually("n9 is connected") { try await store.state(of: "n1") == .connected }
        try await node.stop()
        try await store.stop()
    }

    @Test func `TLS and plaintext nodes connect while a cluster migrates to TLS`() async throws {
        let folders = try Folders()
        let wire = try folders.wire("1", .node("n1", hosts: Self.here), allowsPlaintext: true)
        let first = try await Peer.start("n1", wire)
        let second = try await Peer.start("n2", nil)
        try await first.dial(second)
        try await second.dial(first)
        try await eventually("n1 is connected") { try await first.state(of: "n2") == .connected }
        try await eventually("n2 is connected") { try await second.state(of: "n1") == .connected }
        try await first.stop()
        try await second.stop()
    }
}

/// One node's end of the peer network.
private struct Peer {
    let id: NodeID
    let address: PeerAddress
    let network: NIOLoopBound<PeerNetwork>

    static func start(_ id: NodeID, _ wire: SecureWire?) async throws -> Peer {
        var configuration = PeerNetworkConfiguration(
            node: id,
            cluster: ClusterIdentity(high: 1, low: 2),
            incarnation: Incarnation(rawValue: 7),
            listen: PeerAddress(host: "127.0.0.1", port: 0)
        )
        configuration.advertised = PeerAddress(host: "127.0.0.1", port: 1)
        configuration.limits.backoffMax = .milliseconds(50)
        configuration.security = wire.map { wire in
            PeerSecurity(
                allowsPlaintext: wire.allowsPlaintext,
                accept: { try wire.accept($0, from: .nodes) },
                dial: { try wire.dialNode($0) },
                objection: { wire.objection(to: $0, as: $1.name, at: $2?.host) }
            )
        }
        let loop = MultiThreadedEventLoopGroup.singleton.next()
        let settings = configuration
        let network = try await loop.submit {
            let network = PeerNetwork(
                configuration: settings,
                eventLoop: loop,
                logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
            )
            return NIOLoopBound(network, eventLoop: loop)
        }.get()
        let bound = try await loop.flatSubmit { network.value.start(delegate: Anybody()) }.get()
        let address = PeerAddress(host: "127.0.0.1", port: bound.port ?? 0)
        return Peer(id: id, address: address, network: network)
    }

    func dial(_ other: Peer) async throws {
        let peers = [other.id: other.address]
        try await network.eventLoop.submit { [network] in network.value.setPeers(peers) }.get()
    }

    func state(of peer: NodeID) async throws -> PeerState? {
        try await network.eventLoop.submit { [network] in
            network.value.status.first { $0.peer == peer }?.outbound?.state
        }.get()
    }

    func stop() async throws {
        try await network.eventLoop.flatSubmit { [network] in network.value.shutdown() }.get()
    }
}

/// A delegate that accepts every peer.
private final class Anybody: PeerNetworkDelegate {
    func received(kind: UInt8, payload: RawSpan, from peer: NodeID) {}
    func readCompleted() {}
    func authorize(
        _ peer: NodeID,
        incarnation: Incarnation,
        returnAddress: PeerAddress?
    ) -> PeerVerdict { .welcome }
    func arriving(kind: UInt8, from peer: NodeID) {}
    func peerInterrupted(_ peer: NodeID) {}
    func peerChanged(_ peer: NodeID, to state: PeerState) {}
    func peerOverflowed(_ peer: NodeID) {}
}
