import Ledger
import NIOCore
import Raft

/// Requests that programs before this one couldn't read.
extension ReplicaNode {
    /// Commits the requests once all members are known to read their level, and says so if they don't.
    func raise(
        to level: UInt8,
        for requests: [Request],
        deadline: NIODeadline,
        _ completion: @escaping @Sendable (Int, SubmitResult) -> Void
    ) {
        let refuse = { @Sendable (result: SubmitResult) in
            for index in requests.indices { completion(index, result) }
        }
        administer(.change(.raise(level: level), expecting: nil), deadline: deadline) { result in
            switch result {
            case .accepted(let position):
                // Once it is committed, no earlier program is let in.
                self.onLoop { loop in
                    let session = Consistency.session(minPosition: position)
                    loop.whenReadable(session, deadline: deadline) { failure in
                        guard failure == nil else { return refuse(.noLeader) }
                        self.commit(requests, deadline: deadline, completion)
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

    private func answer(_ refusal: AdminRefusal, _ level: UInt8) -> Answer {
        let status = status
        let (field, what) =
            level == EntryLevel.articleNames.rawValue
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
