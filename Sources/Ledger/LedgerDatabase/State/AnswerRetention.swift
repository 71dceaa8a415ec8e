package import Ledger
import SQLiteSupport

/// Tracks which answers are still remembered, namely those in journal rows after `forgottenRows`.
///
/// The rules ignore expired answers, so the time at which they are dropped has no visible effect. The identity index
/// drops their entries whenever it rewrites a leaf.
struct AnswerRetention {
    /// The last journal row whose answer has expired and may be dropped.
    var forgottenRows: UInt64
    var horizon = LogTime(microseconds: 0)
    /// The maximum number of journal rows that sealing a write batch reads to advance `forgottenRows`.
    static let strides = 8
}

/// The number and index size of the answers that a database remembers, for metrics.
package struct RememberedAnswers: Equatable, Sendable {
    /// The number of journal rows whose answers have not been dropped.
    package var count: UInt64
    /// The approximate size of those answers' entries in the identity index.
    package var indexBytes: UInt64
}

extension SQLiteLedgerState {
    package var rememberedAnswers: RememberedAnswers {
        let count = header.journalSequence - answers.forgottenRows
        return RememberedAnswers(count: count, indexBytes: count * UInt64(IdentityLeaf.entryBytes))
    }

    package mutating func forgetAnswers(through horizon: LogTime) {
        answers.horizon = horizon
    }

    /// Advances `forgottenRows` past expired answers in large steps, at a cost of a few reads per write batch.
    mutating func advanceForgottenRows() throws(DatabaseError) {
        cutRows = try reader.cut().sequence
        answers.forgottenRows = max(answers.forgottenRows, cutRows)
        for _ in 0..<AnswerRetention.strides {
            let next = answers.forgottenRows + UInt64(max(limits.forgottenStrideRows, 1))
            guard next <= header.journalSequence, arena(of: next) == nil,
                let point = try reader.journalPoint(next), point.logTime <= answers.horizon
            else { return }
            answers.forgottenRows = next
        }
    }
}
