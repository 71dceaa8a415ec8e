import Ledger
import NIOCore
import NodeInterface
import Raft
import Replica
import Synchronization

/// Handling of requests that need a higher feature version, which earlier releases can't read.
extension ReplicaNode {
    /// Raises the feature version to `level` and then commits the requests, or refuses them if a member is too old.
    ///
    /// For requests that also work at the current version, pass `otherwise`, which runs instead of any refusal.
    func raise(
        to level: UInt8,
        for requests: [Request],
        _ options: SubmitOptions,
        deadline: NIODeadline,
        _ completion: @escaping @Sendable (Int, SubmitResult) -> Void,
        otherwise: (@Sendable () -> Void)? = nil
    ) {
        let refuse = { @Sendable (result: SubmitResult) in
            if let otherwise { return otherwise() }
            for index in requests.indices { completion(index, result) }
        }
        administer(.change(.raise(level: level), expecting: nil), deadline: deadline) { result in
            switch result {
            case .accepted(let index):
                // Wait until the new version is committed, because only then are older programs kept out of the
                // cluster.
                self.onLoop { loop in
                    let session = Consistency.session(minPosition: Position(index.rawValue))
                    loop.reads.whenReadable(session, deadline: deadline) { failure in
                        guard failure == nil else { return refuse(.noLeader) }
                        self.commit(requests, options, deadline: deadline, completion)
                    }
                }
            case .refused(let refusal) where refusal.reason == .memberBehind:
                refuse(.answered(self.answer(refusal, level)))
            case .refused, .transferring, .noLeader, .unknown:
                // The requests weren't written, so report a retryable failure; a retry may find a stable leader.
                refuse(.noLeader)
            }
        }
    }

    /// Marks the requests that replace a hold to carry over its unchanged lines, if the feature version supports that.
    func movingKeptLines(_ requests: [Request], at level: UInt8) -> [Request] {
        guard level >= FeatureVersion.keptLines.rawValue,
            requests.contains(where: \.command.replacesHold)
        else { return requests }
        return requests.map { request in
            var request = request
            request.movesUnchangedLines = request.command.replacesHold
            return request
        }
    }

    /// Requests, in the background, a feature version that these requests benefit from but don't need.
    ///
    /// Holds never raise a ledger from the first version, because that would prevent a downgrade to the first release.
    /// A store's agent does, because allotments can't be reserved below ``FeatureVersion/storeLinks``.
    /// The request is made at most once a second, because it is refused while any member is too old, and it occupies a
    /// slot in the admin queue.
    func requestFeatureVersion(for requests: [Request], at level: UInt8, deadline: NIODeadline) {
        guard level < FeatureVersion.storeLinks.rawValue else { return }
        let wanted: UInt8
        if requests.contains(where: { [.registerStore, .submitFacts].contains($0.command.kind) }) {
            wanted = FeatureVersion.storeLinks.rawValue
        } else if level > FeatureVersion.first.rawValue,
            level < FeatureVersion.pacedExpiry.rawValue,
            requests.contains(where: \.command.reserves)
        {
            wanted = FeatureVersion.pacedExpiry.rawValue
        } else {
            return
        }
        let second = NIODeadline.now().uptimeNanoseconds / 1_000_000_000
        guard shared.featureVersionRequestedAt.exchange(second, ordering: .relaxed) != second else {
            return
        }
        let raise = AdminRequest.change(.raise(level: wanted), expecting: nil)
        administer(raise, deadline: deadline) { _ in }
    }

    private func answer(_ refusal: AdminRefusal, _ level: UInt8) -> Answer {
        let status = status
        let (field, what) =
            level == FeatureVersion.articleNames.rawValue
            ? ("sku", "has spaces or non-ASCII letters")
            : ("command", "uses a feature of a newer version")
        let violation = FieldViolation(
            field: field,
            description: """
                \(what), which all nodes must understand first: \(refusal.detail)
                """
        )
        return Answer(
            position: status.applied,
            logTime: status.clocks.ledgerTime ?? LogTime(microseconds: 0),
            outcome: .refused(.malformed(violation))
        )
    }
}
