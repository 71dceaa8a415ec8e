/// Over a thin line one message may take longer than an election timeout, and heartbeats wait behind it.
///
/// An election would not shorten it: it would be sent anew, and end the next leadership too. So its arriving counts as
/// being heard, at both ends (rule 4).
extension RaftCore {
    mutating func messageArriving(
        from peer: NodeID,
        _ effects: inout Effects
    ) throws(FatalViolation) {
        if role == .leader {
            if let slot = slot(of: peer) { peers[slot].lastSeenAt = now }
        } else if peer == leader, electionElapsedTicks >= settings.heartbeatTicks {
            try noteLeaderContact(from: peer, &effects)
            reply(.appendReply(.stillReceiving), to: peer, &effects)
        }
    }
}

extension AppendReply {
    /// A refusal of nothing, which leaders of every version take for a sign of life and no more.
    ///
    /// After a heartbeat's reply they would send the long message again.
    static var stillReceiving: AppendReply { .rejected(previous: 0, hint: .zero) }
}
