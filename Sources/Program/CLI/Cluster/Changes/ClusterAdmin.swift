import CLIOutput
import Ledger
import LedgerAPI
import LedgerClient
import ProcessSupport

/// The operations that the `estoque cluster` commands need from a cluster.
protocol ClusterAdmin: Sendable {
    /// Queries each node given with `--node` for its own status.
    func nodes() async -> [QueriedNode]
    /// Fetches the leader's status through any node.
    ///
    /// Returns nil if there is no leader or no node replies.
    func leaderReport() async -> NodeReport?
    func change(
        _ change: MemberChange,
        expecting configuration: Position?,
        timeout: Duration
    ) async throws(EstoqueError) -> Position
    func transferLeadership(
        to node: String?,
        timeout: Duration
    ) async throws(EstoqueError) -> String
}

extension ClusterAdmin {
    /// Fetches the status of each given node and of the leader, concurrently.
    func clusterReports() async -> ClusterReports {
        async let leader = leaderReport()
        let queried = await nodes()
        return await ClusterReports(queried: queried, leader: leader)
    }
}

/// The status reports of a cluster's nodes, collected at one time.
struct ClusterReports: Sendable {
    var queried: [QueriedNode]
    /// The leader's report, which covers itself and the other members.
    var leader: NodeReport?

    /// All reports that were received, with the leader's first.
    var reports: [NodeReport] { (leader.map { [$0] } ?? []) + queried.compactMap(\.report) }

    /// The error to report when no node returned its status.
    var silence: CommandFailure {
        if let refusal = queried.compactMap(\.refusal).first { return CommandFailure(refusal) }
        let reasons = queried.compactMap { node in
            node.failure.map { "\(node.address): \($0)" }
        }
        return CommandFailure(
            "unavailable: no node answers: \(reasons.joined(separator: "; "))",
            isUnavailable: true
        )
    }
}

/// A node that was queried, with its report or the reason why it gave none.
struct QueriedNode: Sendable {
    var address: NodeAddress
    var report: NodeReport?
    var failure: String?
    /// The error, if the node answered with one that a retry won't change, such as a denial.
    var refusal: EstoqueError?
}

/// A `ClusterAdmin` that talks to real nodes through `EstoqueClient`.
struct ClientClusterAdmin: ClusterAdmin {
    let client: EstoqueClient
    let addresses: [NodeAddress]
    /// The timeout for one node's status query.
    let timeout: Duration

    /// The timeout for fetching the leader's status through another node.
    ///
    /// It is short because the nodes' own reports are an almost equally good fallback.
    private static let leaderTimeout = Duration.milliseconds(500)

    func nodes() async -> [QueriedNode] {
        await withTaskGroup(of: (Int, QueriedNode).self) { group in
            for (index, address) in addresses.enumerated() {
                group.addTask { (index, await ask(address)) }
            }
            var queried: [(Int, QueriedNode)] = []
            for await answer in group { queried.append(answer) }
            return queried.sorted { $0.0 < $1.0 }.map(\.1)
        }
    }

    func leaderReport() async -> NodeReport? {
        try? await client.leaderStatus(timeout: min(timeout, Self.leaderTimeout))
    }

    func change(
        _ change: MemberChange,
        expecting configuration: Position?,
        timeout: Duration
    ) async throws(EstoqueError) -> Position {
        try await client.change(change, expecting: configuration, timeout: timeout)
    }

    func transferLeadership(
        to node: String?,
        timeout: Duration
    ) async throws(EstoqueError) -> String {
        try await client.transferLeadership(to: node, timeout: timeout)
    }

    private func ask(_ address: NodeAddress) async -> QueriedNode {
        do throws(EstoqueError) {
            let answer = try await client.ask(
                ProtoGetStatusRequest(),
                of: address,
                timeout: timeout
            )
            return QueriedNode(address: address, report: answer)
        } catch {
            return QueriedNode(
                address: address,
                failure: "\(error.reason): \(error.explanation)",
                refusal: error.isUnavailable ? nil : error
            )
        }
    }
}
