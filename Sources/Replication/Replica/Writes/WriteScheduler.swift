import DequeModule
import Raft

/// Decides when each write may go to the log, so that a sale never finds much work of others ahead of it.
///
/// An interactive write goes at once. Bulk writes (imports, stores' facts, long batches) take turns, chunk by chunk,
/// within the ``BulkWindow``.
///
/// Invariants (rule 31):
/// - Writes that share a stream are released in the order of their arrival, and so are the commands of a write.
/// - Each command of a write that was taken is released or refused exactly once.
/// - Once a command of a write has failed, its waiting commands are refused, because they may depend on it.
/// - The waiting writes are charged at most ``WriteSchedulerSettings/waitingBytesMax``.
struct WriteScheduler {
    /// An action that `ReplicaCore` must carry out, in the order in which the scheduler lists it.
    enum Action {
        /// Sends the commands from `offset` on to the log; the results of a bulk write are reported back with its
        /// `chunk`.
        case release(SubmitToken, offset: Int, [[UInt8]], chunk: Int?, deadline: NodeInstant)
        case refuse(SubmitToken, offsets: Range<Int>, WriteRefusal)
    }

    private struct Job {
        var write: Write
        let isBulk: Bool
        let charge: Int
        /// The offset of the first command that is neither released nor refused.
        var next = 0
        /// The number of this write's streams in which an earlier write still waits.
        var blockers = 0

        var isDone: Bool { next == write.commands.count }
        var expiry: NodeInstant {
            next == 0 ? write.startDeadline ?? write.deadline : write.deadline
        }
    }

    private let settings: WriteSchedulerSettings
    private let ignoresStreams: Bool
    private var jobs: [SubmitToken: Job] = [:]
    private var streams: [Int: Deque<SubmitToken>] = [:]
    /// The bulk writes that are first in all of their streams, in the order of their turns.
    private var ready = Deque<SubmitToken>()
    private var nextExpiry: NodeInstant?
    private(set) var waitingBytes = 0
    var window: BulkWindow
    var actions: [Action] = []

    init(_ settings: WriteSchedulerSettings, ignoresStreams: Bool = false) {
        self.settings = settings
        self.ignoresStreams = ignoresStreams
        window = BulkWindow(settings)
    }

    /// Queues or refuses a write and returns true, or returns false if the caller may send it to the log at once.
    mutating func take(_ write: Write) -> Bool {
        var write = write
        if ignoresStreams { write.streams = [] }
        var (bytes, longest) = (0, 0)
        for command in write.commands {
            bytes += command.count
            longest = max(longest, command.count)
        }
        let isBulk =
            switch write.priority {
            case .bulk, .hurried: true
            case .bySize: bytes + write.commands.count * write.extraCost >= settings.quantumBytes
            case .interactive: longest + write.extraCost >= settings.quantumBytes
            }
        guard isBulk || (!jobs.isEmpty && write.streams.contains { streams[$0] != nil }) else {
            window.noteInteractiveWrite()
            return false
        }
        var job = Job(write: write, isBulk: isBulk, charge: settings.charge(for: bytes))
        guard waitingBytes + job.charge <= settings.waitingBytesMax else {
            actions.append(.refuse(write.token, offsets: write.commands.indices, .overloaded))
            return true
        }
        waitingBytes += job.charge
        job.write.streams = Set(write.streams).sorted()
        nextExpiry = min(job.expiry, nextExpiry ?? job.expiry)
        for stream in job.write.streams {
            if streams[stream] != nil { job.blockers += 1 }
            streams[stream, default: []].append(write.token)
        }
        jobs[write.token] = job
        if job.blockers == 0 { ready.append(write.token) }
        return true
    }

    /// Releases chunks of the ready bulk writes, round-robin, until the window is full.
    mutating func schedule(backpressure: Backpressure, now: NodeInstant) {
        window.update(now: now)
        while let token = ready.first, let priority = jobs[token]?.write.priority {
            let size = window.size(
                isHurried: priority == .hurried,
                backpressure: backpressure,
                now: now
            )
            guard window.costInFlight < size || jobs[token]?.isDone == true else { return }
            ready.removeFirst()
            // The job is taken out, so that its commands are moved and not copied.
            guard var job = jobs.removeValue(forKey: token) else { continue }
            releaseChunk(of: &job, costing: size - window.costInFlight, now: now)
            if job.isDone {
                remove(job)
            } else {
                jobs[token] = job
                ready.append(token)
            }
        }
    }

    /// Refuses the waiting writes that are past their deadlines.
    mutating func expire(now: NodeInstant) {
        guard let due = nextExpiry, due <= now else { return }
        for token in tokens(where: { $0.expiry <= now }) {
            guard let job = jobs[token], !job.isDone else { continue }
            refuse(token, .overloaded)
            guard job.write.startDeadline != nil else { continue }
            for stream in job.write.streams {
                for later in Array(streams[stream] ?? []).drop(while: { $0 != token }) {
                    refuse(later, .overloaded)
                }
            }
        }
        nextExpiry = jobs.values.lazy.filter { !$0.isDone }.map { $0.expiry }.min()
    }

    mutating func refuseAll(_ refusal: WriteRefusal) {
        guard !jobs.isEmpty else { return }
        for token in tokens(where: { _ in true }) { refuse(token, refusal) }
        (jobs, streams, ready, waitingBytes, nextExpiry) = ([:], [:], [], 0, nil)
    }

    /// Returns the matching jobs' tokens, sorted so that the dictionary's order can't influence any effect.
    private func tokens(where matches: (Job) -> Bool) -> [SubmitToken] {
        jobs.filter { matches($0.value) }.keys.sorted { $0.rawValue < $1.rawValue }
    }

    /// Refuses the commands of a write that are still waiting.
    ///
    /// The emptied job stays queued, and counts against the limit, until its turn comes, which saves searching the
    /// queues for it.
    mutating func refuse(_ token: SubmitToken, _ refusal: WriteRefusal) {
        guard let job = jobs[token], !job.isDone else { return }
        actions.append(.refuse(token, offsets: job.next..<job.write.commands.count, refusal))
        jobs[token]?.write.commands = []
        jobs[token]?.next = 0
    }

    /// Releases the job's next commands as one chunk, until their total cost reaches `limit`.
    private mutating func releaseChunk(of job: inout Job, costing limit: Int, now: NodeInstant) {
        let offset = job.next
        var commands: [[UInt8]] = []
        var cost = 0
        while cost < limit, !job.isDone {
            cost += job.write.commands[job.next].count + job.write.extraCost
            commands.append(job.write.commands[job.next])
            job.write.commands[job.next] = []
            job.next += 1
        }
        guard !commands.isEmpty else { return }
        let isHurried = job.write.priority == .hurried
        let chunk = window.send(count: commands.count, cost: cost, isHurried: isHurried, now: now)
        actions.append(
            .release(
                job.write.token,
                offset: offset,
                commands,
                chunk: chunk,
                deadline: job.write.deadline
            )
        )
    }

    /// Removes a finished job, and at once releases the interactive writes that waited only for it.
    private mutating func remove(_ first: Job) {
        var finished: Deque<Job> = [first]
        while let job = finished.popFirst() {
            waitingBytes -= job.charge
            for stream in job.write.streams {
                streams[stream]?.removeFirst()
                guard let token = streams[stream]?.first else {
                    streams[stream] = nil
                    continue
                }
                jobs[token]?.blockers -= 1
                guard let next = jobs[token], next.blockers == 0 else { continue }
                guard !next.isBulk else {
                    ready.append(token)
                    continue
                }
                jobs[token] = nil
                finished.append(next)
                guard !next.isDone else { continue }
                actions.append(
                    .release(
                        token,
                        offset: 0,
                        next.write.commands,
                        chunk: nil,
                        deadline: next.write.deadline
                    )
                )
            }
        }
    }
}
