package import GRPCWire
package import LedgerAPI
package import NIOCore
import Synchronization

/// A connection to one node, with its unary calls and its session.
package final class NodeLink: Sendable {
    package let address: NodeAddress
    package let connection: GRPCClientConnection
    /// Sends commands as unary calls.
    let unary: UnaryConnection
    /// Sends commands over one shared Session stream.
    package let session: SessionConnection
    /// The time that it took to establish the connection.
    let connectTime: Duration
    let callers = Callers()
    private let state: LinkState

    /// Connects to a node, on the next loop of `group`.
    package static func connect(
        to address: NodeAddress,
        on group: any EventLoopGroup,
        options: ClientOptions
    ) async throws(Problem) -> NodeLink {
        let begun = ContinuousClock.now
        let state = LinkState()
        var metadata: GRPCMetadata =
            options.token.map { ["authorization": $0.authorization] } ?? [:]
        if options.isHurried { metadata.add("1", for: APILimits.hurryMetadataName) }
        if options.usesFirstSKUs { metadata.add("true", for: APILimits.firstSKUsMetadataName) }
        metadata.add("true", for: APILimits.measuredMetadataName)
        let connection: GRPCClientConnection
        do {
            connection = try await GRPCClientConnection.connect(
                host: address.host,
                port: address.port,
                on: group,
                metadata: metadata,
                limits: options.wireLimits,
                prepareChannel: options.certificates?.preparation(for: address),
                onStateChange: { state.become($0) }
            )
        } catch {
            throw .unreachable("\(address): \(error.message)")
        }
        let session: SessionConnection
        do {
            session = try await connection.eventLoop.submit {
                let session = SessionConnection(on: connection, limits: options.session)
                state.attach(session)
                return session
            }.get()
        } catch {
            throw .unreachable("\(address): \(error)")
        }
        return NodeLink(
            address: address,
            connection: connection,
            session: session,
            connectTime: .now - begun,
            state: state
        )
    }

    private init(
        address: NodeAddress,
        connection: GRPCClientConnection,
        session: SessionConnection,
        connectTime: Duration,
        state: LinkState
    ) {
        self.address = address
        self.connection = connection
        self.session = session
        self.connectTime = connectTime
        self.state = state
        unary = UnaryConnection(connection: connection)
    }

    /// Whether new calls may start; false once the node has sent GOAWAY or the connection has broken.
    package var isUsable: Bool { state.isUsable }

    /// Returns the time since the last byte arrived from the node.
    func silence() async -> Duration { .nanoseconds(await connection.silence().nanoseconds) }

    /// Stops new calls, and closes the connection when the last call ends.
    func drain() async { await connection.drain() }

    /// Closes the connection at once, which fails the calls in flight.
    package func close() async { await connection.close() }
}

/// Tracks whether a `NodeLink` is usable; the event loop updates it, and any thread can read it.
private final class LinkState: Sendable {
    private struct State {
        var isUsable = true
        var session: SessionConnection?
    }

    private let state = Mutex(State())

    var isUsable: Bool { state.withLock { $0.isUsable } }

    func attach(_ session: SessionConnection) {
        state.withLock { $0.session = session }
    }

    func become(_ next: GRPCConnectionState) {
        switch next {
        case .connecting, .ready: break
        case .draining:
            leave()?.drain()
        case .closed: _ = leave()
        }
    }

    private func leave() -> SessionConnection? {
        state.withLock { state in
            state.isUsable = false
            defer { state.session = nil }
            return state.session
        }
    }
}
