import Ledger
import NIOCore
import Node
import NodeInterface

extension ReplicaNode {
    func tryToRead(
        _ skus: [SKU]
    ) async -> Result<Stamped<[ItemView?]>, NodeInterface.ReadFailure> {
        await withCheckedContinuation { continuation in
            items(skus, consistency: .stale, deadline: .now() + .seconds(30)) {
                continuation.resume(returning: $0)
            }
        }
    }

    func read(_ skus: [SKU]) async throws -> Stamped<[ItemView?]> {
        try await tryToRead(skus).get()
    }

    func read(_ names: [String]) async throws -> Stamped<[ItemView?]> {
        try await read(names.map { SKU(unchecked: $0) })
    }
}
