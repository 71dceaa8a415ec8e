import Ledger
package import SQLiteSupport
import Threads

/// The thread that moves old journal rows into volumes, drops expired volumes and fetches missing ones.
///
/// It sleeps for as long as it has worked. A step that fails is retried in the next round, and nothing else waits for it.
package final class VolumeManager: Sendable {
    /// Another node's reply to a request for a chunk of a volume.
    package enum Chunk: Sendable {
        /// Empty at the file's end.
        case bytes([UInt8])
        /// It lacks the volume, or doesn't answer.
        case lacking
        /// There is no node with that number.
        case nobody
    }

    /// Asks the other node with a number, counted from 0; `answer` is called at most once.
    package typealias Source =
        @Sendable (
            _ volume: Volume, _ node: Int, _ offset: Int,
            _ answer: @escaping @Sendable (Chunk) -> Void
        ) -> Void

    /// What a round has come to: how it stands, if the archive has told, and what has failed.
    package typealias Report = @Sendable (RetentionReport?, DatabaseError?) -> Void

    private let isStopping = Monitor(false)
    private let thread: PlatformThread

    package init(
        _ file: DatabaseFile,
        writer: DatabaseWriter,
        source: @escaping Source,
        report: @escaping Report
    ) {
        let isStopping = isStopping
        thread = PlatformThread(name: "store-volumes", priority: .background) {
            var round = Round(file: file, writer: writer, source: source, isStopping: isStopping)
            repeat {
                round.run(report)
            } while round.sleep(.milliseconds(file.limits.volumeRoundMilliseconds))
        }
    }

    /// Returns when it has the database open no more.
    package func stop() {
        isStopping.update { $0 = true }
        thread.join()
    }

    private struct Round {
        let file: DatabaseFile
        let writer: DatabaseWriter
        let source: Source
        let isStopping: Monitor<Bool>
        var wokeAt = ContinuousClock.now
        var number = 0

        /// One volume is read whole in so many rounds, so that damage is found while other nodes have it.
        static let roundsPerCheck = 6
        static let timeout = Duration.seconds(5)

        mutating func run(_ report: Report) {
            number += 1
            // Damage to the database is the scrubber's to tell.
            guard let reader = try? file.openReader() else { return }
            var failure: DatabaseError?
            do throws(DatabaseError) {
                if !file.archive.isReadOnly, file.archive.isLedgerKnown {
                    try maintain(reader, report)
                }
            } catch {
                if error.code == .cancelled { return }
                failure = error
            }
            report(try? reader.retentionReport().report, failure)
        }

        private mutating func maintain(
            _ reader: DatabaseReader,
            _ report: Report
        ) throws(DatabaseError) {
            let horizon = try reader.rows.retention().horizon
            guard horizon.microseconds > 0 else { return }
            let sealed = try reader.rows.volumes?.all() ?? []
            try drop(sealed.prefix { !file.archive.wants($0.end.logTime, horizon: horizon) })
            let status = try reader.retentionReport().report
            let missing = status.missing
            if !missing.isEmpty { report(status, nil) }
            // Where nobody has one, hardly anybody has the next; each round begins with another.
            var lacking = 0
            for index in missing.indices where lacking < 16 {
                let start = number == 1 ? 0 : number * 16
                if !(try fetch(missing[(start + index) % missing.count])) { lacking += 1 }
            }
            try cut(reader)
            while let next = try reader.sealVolume(pause: { sleepAfterWork() }) {
                try perform(.record(next))
                try cut(reader)
            }
            guard number.isMultiple(of: Self.roundsPerCheck), !sealed.isEmpty else { return }
            let volume = sealed[Int.random(in: sealed.indices)].volume
            // One that is damaged is put aside, and missed in the next round.
            _ = file.archive.isSound(volume)
        }

        private func drop(_ old: ArraySlice<SealedVolume>) throws(DatabaseError) {
            guard let last = old.last else { return }
            try file.archive.drop(through: last.end.sequence)
            let names = try file.archive.names()
            for sealed in old {
                for name in [sealed.volume.name, sealed.volume.name + ".damaged"]
                where names.contains(name) {
                    file.archive.remove("\(file.archive.directory)/\(name)")
                }
            }
        }

        private mutating func cut(_ reader: DatabaseReader) throws(DatabaseError) {
            while try reader.rows.cut().sequence < reader.rows.volumes?.last()?.end.sequence ?? 0 {
                try perform(.cut)
                guard sleepAfterWork() else { throw Self.stopped }
            }
        }

        /// All of it from one node, since their files may be packed differently; false if none has it.
        private mutating func fetch(_ volume: Volume) throws(DatabaseError) -> Bool {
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

        /// For an answer from another thread; nil when the time is over.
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

        private mutating func sleepAfterWork() -> Bool {
            sleep(min(.now - wokeAt, .milliseconds(250)))
        }

        /// False when it is to end.
        mutating func sleep(_ time: Duration) -> Bool {
            defer { wokeAt = .now }
            return isStopping.wait(timeout: time) { $0 ? true : nil } == nil
        }

        static let stopped = DatabaseError(.cancelled, "the store is closed")
    }
}
