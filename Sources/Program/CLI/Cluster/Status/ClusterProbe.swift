package import Ledger
package import LedgerAPI
package import LedgerClient
import ProcessSupport

/// A client that queries each node of a cluster individually for its status and its digest.
package final class ClusterProbe: Sendable {
    /// The actor name under which the program sends its own requests.
    package static let actor = Ledger.Actor(unchecked: "estoque-load")
    package let addresses: [NodeAddress]
    /// The client's TLS certificates, or nil if the cluster uses plaintext.
    package let certificates: ClientCertificates?
    private let client: EstoqueClient

    /// The timeout for a status query.
    ///
    /// It is short so that a node that is down doesn't delay the others.
    private static let statusTimeout = Duration.milliseconds(500)
    /// The timeout for a digest, which is long because computing one reads the whole database.
    static let digestTimeout = Duration.seconds(3_600)

    package init(
        _ addresses: [NodeAddress],
        certificates: ClientCertificates? = nil,
        token: BearerToken? = nil
    ) {
        self.addresses = addresses
        self.certificates = certificates
        var options = ClientOptions()
        options.connectTimeout = Self.statusTimeout
        // A retry would restart the digest from the beginning, so the first attempt gets the whole timeout.
        options.attemptTimeout = Self.digestTimeout
        options.backoffMax = .milliseconds(100)
        options.certificates = certificates
        options.token = token
        client = EstoqueClient(nodes: addresses, actor: Self.actor, options: options)
    }

    /// Queries the nodes' statuses concurrently.
    ///
    /// An element is nil if that node did not reply or was not in `indices`.
    package func statuses(of indices: [Int]? = nil) async -> [ProtoGetStatusResponse?] {
        await withTaskGroup(of: (Int, ProtoGetStatusResponse?).self) { group in
            for index in indices ?? Array(addresses.indices) {
                group.addTask { [self] in (index, await status(index)) }
            }
            var statuses = [ProtoGetStatusResponse?](repeating: nil, count: addresses.count)
            for await (index, status) in group { statuses[index] = status }
            return statuses
        }
    }

    /// Returns the index and term of the leader, or nil if no queried node is a leader that accepts writes.
    package func leader(among indices: [Int]? = nil) async -> (node: Int, term: UInt64)? {
        let statuses = await statuses(of: indices)
        let leaders = statuses.indices.compactMap { index -> (node: Int, term: UInt64)? in
            guard let status = statuses[index], status.role == .leader, status.ready,
                status.writeRefusal.isEmpty
            else { return nil }
            return (index, status.term)
        }
        // A deposed leader may still think that it leads, so take the highest term.
        return leaders.max { $0.term < $1.term }
    }

    package func status(_ index: Int) async -> ProtoGetStatusResponse? {
        try? await client.ask(
            ProtoGetStatusRequest(),
            of: addresses[index],
            timeout: Self.statusTimeout
        )
    }

    /// Requests the digest of a node's state at `position` or, if that is nil, at a new position that the node picks.
    func digest(
        _ index: Int,
        at position: UInt64?,
        within limit: Duration
    ) async throws -> ProtoGetDigestResponse {
        var request = ProtoGetDigestRequest()
        if let position { request.position = position }
        return try await client.ask(request, of: addresses[index], timeout: limit)
    }

    /// Runs a long operation against a node, and cancels it if the node stops responding.
    ///
    /// The operation fails if the node has not answered a status query for `timeout`. With `needsLeader`, it also fails
    /// if the node has known no leader for that time.
    func attend<Value: Sendable>(
        _ index: Int,
        timeout: Duration,
        needsLeader: Bool = false,
        _ work: @escaping @Sendable () async throws -> Value
    ) async throws -> Value {
        try await withThrowingTaskGroup(of: Value?.self) { group in
            group.addTask { try await work() }
            group.addTask { [self] in
                try await watch(index, timeout: timeout, needsLeader: needsLeader)
                return nil
            }
            defer { group.cancelAll() }
            while let value = try await group.next() {
                if let value { return value }
            }
            throw CancellationError()
        }
    }

    /// Polls a node's status, and throws once the node stops responding or, with `needsLeader`, has no leader.
    private func watch(_ index: Int, timeout: Duration, needsLeader: Bool) async throws {
        var lastLed = ContinuousClock.now
        while true {
            let status = try await client.ask(
                ProtoGetStatusRequest(),
                of: addresses[index],
                timeout: timeout
            )
            if status.hasLeaderID || !needsLeader { lastLed = .now }
            guard lastLed.duration(to: .now) < timeout else {
                throw CommandFailure("the node knows no leader", isUnavailable: true)
            }
            try await Task.sleep(for: min(timeout / 4, .seconds(1)))
        }
    }

    /// Grants the admin role to `name`.
    package func grantAdmin(_ name: Ledger.Actor) async throws {
        _ = try await client.setAccess(SetAccess(name: name, role: .admin))
    }

    package func close() async { await client.close() }
}
