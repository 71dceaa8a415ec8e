import Bytes
import Ledger

/// Exponential backoff with full jitter, so that agents that failed together don't retry together.
struct Backoff: Sendable {
    private var attempts: UInt64 = 0

    mutating func next(
        _ settings: AgentSettings,
        using random: inout SplitMix64
    ) -> Milliseconds {
        let ceiling = min(
            settings.backoffMax.rawValue,
            settings.backoffBase.rawValue << min(attempts, 20)
        )
        attempts += 1
        return Milliseconds(UInt64.random(in: 0...ceiling, using: &random))
    }

    mutating func reset() { attempts = 0 }
}
