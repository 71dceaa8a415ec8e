import Raft
import Threads

/// The loop of the log writer's thread, which takes all queued commands, writes them in groups and reports the results.
final class LogWriterLoop {
    private let storage: LogStorage
    private let queue: Monitor<CommandQueue>
    private let installHook: (any SnapshotInstallHook)?
    private let report: @Sendable (LogEvent) -> Void
    private var commands: [LogCommand] = []
    private var syncTimes = TimeHistogram()
    private var isWaitingForSpace = false

    init(
        storage: LogStorage,
        queue: Monitor<CommandQueue>,
        installHook: (any SnapshotInstallHook)?,
        report: @escaping @Sendable (LogEvent) -> Void
    ) {
        self.storage = storage
        self.queue = queue
        self.installHook = installHook
        self.report = report
    }

    /// Works until the queue is closed or the log fails.
    func run() {
        var next = 0
        do {
            while try take() {
                next = 0
                while next < commands.count {
                    guard let done = try perform(from: next) else { return end() }
                    next = done
                }
            }
            try storage.close()
        } catch {
            fail(error, at: next)
        }
        end()
    }

    /// Waits for queued commands and takes them; returns false once the queue is empty and closing.
    private func take() throws(LogError) -> Bool {
        while true {
            // If the writer stays idle, it uses the time to sync the watermark.
            let timeout = storage.isUnsettled ? storage.limits.idleInterval : nil
            let hasTaken = queue.wait(timeout: timeout) { queue -> Bool? in
                if queue.take(into: &commands) { return true }
                return queue.isClosing ? false : nil
            }
            if let hasTaken { return hasTaken }
            try storage.settle()
        }
    }

    /// Performs one group write or one other command, waiting for disk space if needed.
    ///
    /// Returns the array index of the next command, or nil if the log was closed during the wait.
    private func perform(from position: Int) throws(LogError) -> Int? {
        while true {
            do {
                let next = try attempt(from: position)
                setWaitingForSpace(false)
                return next
            } catch {
                guard case .noSpace = error, storage.failure == nil else { throw error }
                if !isWaitingForSpace { report(.waitingForSpace(error)) }
                setWaitingForSpace(true)
            }
            let isClosing = queue.wait(timeout: storage.limits.spaceRetryInterval) { queue in
                queue.isClosing ? true : nil
            }
            if isClosing == true { return nil }
        }
    }

    private func attempt(from position: Int) throws(LogError) -> Int {
        switch commands[position] {
        case .persist(let batch):
            if let install = batch.install { try installHook?.replaceFiles(install) }
            let next = try storage.appendGroup(of: commands, startingAt: position)
            try sync()
            if let install = batch.install { try installHook?.settle(install) }
            report(.durable(through: storage.durableTicket))
            return next
        case .compact(let index):
            if let base = try storage.compact(through: index) { report(.compacted(to: base)) }
        case .purge(let last, let limit): try purge(through: last, limit: limit)
        case .reset(let base):
            try storage.reset(to: base)
            report(.reset(to: base))
        }
        return position + 1
    }

    /// Takes a step of a purge unless that means waiting for a segment or for space, because writes queue behind it.
    private func purge(through last: LogIndex, limit: LogIndex) throws(LogError) {
        guard storage.prepareToPurge(through: last) else { return }
        do {
            let (base, isDone) = try storage.purge(through: last, limit: limit)
            if let base { report(.compacted(to: base)) }
            if isDone { report(.purged(through: last)) }
        } catch {
            guard case .noSpace = error, storage.failure == nil else { throw error }
        }
    }

    private func sync() throws(LogError) {
        let start = ContinuousClock.now
        try storage.sync()
        syncTimes.record(.now - start)
        let counters = storage.counters
        queue.update { queue in
            queue.metrics.counters = counters
            queue.metrics.syncTimes = syncTimes
        }
    }

    private func setWaitingForSpace(_ isWaiting: Bool) {
        guard isWaiting != isWaitingForSpace else { return }
        isWaitingForSpace = isWaiting
        queue.update { $0.metrics.isShortOfSpace = isWaiting }
    }

    /// Reports a fatal error, with the ticket of the first batch that may not have been written.
    private func fail(_ error: LogError, at position: Int) {
        let remainder = commands.dropFirst(position)
        let tickets = remainder.lazy.compactMap { command -> Ticket? in
            if case .persist(let batch) = command { batch.ticket } else { nil }
        }
        report(.failed(error, firstTicket: tickets.first))
    }

    /// Unlocks the directory and closes the queue.
    private func end() {
        // This does nothing if the log is already closed. After a failure it writes nothing, so it cannot throw.
        try? storage.close()
        queue.update { $0.end() }
    }
}
