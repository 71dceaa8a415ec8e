import Ledger
import NIOCore
import NodeInterface
import Raft
import Replica
import Synchronization

/// Handling of requests that need a higher feature version, which earlier releases can't read.
extension ReplicaNode {
    /// The longest time for which calls are held back because the cluster might adopt a feature version.
    private static let adoptionTimeout = TimeAmount.seconds(2)

    /// Raises the feature version to `level`, and passes nil to `done`, or the result for the requests that need it.
    ///
    /// Only the refusal because a member is too old is an answer. Any other failure may pass.
    func raise(
        to level: UInt8,
        deadline: NIODeadline,
        _ done: @escaping @Sendable (_ failure: SubmitResult?) -> Void
    ) {
        administer(.change(.raise(level: level), expecting: nil), deadline: deadline) { result in
            switch result {
            case .accepted(let index):
                // Wait until the new version is committed, because only then are older programs kept out of the
                // cluster.
                self.onLoop { loop in
                    let session = Consistency.session(minPosition: Position(index.rawValue))
                    loop.reads.whenReadable(session, deadline: deadline) { failure in
                        done(failure == nil ? nil : .noLeader)
                    }
                }
            case .refused(let refusal) where refusal.reason == .memberBehind:
                done(.answered(self.answer(refusal, level)))
            case .refused, .transferring, .noLeader, .unknown:
                // The requests weren't written, so report a retryable failure; a retry may find a stable leader.
                done(.noLeader)
            }
        }
    }

    /// Calls `resume` with the feature version, after any attempt to adopt ``FeatureVersion/thirdRelease`` has ended.
    ///
    /// With `starting`, such an attempt begins unless one has just failed. A failure never refuses a request: a member
    /// that runs an older release must not block an order, a return or a revocation.
    func afterAdoptingStoreLinks(
        starting: Bool,
        deadline: NIODeadline,
        _ resume: @escaping @Sendable (_ level: UInt8) -> Void
    ) {
        let now = NIODeadline.now()
        switch shared.adoption.join(starting: starting, now: now, resume) {
        case .none: resume(shared.featureVersion.load(ordering: .relaxed))
        case .joined: break
        case .started:
            adopt(
                until: now
                    + min(Self.adoptionTimeout, .nanoseconds((deadline - now).nanoseconds / 2))
            )
        }
    }

    private func adopt(until deadline: NIODeadline) {
        let wanted = FeatureVersion.thirdRelease.rawValue
        raise(to: wanted, deadline: deadline) { [self] failure in
            // A leader refuses for a moment after its election, and while it commits another node's same request.
            if failure == .noLeader, .now() < deadline, !loop.value.isStopped {
                eventLoop.scheduleTask(in: .milliseconds(20)) { [self] in adopt(until: deadline) }
                return
            }
            let level = failure == nil ? wanted : shared.featureVersion.load(ordering: .relaxed)
            shared.adoption.end(at: level, isAdopted: failure == nil)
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

    /// Clears ``Request/handlesMeasured`` while older nodes couldn't read it, and so no item is measured.
    func droppingOptIn(_ requests: [Request], at level: UInt8) -> [Request] {
        guard level < FeatureVersion.thirdRelease.rawValue,
            requests.contains(where: \.handlesMeasured)
        else { return requests }
        return requests.map { request in
            var request = request
            request.handlesMeasured = false
            return request
        }
    }

    /// Requests ``FeatureVersion/pacedExpiry`` in the background, which holds benefit from but don't need.
    ///
    /// Holds never raise a ledger from the first version, because that would prevent a downgrade to the first release.
    /// The request is made at most once a second, because it is refused while any member is too old, and it occupies a
    /// slot in the admin queue.
    func requestPacedExpiry(for requests: [Request], at level: UInt8, deadline: NIODeadline) {
        let wanted = FeatureVersion.pacedExpiry.rawValue
        guard level > FeatureVersion.first.rawValue, level < wanted,
            requests.contains(where: \.command.reserves)
        else { return }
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

extension Command {
    /// Whether the command works at older feature versions, but better at ``FeatureVersion/thirdRelease``.
    ///
    /// Only that version records an order's prices, a refund and a grant's role, and can reserve allotted units.
    var adoptsStoreLinks: Bool {
        switch self {
        case .setAccess, .registerStore, .submitFacts: true
        default: prefersStoreLinks
        }
    }
}
