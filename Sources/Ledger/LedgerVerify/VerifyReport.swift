package import Ledger

/// The progress of a running verification.
package struct VerifyProgress: Equatable, Sendable {
    /// The name of the data that is being checked, for display.
    package var phase: String
    package var done: UInt64
    /// The number of rows in the current phase, or 0 if it is unknown.
    package var total: UInt64
}

/// The result of verifying a database.
package struct VerifyReport: Equatable, Sendable {
    /// The log position at which the database was verified.
    package var position = Position(0)
    /// The ledger's digest, for comparison with other nodes at the same position.
    package var digest = LedgerDigest()
    /// The first violations that were found, up to ``violationsMax``.
    package var violations: [LedgerViolation] = []
    /// The total number of violations, including those that `violations` omits.
    package var violationCount = 0
    package var items: UInt64 = 0
    package var locations: UInt64 = 0
    package var levels: UInt64 = 0
    package var offers: UInt64 = 0
    package var reservations: UInt64 = 0
    package var transfers: UInt64 = 0
    package var journalRows: UInt64 = 0
    /// Descriptions of the data that was not verified.
    ///
    /// It always includes the full-text index, which SQLite can check only on a writable connection.
    package var unchecked = ["the full-text index of titles, which only search uses"]

    /// The maximum number of violations that a report lists; further ones are only counted.
    package static let violationsMax = 1_000

    package init() {}

    mutating func add(_ invariant: Int, _ detail: String) {
        violationCount += 1
        guard violations.count < Self.violationsMax else { return }
        violations.append(LedgerViolation(invariant: invariant, detail: detail))
    }
}
