/// Linearizable reads without touching the log (thesis, section 6.4), and without relying on a clock (rule 15).
extension RaftCore {
    mutating func read(_ token: ReadToken, _ effects: inout Effects) {
        let failure: ReadIndexFailure
        if role != .leader {
            failure = .notLeader(hint: leader)
        } else if reads.count >= limits.readsWaitingMax {
            failure = .overloaded
        } else if settings.has(.readsWithoutRound) {
            effects.readOutcomes.append(
                ReadOutcome(token: token, result: .confirmed(commitIndex))
            )
            return
        } else {
            reads.add(token)
            return
        }
        effects.readOutcomes.append(ReadOutcome(token: token, result: .failed(failure)))
    }

    /// Confirms the read rounds that a quorum has answered, and starts the next round if reads are waiting.
    ///
    /// A round starts at once if none is in flight, so a single read costs one round trip. Reads that arrive during a
    /// round share the next one, which starts on the next tick at the latest.
    mutating func settleReads(_ effects: inout Effects) {
        confirmReads(&effects)
        if !reads.hasRound { sendRound(&effects) }
    }

    /// Starts a heartbeat round for the waiting reads, if there are any.
    ///
    /// No round starts before an entry of this term has committed, because until then the leader's commit index may be
    /// behind its predecessor's.
    mutating func sendRound(_ effects: inout Effects) {
        guard reads.hasWaiting,
            commitIndex >= termStartIndex || settings.has(.readsBeforeOwnCommit)
        else { return }
        reads.beginRound(at: commitIndex)
        for slot in peers.indices where peers[slot].isVoter || peers[slot].isOutgoing {
            sendHeartbeat(to: slot, reads.sequence, &effects)
        }
        // A single voter is its own quorum.
        confirmReads(&effects)
    }

    private mutating func confirmReads(_ effects: inout Effects) {
        guard reads.hasRound else { return }
        guard let sequence = quorum(own: reads.sequence, of: { $0.answeredSequence }) else {
            return
        }
        reads.confirm(through: sequence, into: &effects.readOutcomes)
    }
}
