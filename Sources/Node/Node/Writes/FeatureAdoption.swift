import NIOCore
import Synchronization

/// The calls that wait while the node asks the cluster to adopt a feature version.
///
/// Calls that don't care about the version wait too, because they must not overtake an earlier call of their connection.
final class FeatureAdoption: Sendable {
    typealias Resume = @Sendable (_ level: UInt8) -> Void

    /// The attempt to adopt the version that a call has to wait for.
    enum Attempt {
        case none
        case joined
        /// The caller must make the attempt, and call ``FeatureAdoption/end(at:isAdopted:)`` afterwards.
        case started
    }

    private struct State {
        /// The waiting calls in arrival order, or nil if no attempt is in flight.
        var waiting: [Resume]?
        var nextAttempt = NIODeadline.distantPast
    }

    /// The pause after a failed attempt, because every attempt fails for as long as a member runs an older release.
    private static let pause = TimeAmount.seconds(1)

    private let state = Mutex(State())

    var isInFlight: Bool { state.withLock { $0.waiting != nil } }

    /// Queues `resume` if an attempt is in flight, or if `starting` begins one.
    func join(starting: Bool, now: NIODeadline, _ resume: @escaping Resume) -> Attempt {
        state.withLock { state in
            if state.waiting?.append(resume) != nil { return .joined }
            guard starting, now >= state.nextAttempt else { return .none }
            state.waiting = [resume]
            return .started
        }
    }

    /// Resumes the waiting calls in order, including those that arrive meanwhile.
    func end(at level: UInt8, isAdopted: Bool) {
        while true {
            let waiting = state.withLock { state in
                let waiting = state.waiting ?? []
                state.waiting = waiting.isEmpty ? nil : []
                if !isAdopted { state.nextAttempt = .now() + Self.pause }
                return waiting
            }
            if waiting.isEmpty { return }
            for resume in waiting { resume(level) }
        }
    }
}
