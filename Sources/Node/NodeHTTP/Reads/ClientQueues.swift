import Synchronization

/// Lets each client address run only so many jobs at once, so that it can't delay all others; the rest wait in order.
final class ClientQueues: Sendable {
    typealias Job = @Sendable () -> Void

    private struct Queue {
        var running = 0
        var waiting: [Job] = []
        /// Whether a thread is starting waiting jobs, so that those which end at once don't nest on its stack.
        var isStarting = false
    }

    private let runningMax: Int
    private let waitingMax: Int
    private let queues = Mutex<[String: Queue]>([:])

    init(runningMax: Int, waitingMax: Int) {
        (self.runningMax, self.waitingMax) = (runningMax, waitingMax)
    }

    /// Starts a job now or in its turn, or returns false if too many of the client's jobs wait.
    ///
    /// The job must end with a call to ``leave(_:)``.
    func enter(_ client: String, start: @escaping Job) -> Bool {
        let (isAccepted, isItsTurn) = queues.withLock { queues in
            if queues[client]?.running ?? 0 < runningMax {
                queues[client, default: Queue()].running += 1
                return (true, true)
            }
            guard queues[client]?.waiting.count ?? 0 < waitingMax else { return (false, false) }
            queues[client]?.waiting.append(start)
            return (true, false)
        }
        if isItsTurn { start() }
        return isAccepted
    }

    /// Ends one of the client's jobs, and starts those whose turn it is.
    func leave(_ client: String) {
        let wasStarting = queues.withLock { queues in
            queues[client]?.running -= 1
            defer { queues[client]?.isStarting = true }
            return queues[client]?.isStarting == true
        }
        while !wasStarting, let start = next(of: client) { start() }
    }

    private func next(of client: String) -> Job? {
        queues.withLock { queues in
            guard var queue = queues.removeValue(forKey: client) else { return nil }
            defer { if queue.running > 0 { queues[client] = queue } }
            queue.isStarting = queue.running < runningMax && !queue.waiting.isEmpty
            guard queue.isStarting else { return nil }
            queue.running += 1
            return queue.waiting.removeFirst()
        }
    }
}
