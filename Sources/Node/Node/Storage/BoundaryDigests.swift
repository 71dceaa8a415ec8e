import Ledger
import NIOCore
import NodeInterface

/// The digests of the last boundaries, and who waits for one that may still come.
struct BoundaryDigests {
    typealias Completion = @Sendable (Result<LedgerDigest, QueryFailure>) -> Void

    private var known: [LedgerDigest] = []
    /// The boundaries that the database has been given, and has not reported on.
    private(set) var inFlight: [Position] = []
    /// Up to here no further boundary comes.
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

    /// Every boundary up to there has begun, or lies in a state that this node found or was sent.
    mutating func pass(_ position: Position) {
        passed = position
        refuseWhatWontCome()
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

    /// There will be none of that boundary.
    mutating func giveUp(_ position: Position) {
        inFlight.removeAll { $0 == position }
        refuseWhatWontCome()
    }

    mutating func expire(now: NIODeadline) {
        for waiter in waiting where waiter.deadline <= now {
            waiter.completion(.failure(.read(.noQuorum)))
        }
        waiting.removeAll { $0.deadline <= now }
    }

    /// The state is gone, and its digests with it.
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

    private mutating func refuseWhatWontCome() {
        guard !waiting.isEmpty else { return }
        let refused = waiting.filter { !mayCome($0.position) }
        waiting = waiting.filter { mayCome($0.position) }
        for waiter in refused { waiter.completion(.failure(Self.none(of: waiter.position))) }
    }

    /// Not a failure that passes: whoever asked again for the same would do so for ever.
    private static func none(of position: Position) -> QueryFailure {
        .notKept(
            "this node has no digest of position \(position.rawValue): it was busy with another one "
                + "or with very many writes, or has started or taken a copy since; ask for a new position"
        )
    }
}
