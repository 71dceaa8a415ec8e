package import Ledger
package import LedgerDatabase
import Raft
import Replica
import SQLiteSupport

extension DatabaseFile {
    /// Applies erasures from a later part of the log to a database that no node has open, as if they came next.
    ///
    /// The ledger's time doesn't advance. The database gets the feature version that erasures need, as the old cluster
    /// did before it accepted them.
    package func repeatErasures(_ erasures: [Request]) throws {
        guard !erasures.isEmpty else { return }
        var before = DatabaseHeader()
        try adopt { (header) throws(DatabaseError) in
            header.membership = try Self.raised(header.membership, to: .thirdRelease)
            before = header
        }
        let entries = erasures.enumerated().map { offset, request in
            var entry = LedgerEntry.request(request, stamp: before.ledger.logTime)
            entry.featureVersion = .thirdRelease
            var payload: [UInt8] = []
            entry.encode(into: &payload)
            return Entry(
                term: Term(before.term),
                index: LogIndex(before.ledger.position.rawValue).advanced(by: offset + 1),
                kind: .command,
                payload: payload
            )
        }
        try apply { first in Array(entries.drop { $0.index < first }) }
    }

    private static func raised(
        _ membership: [UInt8],
        to version: FeatureVersion
    ) throws(DatabaseError) -> [UInt8] {
        guard let logged = Membership.decode(membership), case let old = logged.configuration,
            let raised = Configuration(
                voters: old.voters,
                outgoing: old.outgoing,
                learners: old.learners,
                learnersNext: old.learnersNext,
                joining: old.joining,
                retired: old.retired,
                addresses: old.addresses,
                level: max(old.level, version.rawValue),
                ledger: old.ledger
            )
        else {
            throw DatabaseError(.corrupt, "the membership in the database header can't be read")
        }
        return Membership.encode(LoggedConfiguration(index: logged.index, configuration: raised))
    }
}
