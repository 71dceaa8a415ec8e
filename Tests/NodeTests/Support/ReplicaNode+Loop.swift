@testable import Node

extension ReplicaNode {
    /// Runs a closure on the node's loop, and returns its result.
    func ask<Value: Sendable>(
        _ question: @escaping @Sendable (NodeLoop) -> Value
    ) async -> Value {
        await withCheckedContinuation { continuation in
            onLoop { continuation.resume(returning: question($0)) }
        }
    }
}
