import Ledger
package import SQLiteSupport
import Threads

/// The thread that moves old journal rows into volumes, drops expired volumes and fetches missing ones.
///
/// It also runs the ``OldRowRedaction``, so that no volume is sealed while its rows are being redacted. It
/// sleeps for as long as it has worked. A step that fails is retried in the next round, and nothing else waits for it.
package final class VolumeManager: Sendable {
    /// Another node's reply to a request for a chunk of a volume.
    package enum Chunk: Sendable {
        /// The requested bytes, which are empty at the end of the file.
        case bytes([UInt8])
        /// The other node lacks the volume, or doesn't reply.
        case lacking
        /// No other node has that index, so all nodes have been tried.
        case nobody
    }

    /// Requests a chunk of a volume from another node, given by its index from 0; `answer` is called at most once.
    package typealias Source =
        @Sendable (
            _ volume: Volume, _ node: Int, _ offset: Int,
            _ answer: @escaping @Sendable (Chunk) -> Void
        ) -> Void

    /// Receives a round's result: the retention status if the archive could be read, and the error if a step failed.
    package typealias Report = @Sendable (RetentionReport?, DatabaseError?) -> Void

    private let isStopping = Monitor(false)
    private let thread: PlatformThread

    /// Says from the database's header whether every member has run the ``Migration``.
    package typealias MigrationCheck = @Sendable (DatabaseHeader) -> Bool

    /// Starts the thread; `turn` is this node's rank among the members, by which they take turns to compact.
    package init(
        _ file: DatabaseFile,
        writer: DatabaseWriter,
        turn: Int = 0,
        areAllMigrated: @escaping MigrationCheck = { _ in true },
        source: @escaping Source,
        report: @escaping Report
    ) {
        let isStopping = isStopping
        thread = PlatformThread(name: "store-volumes", priority: .background) {
            let round = Round(file, writer, turn: turn, source, isStopping)
            repeat {
                round.run(areAllMigrated, report)
            } while round.sleep(.milliseconds(file.limits.volumeRoundMilliseconds))
        }
    }

    /// Stops the thread, and waits until it has closed the database.
    package func stop() {
        isStopping.update { $0 = true }
        thread.join()
    }

    private final class Round {
        let file: DatabaseFile
        let writer: DatabaseWriter
        let turn: Int
        let source: Source
        let isStopping: Monitor<Bool>
        var wokeAt = ContinuousClock.now
        var number = 0

        /// The number of rounds between two verifications of a random volume, which find damage while other nodes still
        /// have a copy.
        static let roundsPerCheck = 6
        static let timeout = Duration.seconds(5)

        init(
            _ file: DatabaseFile,
            _ writer: DatabaseWriter,
            turn: Int,
            _ source: @escaping Source,
            _ isStopping: Monitor<Bool>
        ) {
            (self.file, self.writer, self.turn) = (file, writer, turn)
            (self.source, self.isStopping) = (source, isStopping)
        }

        func run(_ areAllMigrated: MigrationCheck, _ report: Report) {
            number += 1
            // Ignore a failure to open the database, because the scrubber reports any damage.
            guard let reader = try? file.openReader() else { return }
            var failures: [DatabaseError] = []
            if !file.archive.isReadOnly, file.archive.isLedgerKnown {
                do throws(DatabaseError) { try redact(reader, areAllMigrated) } catch {
                    failures.append(error)
                }
                guard !isStopping.current else { return }
                // A redaction that can't continue must not keep old rows from being archived.
                do throws(DatabaseError) { try maintain(reader, report) } catch {
                    failures.append(error)
                }
                guard !isStopping.current else { return }
            }
            report(try? reader.retentionReport().report, failures.last)
        }

        private func redact(
            _ reader: DatabaseReader,
            _ areAllMigrated: MigrationCheck
        ) throws(DatabaseError) {
            try OldRowRedaction(
                reader: reader,
                perform: perform,
                pause: pause,
                waitForTurn: waitForTurn,
                areAllMigrated: areAllMigrated(try reader.header())
            ).run()
        }

        /// Lets the members before this one compact first, because a node stores no sales while it compacts.
        ///
        /// Compacting writes the database three times: to a copy, to the write-ahead log and to the file.
        private func waitForTurn(bytes: Int) throws(DatabaseError) {
            let seconds = Double(turn * 3 * bytes) / Double(file.limits.snapshotCopyBytesPerSecond)
            guard sleep(.seconds(seconds)) else { throw Self.stopped }
        }

        private func maintain(
            _ reader: DatabaseReader,
            _ report: Report
        ) throws(DatabaseError) {
            let horizon = try reader.rows.retention().horizon
            guard horizon.microseconds > 0 else { return }
            let sealed = try reader.rows.volumes.all()
            try drop(sealed.prefix { !file.archive.wants($0.end.logTime, horizon: horizon) })
            try dropRecipients(reader)
            try forgetRequests(reader)
            let status = try reader.retentionReport().report
            let missing = status.missing
            if !missing.isEmpty { report(status, nil) }
            // If no node has one volume, the next is probably lost too. So stop after 16 failures, and start each round
            // at a different volume.
            var lacking = 0
            for index in missing.indices where lacking < 16 {
                let start = number == 1 ? 0 : number * 16
                let volume = missing[(start + index) % missing.count]
                if try !fetch(volume), try !fetchRedacted(volume, reader) { lacking += 1 }
            }
            try cut(reader)
            while let next = try reader.sealVolume(pause: { sleepAfterWork() }) {
                try perform(.record(next))
                try cut(reader)
            }
            guard number.isMultiple(of: Self.roundsPerCheck), !sealed.isEmpty else { return }
            let volume = sealed[Int.random(in: sealed.indices)].volume
            // The check renames a damaged file, which the next round then fetches as missing.
            _ = file.archive.isSound(volume)
        }

        private func drop(_ old: ArraySlice<SealedVolume>) throws(DatabaseError) {
            guard let last = old.last else { return }
            try file.archive.drop(through: last.end.sequence)
            let names = try file.archive.names()
            for sealed in old {
                let own = [sealed.volume.name, sealed.redacted.name]
                for name in own + own.map({ $0 + ".damaged" }) where names.contains(name) {
                    file.archive.remove("\(file.archive.directory)/\(name)")
                }
            }
        }

        private func cut(_ reader: DatabaseReader) throws(DatabaseError) {
            while try reader.rows.cut().sequence < reader.rows.volumes.last()?.end.sequence ?? 0 {
                try perform(.cut)
                try dropRecipients(reader)
                try pause()
            }
        }

        private func dropRecipients(_ reader: DatabaseReader) throws(DatabaseError) {
            while case let orders = try reader.droppedOrders(), !orders.isEmpty {
                try perform(.dropRecipients(orders))
                try pause()
            }
        }

        private func forgetRequests(_ reader: DatabaseReader) throws(DatabaseError) {
            let dropped = min(try file.archive.dropped(), try reader.rows.cut().sequence)
            guard dropped > (try IndexedRequests(reader.connection).forgottenRows()) else { return }
            try perform(.forgetRequests(through: dropped))
        }

        /// Fetches the redacted version of an old volume, which is all that other nodes have after their redaction.
        private func fetchRedacted(
            _ volume: Volume,
            _ reader: DatabaseReader
        ) throws(DatabaseError) -> Bool {
            guard try reader.rows.oldRows() != nil,
                let redacted = try reader.rows.volumes.volume(with: volume.rows.upperBound)?
                    .redacted,
                redacted != volume
            else { return false }
            return try fetch(redacted)
        }

        /// Fetches a volume from the first node that has an intact copy, and returns false if none has.
        ///
        /// All chunks come from one node, because nodes may compress the same volume differently.
        private func fetch(_ volume: Volume) throws(DatabaseError) -> Bool {
            var draft: VolumeDraft?
            var node = 0
            while sleepAfterWork() {
                let offset = draft?.byteCount ?? 0
                switch try wait(Self.timeout, { source(volume, node, offset, $0) }) ?? .lacking {
                case .nobody: return false
                case .bytes(let bytes) where !bytes.isEmpty:
                    if draft == nil { draft = try VolumeDraft(on: file.archive) }
                    try draft?.write(bytes)
                    continue
                case .bytes:
                    do {
                        try draft?.publish(as: volume)
                        if draft != nil { return true }
                    } catch {
                        guard error.code == .volumeMissing else { throw error }
                    }
                case .lacking: break
                }
                (draft, node) = (nil, node + 1)
            }
            throw Self.stopped
        }

        private func perform(_ task: TransactionWriter.MaintenanceTask) throws(DatabaseError) {
            let result: Result<Void, DatabaseError>? = try wait(nil) {
                writer.perform(task, done: $0)
            }
            try result?.get()
        }

        /// Calls `request` and waits for another thread to deliver its value, or returns nil after the timeout `limit`.
        private func wait<Value: Sendable>(
            _ limit: Duration?,
            _ request: (@escaping @Sendable (Value) -> Void) -> Void
        ) throws(DatabaseError) -> Value? {
            let answer = Monitor<Value?>(nil)
            request { [isStopping] value in
                answer.update { $0 = value }
                isStopping.update { _ in }
            }
            _ = isStopping.wait(timeout: limit) { $0 || answer.current != nil ? true : nil }
            guard !isStopping.current else { throw Self.stopped }
            return answer.current
        }

        private func pause() throws(DatabaseError) {
            guard sleepAfterWork() else { throw Self.stopped }
        }

        private func sleepAfterWork() -> Bool {
            sleep(min(.now - wokeAt, .milliseconds(250)))
        }

        /// Sleeps for `time`, and returns false if the thread must stop.
        func sleep(_ time: Duration) -> Bool {
            defer { wokeAt = .now }
            return isStopping.wait(timeout: time) { $0 ? true : nil } == nil
        }

        static let stopped = DatabaseError(.cancelled, "the database is closed")
    }
}
