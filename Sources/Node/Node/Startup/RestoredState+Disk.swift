import Ledger
package import Raft
package import RaftLog
import Replica

extension RestoredState {
    /// Builds Raft's initial state from the log and the state machine's stored position.
    /// - Parameters:
    ///   - log: The newly opened log.
    ///   - applied: The position that the state machine has stored durably.
    ///   - membership: The encoded configuration at that position; empty before the first entry.
    ///   - founding: The cluster's initial configuration.
    /// - Throws: `NodeStartError` if the log and the state machine don't match.
    package init(
        log: LogStorage,
        applied: LogIndex,
        membership: [UInt8],
        founding: Configuration
    ) throws(NodeStartError) {
        let recovered = log.recovered
        guard applied <= recovered.lastIndex else {
            throw .restore(
                "the database is at position \(applied), but the log ends at "
                    + "\(recovered.lastIndex); the directory was copied while its node ran, or its "
                    + "log was replaced or lost: \(LogDamage.remedy)"
            )
        }
        guard applied >= recovered.base.index else {
            throw .restore(
                "the database is at position \(applied), but the log begins after "
                    + "\(recovered.base.index); the directory was copied while its node "
                    + "ran, or its database was replaced or lost: \(LogDamage.remedy)"
            )
        }
        var configuration = LoggedConfiguration(index: 0, configuration: founding)
        if !membership.isEmpty {
            guard let stored = Membership.decode(membership) else {
                throw .store("the membership in the database header can't be read")
            }
            guard stored.configuration.level <= FeatureVersion.newest.rawValue else {
                throw .store("it was written by a later version of estoque; start that version")
            }
            configuration = stored
        }
        self.init(
            hardState: recovered.hardState,
            snapshot: recovered.base,
            configuration: configuration,
            laterConfigurations: try Self.configurations(of: log, after: configuration.index),
            termRuns: recovered.termRuns,
            lastIndex: recovered.lastIndex,
            tail: [],
            appliedIndex: applied
        )
    }

    private static func configurations(
        of log: LogStorage,
        after index: LogIndex
    ) throws(NodeStartError) -> [LoggedConfiguration] {
        var configurations: [LoggedConfiguration] = []
        for place in log.recovered.configurationIndexes where place > index {
            do {
                let entries = try log.reader.entries(
                    from: place,
                    through: place,
                    payloadBytesMax: 1 << 20
                )
                guard let payload = entries.first?.payload else { continue }
                configurations.append(
                    LoggedConfiguration(
                        index: place,
                        configuration: try Configuration(payload: payload)
                    )
                )
            } catch {
                throw .log("the configuration at \(place) can't be read: \(error)")
            }
        }
        return configurations
    }
}
