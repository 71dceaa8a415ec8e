import Synchronization

/// Transfers a value that is not `Sendable` from one thread to another, which can take it once.
package final class Handoff<Value>: Sendable {
    private let value: Mutex<Value?>

    /// Takes ownership of the value, to which the caller must keep no reference.
    package init(_ value: sending Value) {
        self.value = Mutex(value)
    }

    /// Returns the value on the first call, and nil afterwards.
    package func take() -> sending Value? {
        value.withLock { value in
            let taken = value
            value = nil
            return taken
        }
    }
}
