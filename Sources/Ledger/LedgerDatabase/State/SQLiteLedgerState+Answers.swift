package import Ledger
package import SQLiteSupport

/// The number and index size of the answers that a database remembers, for metrics.
package struct RememberedAnswers: Equatable, Sendable {
    /// The number of journal rows whose answers can be found, in the database or in volumes.
    package var count: UInt64
    /// The approximate size of those answers' entries in the identity index.
    package var indexBytes: UInt64
}

/// The answer to a request that the rules may no longer remember when a repetition is applied.
package enum OldAnswer: Equatable, Sendable {
    case found(RememberedAnswer)
    /// These rows have left the database, and one of them probably has the answer; the newest is first.
    case inVolumes([UInt64])
}

/// Finds the answers to requests through the identity index; the Bloom filter rules out a new id without a read.
extension SQLiteLedgerState {
    package var rememberedAnswers: RememberedAnswers {
        let count = header.journalSequence - forgottenRows
        return RememberedAnswers(count: count, indexBytes: count * UInt64(IdentityLeaf.entryBytes))
    }

    package mutating func rememberedAnswer(
        _ id: RequestID
    ) throws(DatabaseError) -> RememberedAnswer? {
        let hash = hasher.hash(id)
        guard filter.mayContain(hash) else { return nil }
        for sequence in waitingSequences(hash) {
            if let answer = try journalRow(sequence)?.answer(to: id) { return answer }
        }
        for sequence in try storedSequences(hash) {
            if let answer = try journalRow(sequence)?.answer(to: id) { return answer }
        }
        return nil
    }

    /// Returns the answer to a request if it was given before `time`, or the archived rows that may have it.
    package mutating func oldAnswer(
        to id: RequestID,
        before time: LogTime
    ) throws(DatabaseError) -> OldAnswer? {
        let hash = hasher.hash(id)
        guard filter.mayContain(hash) else { return nil }
        var archived: [UInt64] = []
        for sequence in try waitingSequences(hash) + storedSequences(hash) {
            guard let row = try journalRow(sequence) else {
                if sequence > forgottenRows { archived.append(sequence) }
                continue
            }
            guard let answer = row.answer(to: id) else { continue }
            return row.logTime < time ? .found(answer) : nil
        }
        return archived.isEmpty ? nil : .inVolumes(archived)
    }

    /// Reads how far the volume manager has archived and dropped rows.
    mutating func readArchivedRows() throws(DatabaseError) {
        cutRows = try reader.cut().sequence
        forgottenRows = try indexedRequests.forgottenRows()
    }
}
