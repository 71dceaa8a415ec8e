import Dispatch
import Foundation
import Ledger
package import Logging
package import Node
package import NodeInterface
import ProcessSupport
import Raft
import RaftLog
import ServiceLifecycle
import Synchronization

/// The destination and interval for archiving a node's committed entries.
package struct ArchiveSettings: CustomStringConvertible {
    package enum Destination {
        case directory(String)
        /// A shell command, which gets the archive file's path as `$1`.
        case command(String)
    }

    var destination: Destination
    var seconds: Int

    package init(destination: Destination, seconds: Int) {
        self.destination = destination
        self.seconds = seconds
    }

    /// Returns the time from `now` until the node's next turn to archive.
    ///
    /// The members take turns, spread evenly over the interval by the wall clock. If all of them archive, an entry
    /// waits only a fraction of the interval for its first archive.
    func delay(after now: Date, for node: NodeID, among members: [NodeID]) -> Duration {
        let interval = Int64(seconds) * 1_000
        let rank = members.sorted().firstIndex(of: node) ?? 0
        let turn = interval * Int64(rank) / Int64(max(members.count, 1))
        let sinceTurn = (Int64(now.timeIntervalSince1970 * 1_000) + interval - turn) % interval
        return .milliseconds(interval - sinceTurn)
    }

    package var description: String {
        switch destination {
        case .directory(let path): "every \(seconds) s into \(path)"
        // Don't print the command, because it may contain secrets.
        case .command: "every \(seconds) s by a command"
        }
    }
}

/// Copies a node's committed entries to an archive, one file at a time.
///
/// A failure is retried, and never blocks writes.
package final class ArchiveService: Service {
    private struct Progress {
        var through: LogIndex
        /// The last time at which the archive had every applied entry; initially the service's start time.
        var completeAt = Date.now
        var gaps = 0
    }

    private let settings: ArchiveSettings
    private let node: ReplicaNode
    private let data: DataDirectory
    private let logger: Logger
    private let progress: Mutex<Progress>
    private static let commandTimeout = Duration.seconds(300)
    private static let timeout = Duration.seconds(10)
    /// A dedicated queue for archive I/O, because a network disk may hang and must not block a shared thread.
    private let queue = DispatchQueue(label: "archive")

    package init(
        _ settings: ArchiveSettings,
        of node: ReplicaNode,
        in data: DataDirectory,
        logger: Logger
    ) {
        self.settings = settings
        self.node = node
        self.data = data
        self.logger = logger
        // Without the saved position, archiving starts at the oldest entry in the log, so some may be archived twice.
        let note = try? String(contentsOfFile: data.archived, encoding: .utf8)
        progress = Mutex(Progress(through: LogIndex(note.flatMap { UInt64($0) } ?? 0)))
    }

    package var samples: [NodeMetrics.Sample] {
        let progress = progress.withLock { $0 }
        return [
            NodeMetrics.Sample(
                "estoque_archive_position",
                .gauge,
                Double(progress.through.rawValue),
                help: "The position of the last entry that this node has archived."
            ),
            NodeMetrics.Sample(
                "estoque_archive_lag_seconds",
                .gauge,
                -progress.completeAt.timeIntervalSinceNow,
                help: "The time since the archive last had every entry that this node had applied."
            ),
            NodeMetrics.Sample(
                "estoque_archive_gaps_total",
                .counter,
                Double(progress.gaps),
                help:
                    "The number of times that entries were removed from the log before they were archived."
            ),
        ]
    }

    func run() async throws {
        // Log a repeated error only once.
        var lastProblem = ""
        var isLast = false
        while !isLast, !Task.isCancelled {
            let status = node.status
            let delay = settings.delay(after: .now, for: status.id, among: status.members.map(\.id))
            try? await cancelWhenGracefulShutdown { try await Task.sleep(for: delay) }
            isLast = Task.isShuttingDownGracefully
            do {
                try await catchUp()
                lastProblem = ""
            } catch {
                guard "\(error)" != lastProblem else { continue }
                lastProblem = "\(error)"
                logger.error("entries can't be archived", metadata: ["reason": "\(lastProblem)"])
            }
        }
    }

    private func catchUp() async throws {
        let (status, now) = (node.status, Date.now)
        guard let ledger = status.ledger else { return }
        var through = progress.withLock { $0.through }
        repeat {
            guard !Task.isCancelled else { return }
            let entries = try await node.entriesToArchive(after: through)
            guard
                let segment = ArchiveSegment(
                    of: entries,
                    cluster: status.cluster,
                    ledger: ledger,
                    node: status.id
                )
            else { break }
            try await deliver(segment.encode(entries), as: segment.name)
            if through > 0, segment.range.lowerBound > through.next {
                progress.withLock { $0.gaps += 1 }
                logger.error(
                    "entries were removed from the log before this node archived them: take a new backup",
                    metadata: ["after": "\(through)", "before": "\(segment.range.lowerBound)"]
                )
            }
            through = segment.range.upperBound
            progress.withLock { $0.through = through }
            try await write(Array("\(through.rawValue)".utf8), to: data.archived, in: data.path)
            // A purge after an erasure waits for this, and must not have to wait for another interval.
            node.noteArchived(through: through)
        } while through.rawValue < status.applied.rawValue
        progress.withLock { $0.completeAt = now }
    }

    private func deliver(_ bytes: [UInt8], as name: String) async throws {
        switch settings.destination {
        case .directory(let directory):
            // Never create the directory: if its disk isn't mounted, the archive would silently go to the local disk.
            let isWritable = try await reach(directory) {
                FileManager.default.isWritableFile(atPath: directory)
            }
            guard isWritable else {
                throw CommandFailure(
                    "\(directory) doesn't exist, or this user has no permission to write to it"
                )
            }
            try await write(bytes, to: "\(directory)/\(name)", in: directory)
        case .command(let command):
            let outbox = "\(data.path)/outbox"
            try PosixFileSystem().createDirectory(outbox)
            defer { try? FileManager.default.removeItem(atPath: outbox) }
            try await write(bytes, to: "\(outbox)/\(name)", in: outbox)
            try await run(command, with: "\(outbox)/\(name)", output: "\(outbox)/output")
        }
    }

    private func write(_ bytes: [UInt8], to path: String, in directory: String) async throws {
        try await reach(directory) {
            try PosixFileSystem().replace(path, in: directory, with: bytes)
        }
    }

    /// Runs a blocking file operation on the archive queue, and logs an error if it hangs.
    ///
    /// It never times out, because a retry would only queue behind it.
    private func reach<R: Sendable>(
        _ directory: String,
        _ call: @escaping @Sendable () throws -> R
    ) async throws -> R {
        let watch = Task { [logger] in
            guard (try? await Task.sleep(for: Self.timeout)) != nil else { return }
            logger.error(
                "entries can't be archived",
                metadata: ["reason": "\(directory) doesn't answer"]
            )
        }
        defer { watch.cancel() }
        return try await withCheckedThrowingContinuation { continuation in
            queue.async { continuation.resume(with: Result(catching: call)) }
        }
    }

    private func run(_ command: String, with path: String, output: String) async throws {
        let child = try ChildProcess.start(
            "/bin/sh",
            ["-c", command, "sh", path],
            environment: ProcessInfo.processInfo.environment,
            output: output
        )
        let deadline = ContinuousClock.now + Self.commandTimeout
        while !(await child.waitForExit(within: .milliseconds(100))) {
            // Kill the child's whole process group. The child isn't reaped yet, so the id is still ours.
            if Task.isCancelled || deadline < .now { kill(-child.pid, SIGKILL) }
        }
        guard let code = child.exitCode, code != 0 else { return }
        let commandOutput = (try? String(contentsOfFile: output, encoding: .utf8)) ?? ""
        throw CommandFailure("--archive-command exited with \(code): \(commandOutput.suffix(300))")
    }
}
