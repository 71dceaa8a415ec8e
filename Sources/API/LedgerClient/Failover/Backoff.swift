import NIOCore

/// Exponential backoff with full jitter, so that clients that failed together don't retry together.
struct Backoff {
    private let base: Duration
    private let max: Duration
    private var attempts = 0

    init(_ options: ClientOptions) {
        base = options.backoffBase
        max = options.backoffMax
    }

    /// Returns the next pause, which is at least as long as the delay that the node requested.
    mutating func next(
        atLeast requestedDelay: Duration?,
        using random: inout some RandomNumberGenerator
    ) -> Duration {
        let doublings = min(attempts, 16)
        attempts += 1
        let ceiling = min(max, base * (1 << doublings))
        let part = Double.random(in: 0...1, using: &random)
        let pause = ceiling * part
        guard let requestedDelay else { return pause }
        // Adds jitter to the requested delay too, so that clients don't all retry at once.
        return requestedDelay + pause
    }
}
