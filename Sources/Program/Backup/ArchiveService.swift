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

/// Where a node's committed entries go, and how often.
package struct ArchiveSettings: CustomStringConvertible {
    package enum Destination {
        case directory(String)
        /// For the shell, which has the piece's path as `$1`.
        case command(String)
    }

    var destination: Destination
    var seconds: Int

    package init(destination: Destination, seconds: Int) {
        self.destination = destination
        self.seconds = seconds
    }

    /// The time from `now` until a node's next turn to archive.
    ///
    /// The members divide the interval among themselves by the wall clock. When all of them archive, the newest
    /// entry that is in no archive is only a fraction of the interval old.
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
        // It may have secrets in it.
        case .command: "every \(seconds) s by a command"
        }
    }
}

/// Hands a node's committed entries to an archive, piece by piece; a piece that fails is tried again, and writes go on.
package final class ArchiveService: Service {
    private struct Progress {
        var through: LogIndex
        /// When the archive last had all that was committed; before that, the start.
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
    /// The archive's disk may be another machine's, and hang: no thread that others need goes there.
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
        // Without the note it begins with what the log has: entries may be archived twice.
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
                help: "The last entry that this node has archived."
            ),
            NodeMetrics.Sample(
                "estoque_archive_lag_seconds",
                .gauge,
                -progress.completeAt.timeIntervalSinceNow,
                help: "Since the archive last had everything that this node had applied."
            ),
            NodeMetrics.Sample(
                "estoque_archive_gaps_total",
                .counter,
                Double(progress.gaps),
                help: "Times that entries had left the log before they were archived."
            ),
        ]
    }

    func run() async throws {
        // The same complaint is told once.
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
                    "entries have left the log before this node archived them: take a new backup",
                    metadata: ["after": "\(through)", "before": "\(segment.range.lowerBound)"]
                )
            }
            through = segment.range.upperBound
            progress.withLock { $0.through = through }
            try await write(Array("\(through.rawValue)".utf8), to: data.archived, in: data.path)
        } while through.rawValue < status.applied.rawValue
        progress.withLock { $0.completeAt = now }
    }

    private func deliver(_ bytes: [UInt8], as name: String) async throws {
        switch settings.destination {
        case .directory(let directory):
            // It isn't made: a volume that isn't mounted must not be stood in for by this machine's disk.
            let isWritable = try await reach(directory) {
                FileManager.default.isWritableFile(atPath: directory)
            }
            guard isWritable else {
                throw CommandFailure("\(directory) isn't there, or this user may not write into it")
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

    /// Waits however long it takes, since a second try would only queue behind it; but not in silence.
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
            // With whatever it has started: it leads a group of its own, and isn't reaped yet.
            if Task.isCancelled || deadline < .now { kill(-child.pid, SIGKILL) }
        }
        guard let code = child.exitCode, code != 0 else { return }
        let commandOutput = (try? String(contentsOfFile: output, encoding: .utf8)) ?? ""
        throw CommandFailure("--archive-command ended with \(code): \(commandOutput.suffix(300))")
    }
}
