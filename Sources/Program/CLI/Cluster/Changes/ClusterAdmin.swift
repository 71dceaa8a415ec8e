import CLIOutput
import Ledger
import LedgerAPI
import LedgerClient
import ProcessSupport

/// A cluster as its admin's commands see it.
protocol ClusterAdmin: Sendable {
    /// What each node that was given says of itself.
    func nodes() async -> [QueriedNode]
    /// What the leader says, whichever node passes it on; nil when there is none, or nobody answers.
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
    /// What each node that was given says, and what the leader does.
    func clusterReports() async -> ClusterReports {
        async let leader = leaderReport()
        let queried = await nodes()
        return await ClusterReports(queried: queried, leader: leader)
    }
}

/// The status reports of a cluster's nodes, collected at one time.
struct ClusterReports: Sendable {
    var queried: [QueriedNode]
    /// What the leader says of itself and of the others.
    var leader: NodeReport?

    /// Everything that was said, the leader's word first.
    var reports: [NodeReport] { (leader.map { [$0] } ?? []) + queried.compactMap(\.report) }

    /// The failure to tell of when nobody says anything.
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

/// The cluster behind some addresses.
struct ClientClusterAdmin: ClusterAdmin {
    let client: EstoqueClient
    let addresses: [NodeAddress]
    /// How long one node may take to tell how it stands.
    let timeout: Duration

    /// How long a leader may take to tell how it stands, through another node; then the nodes themselves are
    /// asked, who know nearly as much.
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
        let status = try? await client.leaderStatus(timeout: min(timeout, Self.leaderTimeout))
        return status.map(NodeReport.init)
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
            let answer: ProtoGetStatusResponse = try await client.ask(
                ServicePath.getStatus,
                ProtoGetStatusRequest(),
                of: address,
                timeout: timeout
            )
            return QueriedNode(address: address, report: NodeReport(answer))
        } catch {
            return QueriedNode(
                address: address,
                failure: "\(error.reason): \(error.explanation)",
                refusal: error.isUnavailable ? nil : error
            )
        }
    }
}
