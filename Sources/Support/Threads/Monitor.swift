import Glibc

/// A value behind a mutex and a condition variable, so that threads can wait for it to change.
///
/// `Mutex` from Synchronization has no condition variable. Only threads that may block should wait on a monitor.
package final class Monitor<Value: Sendable>: @unchecked Sendable {
    // Proof for @unchecked Sendable: `value` is accessed only while `mutex` is locked, the two pointers never change,
    // and pthread objects are designed to be shared.
    private let mutex: UnsafeMutablePointer<pthread_mutex_t>
    private let condition: UnsafeMutablePointer<pthread_cond_t>
    private var value: Value

    package init(_ value: Value) {
        self.value = value
        mutex = .allocate(capacity: 1)
        condition = .allocate(capacity: 1)
        var attributes = pthread_condattr_t()
        var code = pthread_mutex_init(mutex, nil)
        code |= pthread_condattr_init(&attributes)
        // Timeouts must not follow the wall clock.
        code |= pthread_condattr_setclock(&attributes, CLOCK_MONOTONIC)
        code |= pthread_cond_init(condition, &attributes)
        code |= pthread_condattr_destroy(&attributes)
        precondition(code == 0, "creating a mutex and a condition variable must not fail on Linux")
    }

    deinit {
        pthread_cond_destroy(condition)
        pthread_mutex_destroy(mutex)
        condition.deallocate()
        mutex.deallocate()
    }

    /// Changes the value, and wakes all waiting threads.
    package func update<R>(_ body: (inout Value) -> R) -> R {
        pthread_mutex_lock(mutex)
        defer {
            // Unlock first, or a woken thread would find the mutex locked and have to be woken again.
            pthread_mutex_unlock(mutex)
            pthread_cond_broadcast(condition)
            // A thread that has seen the change may release its reference to the monitor before this call returns.
            extendLifetime(self)
        }
        return body(&value)
    }

    package var current: Value {
        pthread_mutex_lock(mutex)
        defer { pthread_mutex_unlock(mutex) }
        return value
    }

    /// Waits until `body` returns a value other than nil, and returns that value.
    package func wait<R>(_ body: (inout Value) -> R?) -> R {
        pthread_mutex_lock(mutex)
        defer { pthread_mutex_unlock(mutex) }
        while true {
            if let result = body(&value) { return result }
            pthread_cond_wait(condition, mutex)
        }
    }

    /// Waits until `body` returns a value other than nil, or returns nil after `timeout`; a nil timeout waits for ever.
    package func wait<R>(timeout: Duration?, _ body: (inout Value) -> R?) -> R? {
        guard let timeout else { return wait(body) }
        var deadline = timespec()
        clock_gettime(CLOCK_MONOTONIC, &deadline)
        // A negative timeout could give negative nanoseconds, which the system rejects without releasing the lock.
        let (seconds, attoseconds) = max(timeout, .zero).components
        let nanoseconds = deadline.tv_nsec + Int(attoseconds / 1_000_000_000)
        deadline.tv_sec += Int(seconds) + nanoseconds / 1_000_000_000
        deadline.tv_nsec = nanoseconds % 1_000_000_000
        pthread_mutex_lock(mutex)
        defer { pthread_mutex_unlock(mutex) }
        while true {
            if let result = body(&value) { return result }
            guard pthread_cond_timedwait(condition, mutex, &deadline) != ETIMEDOUT
            else { return body(&value) }
        }
    }
}
