import LedgerDatabase
import NIOCore
import Node
import NodeInterface

extension LedgerBackedNode {
    /// This node has no volumes.
    func readVolume(
        _ volume: Volume,
        at offset: Int,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<[UInt8]?, QueryFailure>) -> Void
    ) {
        completion(.success(nil))
    }
}
