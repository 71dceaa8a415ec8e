import Ledger
import LedgerAPI
import LedgerClient
import Synchronization

@testable import CLI

/// A fake `ClusterAdmin` that returns a scripted series of leader reports, and then repeats the last one.
final class FakeAdmin: ClusterAdmin {
    struct ReceivedChange: Equatable, Sendable {
        var change: MemberChange
        var expecting: Position?
    }

    private struct State {
        var shown: [NodeReport?]
        var received: [ReceivedChange] = []
        var transfers: [String?] = []
    }

    private let state: Mutex<State>
    /// The nodes' own reports, which are used when there is no leader.
    private let reports: [NodeReport]
    private let answer: Result<Position, EstoqueError>

    /// Creates the fake.
    /// - Parameters:
    ///   - shown: The leader's report for each successive query; nil means that there is no leader.
    ///   - nodes: The nodes' own reports.
    ///   - answer: The result of every change request.
    init(
        _ shown: [NodeReport?],
        nodes: [NodeReport] = [],
        answer: Result<Position, EstoqueError> = .success(Position(10))
    ) {
        state = Mutex(State(shown: shown))
        reports = nodes
        self.answer = answer
    }

    var received: [ReceivedChange] { state.withLock { $0.received } }
    var transfers: [String?] { state.withLock { $0.transfers } }

    func leaderReport() async -> NodeReport? {
        state.withLock { state in
            state.shown.count > 1 ? state.shown.removeFirst() : state.shown.first ?? nil
        }
    }

    func nodes() async -> [QueriedNode] {
        let address = NodeAddress(host: "h", port: 1)
        return reports.map { QueriedNode(address: address, report: $0) }
    }

    func change(
        _ change: MemberChange,
        expecting configuration: Position?,
        timeout: Duration
    ) async throws(EstoqueError) -> Position {
        state.withLock {
            $0.received.append(ReceivedChange(change: change, expecting: configuration))
        }
        return try answer.get()
    }

    func transferLeadership(
        to node: String?,
        timeout: Duration
    ) async throws(EstoqueError) -> String {
        state.withLock { $0.transfers.append(node) }
        _ = try answer.get()
        return node ?? "n2"
    }

    /// Runs a task against this fake with the real `AdminRun`, without progress output.
    func run(
        _ task: AdminTask,
        limit: Duration = .seconds(60),
        isWaiting: Bool = true
    ) async -> CLI.AdminResult {
        var run = AdminRun(
            task: task,
            admin: self,
            limit: limit,
            isWaiting: isWaiting,
            progress: ChangeProgress(.silent)
        )
        return await run.run()
    }
}

extension NodeReport {
    /// Returns a leader's status report.
    ///
    /// `parts` lists the members, such as `["n1": .voter]`.
    static func leading(
        _ parts: KeyValuePairs<String, ProtoMember.Part>,
        by node: String = "n1",
        configuration: UInt64,
        commit: UInt64 = 100,
        term: UInt64 = 3,
        joining: ProtoJoining? = nil
    ) -> NodeReport {
        var report = NodeReport()
        (report.nodeID, report.leaderID, report.role, report.term) = (node, node, .leader, term)
        (report.commitPosition, report.appliedPosition) = (commit, commit)
        (report.storedPosition, report.logLastPosition) = (commit, commit)
        report.logFirstPosition = 1
        report.stalenessMs = 40
        report.ready = true
        report.members = parts.map { peer, part in
            var member = ProtoMember(peer, part)
            member.matchPosition = 80
            if peer == node { member.connection = "self" } else { member.mode = .replicate }
            return member
        }
        report.clusterID = "f5c1b947"
        report.configurationPosition = configuration
        report.joint = parts.contains { [.incoming, .outgoing].contains($0.value) }
        if let joining { report.joining = joining }
        return report
    }

    func changed(_ body: (inout NodeReport) -> Void) -> NodeReport {
        var report = self
        body(&report)
        return report
    }
}

extension ProtoMember {
    /// Creates a connected member.
    init(_ node: String, _ part: Part) {
        self.init()
        (nodeID, peerAddress, connection) = (node, "\(node):1", "connected")
        (self.part, voter) = (part, part != .learner)
    }
}

extension ProtoJoining {
    init(node: String, replacing: String? = nil, round: UInt32, target: UInt64) {
        self.init()
        (nodeID, self.round, targetPosition) = (node, round, target)
        if let replacing { replacingID = replacing }
    }
}

extension ProtoGivenUp {
    init(node: String, reason: Reason, configuration: UInt64) {
        self.init()
        (nodeID, self.reason, configurationPosition) = (node, reason, configuration)
    }
}
