import Ledger
import NIOCore
import NodeInterface

/// The state digests of the most recent boundary entries, and the callers waiting for a digest.
struct BoundaryDigests {
    typealias Completion = @Sendable (Result<LedgerDigest, QueryFailure>) -> Void

    private var known: [LedgerDigest] = []
    /// The boundaries handed to the database whose digests haven't been reported yet.
    private(set) var inFlight: [Position] = []
    /// Every boundary up to this position has either been started or will never get a digest.
    private var passed = Position(0)
    private var waiting: [(position: Position, deadline: NIODeadline, completion: Completion)] = []
    private static let waitingMax = 1_024

    mutating func wait(
        for position: Position,
        deadline: NIODeadline,
        _ completion: @escaping Completion
    ) {
        if let digest = known.first(where: { $0.position == position }) {
            completion(.success(digest))
        } else if !mayCome(position) {
            completion(.failure(Self.none(of: position)))
        } else if waiting.count < Self.waitingMax {
            waiting.append((position, deadline, completion))
        } else {
            completion(.failure(.read(.overloaded)))
        }
    }

    mutating func begin(_ position: Position) { inFlight.append(position) }

    /// Records that no new digest will start at or before `position`, and fails callers that wait for one in vain.
    mutating func pass(_ position: Position) {
        passed = position
        failUnreachableWaiters()
    }

    mutating func add(_ digest: LedgerDigest, keeping count: Int) {
        inFlight.removeAll { $0 == digest.position }
        known.append(digest)
        if known.count > count { known.removeFirst(known.count - count) }
        for waiter in waiting where waiter.position == digest.position {
            waiter.completion(.success(digest))
        }
        waiting.removeAll { $0.position == digest.position }
    }

    /// Records that the boundary at `position` will get no digest.
    mutating func giveUp(_ position: Position) {
        inFlight.removeAll { $0 == position }
        failUnreachableWaiters()
    }

    mutating func expire(now: NIODeadline) {
        for waiter in waiting where waiter.deadline <= now {
            waiter.completion(.failure(.read(.noQuorum)))
        }
        waiting.removeAll { $0.deadline <= now }
    }

    /// Fails all waiting callers and forgets all digests, because the state was replaced or the node stopped.
    mutating func failAll() {
        for waiter in waiting {
            waiter.completion(.failure(.read(.notReady)))
        }
        waiting = []
        known = []
        inFlight = []
        passed = Position(0)
    }

    private func mayCome(_ position: Position) -> Bool {
        position > passed || inFlight.contains(position)
    }

    private mutating func failUnreachableWaiters() {
        guard !waiting.isEmpty else { return }
        let refused = waiting.filter { !mayCome($0.position) }
        waiting = waiting.filter { mayCome($0.position) }
        for waiter in refused { waiter.completion(.failure(Self.none(of: waiter.position))) }
    }

    /// Returns a permanent failure, so that the caller doesn't retry the same position forever.
    private static func none(of position: Position) -> QueryFailure {
        .notKept(
            """
            this node has no digest of position \(position.rawValue): it was busy with another digest or with heavy \
            writes, or it has restarted or installed a snapshot since; request a digest of a new position
            """
        )
    }
}
