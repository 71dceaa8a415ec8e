import Ledger
import NIOCore
import NodeInterface
import Raft
import Replica
import Synchronization

/// Requests that programs before this one couldn't read.
extension ReplicaNode {
    /// Commits the requests once all members are known to read their level, and says so if they don't.
    ///
    /// Requests that also work without the level pass `otherwise`, which runs instead of any refusal.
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
                // Once it is committed, no earlier program is let in.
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
                // Nothing of the requests has been written, and the next try may find a leader in peace.
                refuse(.noLeader)
            }
        }
    }

    /// Marks the requests that replace holds, where the level allows it.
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

    /// Asks for a level that these requests work without, but work better with.
    ///
    /// They don't wait for it.
    /// Holds never take a ledger off the first level, which would end the way back to the first release. A store's
    /// agent does, because its allotments can't be reserved below ``FeatureVersion/storeLinks``.
    /// Once a second at most: it is refused for as long as a member is behind, and takes an admin's place in the queue.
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
            ? ("sku", "has spaces or letters beyond ASCII")
            : ("command", "has something of a newer version")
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
