import Ledger
import Replica

/// A node's two clocks: a monotonic clock with its own drift, and a wall clock.
struct SimulatedClock: Sendable {
    /// The monotonic clock's rate, as the number of its seconds in a million true seconds.
    let ratePPM: UInt64
    /// The monotonic clock's reading at the start of the simulation, which is unrelated to any other node's.
    let offset: Nanoseconds
    /// The wall clock's constant offset from true time, as with a clock that NTP keeps from drifting.
    let wallErrorMicroseconds: Int64
    /// An additional offset of the wall clock, injected by a fault.
    var wallStepMicroseconds: Int64 = 0

    /// The true wall-clock time at the start of the simulation.
    static let epochMicroseconds: Int64 = 1_700_000_000_000_000

    /// Returns the reading of the node's monotonic clock at a true time.
    func reading(at time: WorldTime) -> NodeInstant {
        let product = time.nanoseconds.multipliedFullWidth(by: ratePPM)
        let elapsed = UInt64(1_000_000).dividingFullWidth(product).quotient
        return NodeInstant(nanoseconds: offset + elapsed)
    }

    /// Converts a reading of the monotonic clock back to true time.
    func trueTime(of reading: NodeInstant) -> WorldTime {
        let elapsed = reading.nanoseconds - offset
        let product = elapsed.multipliedFullWidth(by: 1_000_000)
        return WorldTime(nanoseconds: ratePPM.dividingFullWidth(product).quotient)
    }

    func wallMicroseconds(at time: WorldTime) -> UInt64 {
        let truth = Self.epochMicroseconds + Int64(time.nanoseconds / 1_000)
        return UInt64(truth + wallErrorMicroseconds + wallStepMicroseconds)
    }
}
