import NIOCore
import Synchronization

/// The memory in which all connections of a server keep answers that aren't taken yet, and requests that aren't whole.
///
/// Beyond its bound, connections are cut off from the middle of their order. Those whose bytes have waited longest keep
/// half of it, or slow clients that ask again would push each other out for ever; and whoever takes answers at once
/// is among the youngest, however many others have stopped.
package final class BufferBudget: Sendable {
    private struct Holder {
        let channel: any Channel
        var bytes: Int
        /// Lower for those who have waited longer.
        var turn: UInt64
        /// What is left of the bytes that it had when it got its turn.
        var old: Int
    }

    private struct State {
        var holders: [ObjectIdentifier: Holder] = [:]
        /// Cut off and not closed yet: they count no more.
        var leaving: Set<ObjectIdentifier> = []
        var bytes = 0
        var lastTurn: UInt64 = 0
        var cutOff: UInt64 = 0
    }

    /// As much as one gRPC connection may keep, in both directions.
    package static let usualBytes = 128 << 20

    private let bytesMax: Int
    private let state = Mutex(State())

    package init(bytesMax: Int) { self.bytesMax = bytesMax }

    /// What is kept now.
    package var bytes: Int { state.withLock { $0.bytes } }
    /// Connections that were cut off so far.
    package var cutOff: UInt64 { state.withLock { $0.cutOff } }

    /// Says how much a connection keeps now.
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

    /// A sixteenth more than is needed, so that they aren't sorted for each answer.
    ///
    /// The last one stays, or an answer longer than the bound could never be had.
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
