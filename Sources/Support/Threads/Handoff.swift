import Synchronization

/// Transfers a value that is not `Sendable` from one thread to another, which can take it once.
package final class Handoff<Value>: Sendable {
    private let value: Mutex<Value?>

    /// Nobody else may have the value any more.
    package init(_ value: sending Value) {
        self.value = Mutex(value)
    }

    /// The value; nil once it was taken.
    package func take() -> sending Value? {
        value.withLock { value in
            let taken = value
            value = nil
            return taken
        }
    }
}
