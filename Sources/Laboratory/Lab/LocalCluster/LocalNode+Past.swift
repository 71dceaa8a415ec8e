import Foundation
import Ledger
import LedgerClient
import Node
import ProcessSupport
import Raft
import RaftLog
import RaftTransport

/// A command, and the past time at which the ledger is to have received it.
struct PastCommand: Sendable {
    var time: LogTime
    var command: Command
}

extension [LocalNode] {
    /// Writes the same log into each node's new data directory, as if the cluster had run in the past.
    ///
    /// A running cluster stamps every entry with its own clock, so no client could create such a history.
    func writeLogs(of past: [PastCommand], actor: Ledger.Actor) throws {
        let members = map { node in
            (
                id: NodeID(stringLiteral: node.id),
                address: PeerAddress(host: node.peer.host, port: node.peer.port)
            )
        }
        guard
            let configuration = Configuration(
                voters: members.map { $0.id },
                addresses: members.compactMap { MemberAddress(id: $0.id, text: "\($0.address)") },
                level: FeatureVersion.newest.rawValue,
                ledger: LedgerID(high: .random(in: 1 ... .max), low: .random(in: 1 ... .max))
            )
        else { throw CommandFailure("the local nodes don't form a valid configuration") }
        var bytes: [UInt8] = []
        configuration.encode(into: &bytes)
        var entries = [Entry(term: 1, index: 1, kind: .configuration, payload: bytes)]
        for event in past {
            let id = RequestID(unchecked: "past-\(entries.count)")
            bytes = []
            var request = Request(id: id, actor: actor, command: event.command)
            request.handlesMeasured = true
            LedgerEntry.encode(request, into: &bytes)
            LedgerEntry.restamp(&bytes, with: event.time, featureVersion: .newest)
            let index = LogIndex(UInt64(entries.count + 1))
            entries.append(Entry(term: 1, index: index, kind: .command, payload: bytes))
        }
        let cluster = ClusterID(founding: LocalNode.clusterName, members: members)
        for (node, member) in zip(self, members) {
            try FileManager.default.createDirectory(
                atPath: node.data,
                withIntermediateDirectories: true
            )
            let log = try LogStorage.open(
                fileSystem: PosixFileSystem(),
                directory: DataDirectory(path: node.data).log,
                cluster: cluster.log,
                node: member.id,
                newIncarnation: .random(in: .min ... .max),
                limits: LogLimits()
            )
            try log.append([
                PersistBatch(ticket: 1, hardState: HardState(term: 1), entries: entries)
            ])
            try log.sync()
            try log.close()
        }
    }
}
