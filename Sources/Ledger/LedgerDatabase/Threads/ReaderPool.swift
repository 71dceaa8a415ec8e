package import SQLiteSupport
import Threads

/// A pool of threads, each with its own reader, that keeps history and list queries off the event loops.
///
/// A thread opens its reader for its first job. `suspend` closes all readers, so that a snapshot can replace the
/// database file.
package final class ReaderPool: Sendable {
    /// A query, which is called with its thread's reader or with the error that prevented getting one.
    package typealias Job = @Sendable (Result<DatabaseReader, DatabaseError>) -> Void

    private struct State: Sendable {
        var jobs: [Job] = []
        var openReaders = 0
        var isSuspended = false
        var isStopping = false
    }

    private let state = Monitor(State())
    private let threads: [PlatformThread]
    private let jobsMax: Int

    /// Starts the threads; at most `jobsMax` jobs may be queued.
    package init(_ file: DatabaseFile, threads: Int, jobsMax: Int) {
        let state = state
        self.jobsMax = jobsMax
        self.threads = (0..<threads).map { _ in
            PlatformThread(name: "store-reader", priority: .modest) { Self.serve(file, state) }
        }
    }

    /// Queues a job, or returns false if the queue is full or the pool is suspended or stopped.
    package func run(_ job: @escaping Job) -> Bool {
        state.update { state in
            guard !state.isSuspended, !state.isStopping, state.jobs.count < jobsMax
            else { return false }
            state.jobs.append(job)
            return true
        }
    }

    /// Fails the queued jobs, and waits until the running ones have finished and all readers are closed.
    package func suspend() {
        let waiting = state.update { state in
            state.isSuspended = true
            defer { state.jobs = [] }
            return state.jobs
        }
        for job in waiting {
            job(.failure(DatabaseError(.cancelled, "the database file is being replaced")))
        }
        state.wait { $0.openReaders == 0 ? () : nil }
    }

    /// Accepts jobs again after `suspend`; readers then open the current database file.
    package func resume() {
        state.update { $0.isSuspended = false }
    }

    /// Fails the queued jobs and stops the threads.
    package func stop() {
        suspend()
        state.update { $0.isStopping = true }
        for thread in threads { thread.join() }
    }

    private enum Step {
        case job(Job)
        case letGo
        case end
    }

    private static func serve(_ file: DatabaseFile, _ state: Monitor<State>) {
        var reader: DatabaseReader?
        while true {
            let isOpen = reader != nil
            let step = state.wait { state -> Step? in
                if let job = state.jobs.first {
                    state.jobs.removeFirst()
                    // Count the reader while the lock is held, so that `suspend` waits for it.
                    if !isOpen { state.openReaders += 1 }
                    return .job(job)
                }
                if state.isSuspended, isOpen { return .letGo }
                return state.isStopping ? .end : nil
            }
            switch step {
            case .job(let job): reader = run(job, reader, file)
            case .letGo: reader = nil
            case .end: return
            }
            if reader == nil { state.update { $0.openReaders -= 1 } }
        }
    }

    /// Runs a job, opening a reader if necessary, and returns the reader for reuse, or nil if it couldn't be opened.
    private static func run(
        _ job: Job,
        _ reader: DatabaseReader?,
        _ file: DatabaseFile
    ) -> DatabaseReader? {
        do throws(DatabaseError) {
            var reader = reader
            if reader == nil { reader = try file.openReader() }
            if let reader { job(.success(reader)) }
            return reader
        } catch {
            job(.failure(error))
            return nil
        }
    }
}
