import HTTPCommon
import LedgerAPI
import NIOCore

/// Each connection has one timer, which is rescheduled only if it would fire too late.
extension ConnectionHandler {
    /// Sets the time by which the current phase must end.
    ///
    /// Moving the deadline later is free, because the timer checks the deadline again when it fires.
    func setDeadline(_ newDeadline: NIODeadline) {
        deadline = newDeadline
        if newDeadline < timerAt { schedule(at: newDeadline) }
    }

    private func schedule(at time: NIODeadline) {
        timer?.cancel()
        timerAt = time
        let handler = NIOLoopBound(self, eventLoop: eventLoop)
        timer = eventLoop.scheduleTask(deadline: time) { handler.value.timerFired() }
    }

    private func timerFired() {
        timer = nil
        timerAt = .distantFuture
        guard NIODeadline.now() < deadline else { return expire() }
        // Without a deadline no timer is needed; the next phase sets one.
        if deadline != .distantFuture { schedule(at: deadline) }
    }

    /// Handles a timeout of the current phase, whether the client or the node was too slow.
    private func expire() {
        switch phase {
        case .idle where admission == .spare: refuse(HTTPProblem(.tooManyConnections))
        case .idle, .lingering, .watching: context?.close(promise: nil)
        case .collecting, .delegated: refuse(HTTPProblem(.requestTimeout))
        case .compressing(let current, let reply):
            var reply = reply
            reply.isCompressed = false
            finish(reply, current)
            drain()
        case .waiting(let current, let request):
            answer(service.reply(to: .timeout(of: request.consistency)), current)
            drain()
        }
        flushIfNeeded()
    }
}
