import DequeModule
import Ledger
import Raft
import Replica

/// The ledger as a replicated state machine: it decodes entries and applies the rules to a ``ReplicaState``.
public struct LedgerMachine<State: ReplicaState>: StateMachine {
    /// The maximum number of entries to prefetch at once.
    ///
    /// It is enough for cache misses to overlap, and small enough that decoding them again after an interruption is
    /// cheap.
    private static var prefetchCountMax: Int { 8 }
    /// The size of the largest entry that is prefetched, which is a command with about ten lines.
    private static var prefetchBytesMax: Int { 512 }

    public var state: State
    /// The keys of the rows that have changed since the driver last cleared this value.
    public var changes = LedgerChanges()
    /// The upcoming entries that are already decoded; the queue is empty between turns.
    private var prefetched = Deque<LedgerEntry>()

    public init(_ state: State) { self.state = state }

    public static var peerVersions: [UInt16] { FeatureVersion.peerVersions }

    // MARK: - Applying

    public mutating func beginApplying() throws(ReplicaHalt) {
        do {
            try state.beginReads()
        } catch {
            throw State.halt(for: error)
        }
    }

    public mutating func endApplying() {
        prefetched.removeAll(keepingCapacity: true)
        state.endReads()
    }

    public mutating func apply(
        _ entries: [Entry],
        at offset: Int
    ) throws(ReplicaHalt) -> ApplyResult<Answer> {
        let entry = entries[offset]
        let position = Position(entry.index.rawValue)
        guard entry.kind == .command else {
            state.header.position = position
            return ApplyResult()
        }
        if prefetched.isEmpty { prefetch(entries, from: offset) }
        let command: LedgerEntry
        do {
            command = try prefetched.popFirst() ?? LedgerEntry.decode(entry.payload.span.bytes)
        } catch {
            throw .unreadableEntry(entry.index, "\(error)")
        }
        do {
            let outcome = try LedgerRules.apply(
                command,
                at: position,
                to: &state,
                changes: &changes
            )
            return ApplyResult(output: outcome.answer, isBoundary: outcome.boundary != nil)
        } catch {
            throw State.halt(for: error)
        }
    }

    /// Decodes a few short commands, so that the state can fetch the rows of all of them at once.
    private mutating func prefetch(_ entries: [Entry], from first: Int) {
        guard first + 1 < entries.count else { return }
        for offset in first..<min(first + Self.prefetchCountMax, entries.count) {
            let entry = entries[offset]
            // Prefetching stops at an entry that can't be decoded; `apply` halts the node when it reaches that entry.
            guard entry.kind == .command, entry.payload.count <= Self.prefetchBytesMax,
                let decoded = try? LedgerEntry.decode(entry.payload.span.bytes)
            else { break }
            if case .request(let request, digest: _) = decoded.content {
                state.beginPrefetch(for: request)
            }
            prefetched.append(decoded)
        }
        state.finishPrefetches()
    }

    public mutating func seal(term: UInt64, membership: [UInt8]) -> State.Transaction {
        state.seal(term: term, membership: membership)
    }

    // MARK: - Time

    public var time: UInt64 { state.header.logTime.microseconds }

    public func stamp(_ command: inout [UInt8], time: UInt64, featureVersion: UInt8) {
        LedgerEntry.restamp(
            &command,
            with: LogTime(microseconds: time),
            featureVersion: FeatureVersion(active: featureVersion)
        )
    }

    /// Returns a tick entry if holds are due while the node is idle, or if requests have left overdue holds behind.
    public func timerCommand(time: UInt64, featureVersion: UInt8, isIdle: Bool) -> [UInt8]? {
        guard let due = state.earliestExpiry else { return nil }
        let version = FeatureVersion(active: featureVersion)
        let pacesExpiry = version >= .pacedExpiry
        guard (isIdle && due.microseconds <= time) || (pacesExpiry && due <= state.header.logTime)
        else { return nil }
        var tick: [UInt8] = []
        LedgerEntry(stamp: LogTime(microseconds: time), content: .tick, featureVersion: version)
            .encode(into: &tick)
        return tick
    }

    // MARK: - Answers

    public static func encode(_ answer: Answer) -> [UInt8] {
        var bytes: [UInt8] = []
        answer.encode(into: &bytes)
        return bytes
    }

    public static func decode(_ bytes: [UInt8]) -> Answer? { try? Answer.decode(bytes.span.bytes) }

    public static func logIndex(of answer: Answer) -> LogIndex? {
        LogIndex(answer.position.rawValue)
    }

    /// Returns the request id under which the answer is stored, or nil for a provisional answer, which isn't stored.
    public static func lookupKey(for answer: Answer, of command: [UInt8]) -> String? {
        guard answer.levelsToRecall.isEmpty,
            case .request(let request, _) = try? LedgerEntry.decode(command.span.bytes).content
        else { return nil }
        return request.id.text
    }

    public mutating func lookUp(_ key: String, at index: LogIndex) throws(ReplicaHalt) -> Answer? {
        guard let id = RequestID(stored: key) else { return nil }
        do {
            guard var answer = try state.rememberedAnswer(id)?.answer,
                answer.position.rawValue <= index.rawValue
            else { return nil }
            answer.replayed = answer.position.rawValue < index.rawValue
            return answer
        } catch {
            throw State.halt(for: error)
        }
    }
}

extension FeatureVersion {
    fileprivate static let peerVersions: [UInt16] = allCases.map { $0.peerVersion }

    /// The oldest supported peer protocol version whose nodes can apply entries of this feature version.
    public var peerVersion: UInt16 { self <= .thirdRelease ? 15 : 16 }
}
