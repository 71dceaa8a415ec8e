import Ledger
import LedgerDatabase
import NIOCore
import NodeInterface
import Raft

/// Reads of the applied state on the loop, and the readers' view of it.
extension ReplicaLoop {
    typealias ReadResult<Value: Sendable> = Result<Stamped<Value>, ReadFailure>

    func find<Row>(_ lookup: Lookup<Row>) -> ReadResult<Row?> {
        stamped { () throws(SQLiteLedgerState.Failure) in
            let row = try lookup.find(in: &core.state)
            if row != nil, case .location(let id) = lookup.name { shared.note(known: id) }
            return row
        }
    }

    func stamped<Value: Sendable>(
        _ read: () throws(SQLiteLedgerState.Failure) -> Value
    ) -> ReadResult<Value> {
        guard !isStateAway else { return .failure(.notReady) }
        do {
            let value = try read()
            let status = shared.status()
            var stamp = ReadStamp(
                position: Position(core.appliedIndex.rawValue),
                staleness: status.staleness,
                node: status.id,
                role: status.role
            )
            stamp.watermark = shared.watermark
            return .success(Stamped(value: value, stamp: stamp))
        } catch {
            stateFailed(error)
            return .failure(.notReady)
        }
    }
}
