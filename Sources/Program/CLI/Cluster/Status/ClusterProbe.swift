package import Ledger
package import LedgerAPI
package import LedgerClient
import ProcessSupport

/// Asks each node of a cluster about itself.
package final class ClusterProbe: Sendable {
    /// In whose name the program asks by itself.
    package static let actor = Ledger.Actor(unchecked: "estoque-load")
    package let addresses: [NodeAddress]
    /// Nil: the cluster speaks plain text.
    package let certificates: ClientCertificates?
    private let client: EstoqueClient

    /// How long a node may take to tell its state; one that is down doesn't hold up the others.
    private static let statusTimeout = Duration.milliseconds(500)
    /// A digest reads the whole database.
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
        // A second attempt at a digest would begin anew, so the first has all the time that there is.
        options.attemptTimeout = Self.digestTimeout
        options.backoffMax = .milliseconds(100)
        options.certificates = certificates
        options.token = token
        client = EstoqueClient(nodes: addresses, actor: Self.actor, options: options)
    }

    /// The state of each node, asked at the same time; nil for those that don't answer or aren't asked.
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

    /// The node that leads and takes writes, with its term; nil when there is none among those asked.
    package func leader(among indices: [Int]? = nil) async -> (node: Int, term: UInt64)? {
        let statuses = await statuses(of: indices)
        let leaders = statuses.indices.compactMap { index -> (node: Int, term: UInt64)? in
            guard let status = statuses[index], status.role == .leader, status.ready,
                status.writeRefusal.isEmpty
            else { return nil }
            return (index, status.term)
        }
        // A deposed leader may not know it yet.
        return leaders.max { $0.term < $1.term }
    }

    package func status(_ index: Int) async -> ProtoGetStatusResponse? {
        try? await client.ask(
            ServicePath.getStatus,
            ProtoGetStatusRequest(),
            of: addresses[index],
            timeout: Self.statusTimeout
        )
    }

    /// The digest of what a node holds: at a new position, or at one that another node named.
    func digest(
        _ index: Int,
        at position: UInt64?,
        within limit: Duration
    ) async throws -> ProtoGetDigestResponse {
        var request = ProtoGetDigestRequest()
        if let position { request.position = position }
        return try await client.ask(
            ServicePath.getDigest,
            request,
            of: addresses[index],
            timeout: limit
        )
    }

    /// Does something long at a node, for as long as the node can go on with it.
    ///
    /// It is given up when the node has told nothing of itself for `timeout`; or, if the work `needsLeader`,
    /// has known none for so long.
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

    /// Ends with the reason when the node can't go on.
    private func watch(_ index: Int, timeout: Duration, needsLeader: Bool) async throws {
        var lastLed = ContinuousClock.now
        while true {
            let status: ProtoGetStatusResponse = try await client.ask(
                ServicePath.getStatus,
                ProtoGetStatusRequest(),
                of: addresses[index],
                timeout: timeout
            )
            if status.hasLeaderID || !needsLeader { lastLed = .now }
            guard lastLed.duration(to: .now) < timeout else {
                throw CommandFailure("it knows no leader", isUnavailable: true)
            }
            try await Task.sleep(for: min(timeout / 4, .seconds(1)))
        }
    }

    /// Has the cluster let somebody do everything.
    package func letIn(_ name: Ledger.Actor) async throws {
        _ = try await client.setAccess(SetAccess(name: name, role: .admin))
    }

    package func close() async { await client.close() }
}
