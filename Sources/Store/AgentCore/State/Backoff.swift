import Bytes
import Ledger

/// How long to wait before the next attempt: a random part of a pause that doubles ("full jitter"), so
/// that agents that failed together don't come back together.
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
