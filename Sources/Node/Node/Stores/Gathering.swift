import NIOCore

/// Questions that share one exchange with other nodes: a chain's agents ask the same some hundred times a second.
///
/// One that comes alone goes at once. Those that come within the pause after it wait for its end, and go together; so the
/// exchange begins after each of them was asked. Confined to one loop.
final class Gathering<Answer> {
    private let eventLoop: any EventLoop
    private let pause: TimeAmount
    private var waiting: [(Answer) -> Void] = []
    private var deadline = NIODeadline.distantPast
    private var isPausing = false

    typealias Exchange = (NIODeadline, @escaping (Answer) -> Void) -> Void

    init(on eventLoop: any EventLoop, pause: TimeAmount = .milliseconds(100)) {
        self.eventLoop = eventLoop
        self.pause = pause
    }

    /// `exchange` is the same for all; it gets the latest of their deadlines.
    func ask(
        until deadline: NIODeadline,
        by exchange: @escaping Exchange,
        _ done: @escaping (Answer) -> Void
    ) {
        waiting.append(done)
        self.deadline = max(self.deadline, deadline)
        if !isPausing { begin(exchange) }
    }

    private func begin(_ exchange: @escaping Exchange) {
        isPausing = !waiting.isEmpty
        guard isPausing else { return }
        let (asking, deadline) = (waiting, deadline)
        (waiting, self.deadline) = ([], .distantPast)
        eventLoop.assumeIsolated().scheduleTask(in: pause) { self.begin(exchange) }
        exchange(deadline) { answer in
            for done in asking { done(answer) }
        }
    }
}
