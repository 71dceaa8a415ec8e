package import NIOCore
import NIOPosix

/// Shares the time of one event loop among all of its long-running work.
///
/// Work is queued in small steps, in a ``SchedulingGroup`` for each kind. The groups take turns, and each may use
/// ``budget`` before the loop polls its sockets again. So no kind of work can starve another, or delay heartbeats.
/// A step is never interrupted. Confined to its event loop.
package final class RunQueue {
    /// The time that each group gets between two polls of the sockets.
    package static let budget: TimeAmount = .milliseconds(2)

    // Proof for nonisolated(unsafe): this constant holds only a key of thread-local storage. Each thread reads and
    // writes its own value, and `of(_:)` checks that the thread is the event loop's, so no queue crosses threads.
    private nonisolated(unsafe) static let current = ThreadSpecificVariable<RunQueue>()

    private let poll: SocketPoll
    /// The groups that have both pending steps and remaining budget.
    private var ready = CircularBuffer<SchedulingGroup>()
    private var isRunning = false

    private init(on eventLoop: any EventLoop) { poll = SocketPoll(on: eventLoop) }

    /// Returns the queue of an event loop, and must be called on that loop.
    package static func of(_ eventLoop: any EventLoop) -> RunQueue {
        eventLoop.preconditionInEventLoop()
        if let queue = current.currentValue { return queue }
        let queue = RunQueue(on: eventLoop)
        current.currentValue = queue
        return queue
    }

    /// Opens the queue's file descriptors in advance, because a busy server may run out of descriptors later.
    package func prepare() -> EventLoopFuture<Void> { poll.open() }

    /// Runs work once, after the next poll of the sockets.
    package func afterNextPoll(_ work: @escaping () -> Void) { poll.whenPolled(work) }

    /// Runs the ready groups in turn; steps never nest, so a step added by another step runs after that one returns.
    fileprivate func wake(_ group: SchedulingGroup) {
        guard group.isRunnable, !group.isListed else { return }
        group.isListed = true
        ready.append(group)
        guard !isRunning else { return }
        isRunning = true
        while let group = ready.popFirst() {
            group.runStep()
            if group.isRunnable { ready.append(group) } else { group.isListed = false }
        }
        isRunning = false
    }
}

/// One kind of work in a ``RunQueue``, whose jobs run in the order in which they were added.
package final class SchedulingGroup {
    private let queue: RunQueue
    private var budget: TimeAmount
    private var steps = CircularBuffer<() -> Bool>()
    private var spent = TimeAmount.zero
    fileprivate var isListed = false

    package init(on eventLoop: any EventLoop, budget: TimeAmount = RunQueue.budget) {
        queue = RunQueue.of(eventLoop)
        self.budget = budget
    }

    /// The number of jobs that have not finished.
    package var count: Int { steps.count }

    /// Adds a job, whose `step` is called until it returns true; it starts at once if the group has budget left.
    package func add(step: @escaping () -> Bool) {
        steps.append(step)
        queue.wake(self)
    }

    /// Adds a job of one step.
    package func run(_ work: @escaping () -> Void) {
        add {
            work()
            return true
        }
    }

    /// Runs work that checks the clock by itself, and passes it the time at which it should stop.
    ///
    /// Returns false, and runs nothing, if the group has no budget left.
    package func runNow(_ work: (_ deadline: NIODeadline) -> Void) -> Bool {
        guard spent <= budget else { return false }
        let begun = NIODeadline.now()
        work(begun + budget)
        spent += .now() - begun
        if spent > budget {
            queue.afterNextPoll { [self] in
                spent = .zero
                queue.wake(self)
            }
        }
        return true
    }

    /// Calls back as soon as ``runNow(_:)`` would run work, without using any of the budget.
    package func whenBudgetIsLeft(_ callback: @escaping () -> Void) {
        if spent <= budget { callback() } else { queue.afterNextPoll(callback) }
    }

    /// Effectively removes the time budget, so that a stopping owner's jobs all run at once.
    package func liftBudget() {
        budget = .hours(1)
        queue.wake(self)
    }

    fileprivate var isRunnable: Bool { !steps.isEmpty && spent <= budget }

    fileprivate func runStep() {
        guard let step = steps.first else { return }
        _ = runNow { _ in if step() { steps.removeFirst() } }
    }
}
