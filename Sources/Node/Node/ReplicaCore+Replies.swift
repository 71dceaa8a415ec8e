import DequeModule
import Ledger
import NodeInterface
import Raft
import Replica

/// The way back of a forwarded request.
///
/// A short request can have an answer of megabytes, such as that to a batch that extends large holds. What would
/// crowd consensus out of the line is not sent: the follower applies the same entry, and looks it up.
extension ReplicaCore {
    struct AwaitedAnswer {
        /// Its key in `forwarded`, where it stays until it is told or given up.
        let id: UInt64
        let request: RequestID
        let index: LogIndex
    }

    /// Heartbeats wait behind it, and over a thin line the follower would lose its leader.
    private static var sentAnswerBytesMax: Int { 64 << 10 }

    /// Tells a follower what came of the entry that it had forwarded.
    mutating func reply(
        _ answer: Answer,
        of entry: Entry,
        to peer: NodeID,
        id: UInt64,
        isCrowded: (NodeID) -> Bool
    ) {
        var reply = PeerMessage.forwardReply(id: id, ForwardResult(.answered(answer)))
        // A provisional answer isn't remembered, so the follower couldn't look it up.
        if case .forwardReply(_, .answered(let bytes)) = reply, answer.levelsToRecall.isEmpty,
            bytes.count > settings.shortAnswerBytes,
            bytes.count > Self.sentAnswerBytesMax || isCrowded(peer),
            case .request(let request, _) = try? LedgerEntry.decode(entry.payload.span.bytes)
                .content
        {
            let short = PeerMessage.forwardReply(id: id, .remembered(request.id, at: entry.index))
            if short.version <= versions[peer] ?? 0 { reply = short }
        }
        peerMessages.append((peer, reply))
    }

    mutating func receive(
        _ result: ForwardResult,
        id: UInt64,
        from sender: NodeID,
        now: NodeInstant
    ) {
        guard let asked = forwarded[id], asked.leader == sender else { return }
        let origin = asked.queued.origin
        switch result {
        case .answered(let bytes):
            let answer = try? Answer.decode(bytes.span.bytes)
            if answer == nil { malformedMessages += 1 }
            finish(origin, answer.map(SubmitResult.answered) ?? .unknown)
        case .remembered(let request, let index):
            return awaitedAnswers.append(AwaitedAnswer(id: id, request: request, index: index))
        case .boundary(let index): finishBoundary(origin, at: index)
        case .noLeader: takeBack(asked, id: id, now: now)
        case .overloaded: finish(origin, .overloaded)
        case .unknown: finish(origin, .unknown)
        }
        forwarded[id] = nil
    }

    /// Tells of those whose entries are applied here, one at least.
    mutating func recallAnswers(until isTimeUp: () -> Bool) {
        while let awaited = awaitedAnswers.first, halted == nil {
            guard let asked = forwarded[awaited.id] else {
                awaitedAnswers.removeFirst()
                continue
            }
            guard awaited.index <= applied, damage == nil, !isInstalling else { return }
            awaitedAnswers.removeFirst()
            forwarded[awaited.id] = nil
            finish(asked.queued.origin, recall(awaited))
            if isTimeUp() { return }
        }
    }

    private mutating func recall(_ awaited: AwaitedAnswer) -> SubmitResult {
        do {
            guard var answer = try state.rememberedAnswer(awaited.request)?.answer,
                answer.position.rawValue <= awaited.index.rawValue
            else { return .unknown }
            answer.replayed = answer.position.rawValue < awaited.index.rawValue
            return .answered(answer)
        } catch {
            fail(ReplicaHalt(error))
            return .unknown
        }
    }
}
