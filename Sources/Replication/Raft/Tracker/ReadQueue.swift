/// The leader's queue of linearizable reads, which are batched into heartbeat rounds that a quorum confirms.
///
/// A round is identified by a sequence number that this queue assigns. Callers' tokens are never compared with anything
/// from the network (rule 14).
struct ReadQueue: Sendable {
    private struct Round: Sendable {
        let sequence: UInt64
        let index: LogIndex
        let tokens: [ReadToken]
    }

    /// The number of the latest round, which heartbeats carry; a core never uses a number twice.
    private(set) var sequence: UInt64 = 1
    private var rounds: [Round] = []
    private var waiting: [ReadToken] = []
    /// The number of reads that are not yet confirmed or failed.
    private(set) var count = 0

    var hasWaiting: Bool { !waiting.isEmpty }
    var hasRound: Bool { !rounds.isEmpty }

    mutating func add(_ token: ReadToken) {
        waiting.append(token)
        count += 1
    }

    /// Starts a round for all waiting reads, with the current commit index as their read index.
    mutating func beginRound(at commit: LogIndex) {
        sequence += 1
        rounds.append(Round(sequence: sequence, index: commit, tokens: waiting))
        waiting.removeAll(keepingCapacity: true)
    }

    /// Confirms the reads of all rounds through `sequence`, which a quorum has answered.
    mutating func confirm(through sequence: UInt64, into outcomes: inout [ReadOutcome]) {
        var confirmed = 0
        for round in rounds where round.sequence <= sequence {
            confirmed += 1
            count -= round.tokens.count
            for token in round.tokens {
                outcomes.append(ReadOutcome(token: token, result: .confirmed(round.index)))
            }
        }
        rounds.removeFirst(confirmed)
    }

    /// Reports a failure for every read that is waiting or in an unconfirmed round.
    mutating func failAll(_ failure: ReadIndexFailure, into outcomes: inout [ReadOutcome]) {
        for round in rounds {
            for token in round.tokens {
                outcomes.append(ReadOutcome(token: token, result: .failed(failure)))
            }
        }
        for token in waiting {
            outcomes.append(ReadOutcome(token: token, result: .failed(failure)))
        }
        rounds.removeAll()
        waiting.removeAll(keepingCapacity: true)
        count = 0
    }
}
