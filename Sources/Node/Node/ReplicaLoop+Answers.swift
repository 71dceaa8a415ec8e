import DequeModule
import NIOCore
import NodeInterface
import Replica

/// What goes to those who have asked.
extension ReplicaLoop {
    /// Answers leave after the view shows what they say, so that a client that has its answer
    /// reads it back from this node.
    func answer() {
        if !effects.verdicts.isEmpty {
            untold.append(effects.verdicts[...])
            if untold.count == 1 { tell() }
        }
        // Who is told that a change has begun finds it in the status.
        if !effects.admin.isEmpty { publishStatus() }
        for (token, result) in effects.admin { admins.removeValue(forKey: token)?(result) }
        for (ticket, verdict) in effects.reads {
            guard let reader = readers.removeValue(forKey: ticket) else { continue }
            switch verdict {
            case .ready: reader(nil)
            case .timedOut: reader(.noQuorum)
            case .overloaded: reader(.overloaded)
            }
        }
    }

    /// A batch, or a message of a session, is one call.
    static let callsPerSlice = 16

    /// Goes through the verdicts, for as long as a turn may apply: an answer can cost more than its entry.
    func tell() { tellSlice(until: .now() + .microseconds(limits.applySliceMicroseconds)) }

    /// Connections flush between the slices, so the first callers go on while the last are answered.
    private func tellSlice(until end: NIODeadline) {
        let now = SystemClock.monotonic()
        var calls = 0
        defer { admit() }
        while let verdicts = untold.first {
            for place in verdicts.indices {
                guard calls < Self.callsPerSlice else {
                    untold[0] = verdicts[place...]
                    isTellingResting = .now() >= end
                    guard !isTellingResting else { return goOnAfterRest() }
                    return eventLoop.assumeIsolated().execute { [self] in tellSlice(until: end) }
                }
                let (token, verdict) = verdicts[place]
                counters.count(verdict)
                guard let submission = submissions.remove(token) else { continue }
                counters.durations.record(nanoseconds: now.nanoseconds(since: submission.begunAt))
                submission.done(submission.index, verdict)
                if submission.index == 0 { calls += 1 }
            }
            untold.removeFirst()
        }
    }
}
