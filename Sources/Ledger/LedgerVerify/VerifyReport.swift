package import Ledger

/// How far a verification has come.
package struct VerifyProgress: Equatable, Sendable {
    /// What is being looked at, for people.
    package var phase: String
    package var done: UInt64
    /// 0: not known.
    package var total: UInt64
}

/// What a verification has found.
package struct VerifyReport: Equatable, Sendable {
    /// Where in the log the database was.
    package var position = Position(0)
    /// Of everything there, to compare with other nodes at the same position.
    package var digest = LedgerDigest()
    /// The first ones that were found, at most ``violationsMax``.
    package var violations: [LedgerViolation] = []
    /// All of them.
    package var violationCount = 0
    package var items: UInt64 = 0
    package var locations: UInt64 = 0
    package var levels: UInt64 = 0
    package var offers: UInt64 = 0
    package var reservations: UInt64 = 0
    package var transfers: UInt64 = 0
    package var journalRows: UInt64 = 0
    /// What was not looked at, for people.
    ///
    /// SQLite looks into its own index only on a connection that may write.
    package var unchecked = ["the full-text index of titles, which nothing but the search reads"]

    /// More are counted, not kept.
    package static let violationsMax = 1_000

    package init() {}

    mutating func add(_ invariant: Int, _ detail: String) {
        violationCount += 1
        guard violations.count < Self.violationsMax else { return }
        violations.append(LedgerViolation(invariant: invariant, detail: detail))
    }
}
