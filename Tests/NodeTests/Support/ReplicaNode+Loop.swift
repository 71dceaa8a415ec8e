@testable import Node

extension ReplicaNode {
    /// Runs something on its loop, and waits for that.
    func ask<Value: Sendable>(
        _ question: @escaping @Sendable (NodeLoop) -> Value
    ) async -> Value {
        await withCheckedContinuation { continuation in
            onLoop { continuation.resume(returning: question($0)) }
        }
    }
}
