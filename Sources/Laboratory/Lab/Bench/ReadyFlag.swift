import Synchronization

/// Records that a connection has been ready, so that its end is reported exactly once.
final class ReadyFlag: Sendable {
    private let isUp = Atomic(false)

    func raise() { isUp.store(true, ordering: .relaxed) }

    /// Clears the flag, and returns whether it was set.
    func lower() -> Bool { isUp.exchange(false, ordering: .relaxed) }
}
