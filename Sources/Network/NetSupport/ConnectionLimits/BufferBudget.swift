import NIOCore
import Synchronization

/// The memory limit that all of a server's connections share for unsent responses and incomplete requests.
///
/// Over the limit, connections are closed in order of how long their bytes have waited, except that the oldest keep
/// half of the budget. Otherwise slow clients that retry would evict each other forever. A client that reads promptly
/// is always among the newest, so it is closed last, however many others have stalled.
package final class BufferBudget: Sendable {
    private struct Holder {
        let channel: any Channel
        var bytes: Int
        /// The connection's place in the waiting order; a lower number has waited longer.
        var turn: UInt64
        /// The bytes still buffered from when `turn` was assigned; once they drain, the connection gets a new turn.
        var old: Int
    }

    private struct State {
        var holders: [ObjectIdentifier: Holder] = [:]
        /// The connections that were evicted but haven't closed yet, whose bytes are no longer counted.
        var leaving: Set<ObjectIdentifier> = []
        var bytes = 0
        var lastTurn: UInt64 = 0
        var cutOff: UInt64 = 0
    }

    /// The default budget, which equals one gRPC connection's input and output limits together.
    package static let usualBytes = 128 << 20

    private let bytesMax: Int
    private let state = Mutex(State())

    package init(bytesMax: Int) { self.bytesMax = bytesMax }

    /// The number of bytes currently buffered.
    package var bytes: Int { state.withLock { $0.bytes } }
    /// The number of connections closed so far for exceeding the budget.
    package var cutOff: UInt64 { state.withLock { $0.cutOff } }

    /// Records how many bytes a connection has buffered, and closes connections if the budget is exceeded.
    func set(_ bytes: Int, for channel: any Channel) {
        let key = ObjectIdentifier(channel)
        let victims: [any Channel] = state.withLock { state in
            guard !state.leaving.contains(key) else { return [] }
            var holder = state.holders[key] ?? Holder(channel: channel, bytes: 0, turn: 0, old: 0)
            state.bytes += bytes - holder.bytes
            holder.old -= max(holder.bytes - bytes, 0)
            holder.bytes = bytes
            if holder.old <= 0 {
                state.lastTurn += 1
                (holder.turn, holder.old) = (state.lastTurn, bytes)
            }
            state.holders[key] = bytes > 0 ? holder : nil
            return state.bytes > bytesMax ? evictOverBudget(in: &state) : []
        }
        for victim in victims { victim.eventLoop.execute { ForcedCloseHandler.close(victim) } }
    }

    func forget(_ channel: any Channel) {
        let key = ObjectIdentifier(channel)
        state.withLock { state in
            state.bytes -= state.holders.removeValue(forKey: key)?.bytes ?? 0
            state.leaving.remove(key)
        }
    }

    /// Picks connections to close until a sixteenth of the budget is free, so that not every response causes a sort.
    ///
    /// The newest connection is never closed, or a response larger than the budget could never be sent.
    private func evictOverBudget(in state: inout State) -> [any Channel] {
        var victims: [any Channel] = []
        var forOldest = bytesMax / 2
        for (key, holder) in state.holders.sorted(by: { $0.value.turn < $1.value.turn }).dropLast()
        where state.bytes > bytesMax - bytesMax / 16 {
            guard holder.bytes > forOldest else {
                forOldest -= holder.bytes
                continue
            }
            state.holders[key] = nil
            state.leaving.insert(key)
            state.bytes -= holder.bytes
            state.cutOff += 1
            victims.append(holder.channel)
        }
        return victims
    }
}
