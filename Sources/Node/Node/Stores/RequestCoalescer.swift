import NIOCore

/// Lets concurrent requests share one round trip to other nodes.
///
/// Store agents send the same request hundreds of times a second. A lone request goes out at once. Requests that
/// arrive during the following pause go out together when it ends, so each round trip starts after every request
/// that it answers. The coalescer is confined to one event loop.
final class RequestCoalescer<Answer> {
    private let eventLoop: any EventLoop
    private let pause: TimeAmount
    private var waiting: [(Answer) -> Void] = []
    private var deadline = NIODeadline.distantPast
    private var isPausing = false

    typealias RoundTrip = (NIODeadline, @escaping (Answer) -> Void) -> Void

    init(on eventLoop: any EventLoop, pause: TimeAmount = .milliseconds(100)) {
        self.eventLoop = eventLoop
        self.pause = pause
    }

    /// Joins the next shared round trip; all callers must pass the same `roundTrip`, which gets their latest deadline.
    func request(
        until deadline: NIODeadline,
        by roundTrip: @escaping RoundTrip,
        _ done: @escaping (Answer) -> Void
    ) {
        waiting.append(done)
        self.deadline = max(self.deadline, deadline)
        if !isPausing { begin(roundTrip) }
    }

    private func begin(_ roundTrip: @escaping RoundTrip) {
        isPausing = !waiting.isEmpty
        guard isPausing else { return }
        let (batch, deadline) = (waiting, deadline)
        (waiting, self.deadline) = ([], .distantPast)
        eventLoop.assumeIsolated().scheduleTask(in: pause) { self.begin(roundTrip) }
        roundTrip(deadline) { answer in
            for done in batch { done(answer) }
        }
    }
}
