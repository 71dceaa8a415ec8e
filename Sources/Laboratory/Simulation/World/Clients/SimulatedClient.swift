import Histories
import Ledger

/// A simulated client, which runs one operation at a time and tries another node when an attempt fails.
struct SimulatedClient: Sendable {
    struct Operation: Sendable {
        let intent: ClientIntent
        /// The operation's call in the history, or nil for a boundary, which isn't recorded.
        let call: CallID?
        /// The number of this operation's first attempt, so that replies to earlier operations are ignored.
        let firstAttempt: Int32
        /// The attempts that haven't been answered yet.
        var outstanding: [Int32] = []
        var attempts = 0
        /// Whether some attempt may have been written, or may still be.
        var mayBeWritten = false
        /// Whether the client gives up after the first failed attempt.
        let isFickle: Bool
        /// Whether the client retries until it gets an answer.
        let isPersistent: Bool
    }

    let number: Int
    var operation: Operation?
    var lastAttempt: Int32 = 0
    var lastRequest = 0
    /// The highest position that the client has seen in an answer.
    var seen = Position(0)
    /// The reservations that the client requested recently.
    var reservations: [ReservationID] = []
    /// The lines of the last reservation that the client requested.
    var lastLines: [StockLine] = []
    /// Recently answered requests, which the client may send again to test idempotency.
    var answered: [ClientIntent] = []

    init(number: Int) { self.number = number }

    mutating func remember(_ reservation: ReservationID) {
        reservations.append(reservation)
        if reservations.count > 6 { reservations.removeFirst() }
    }

    mutating func remember(_ intent: ClientIntent) {
        answered.append(intent)
        if answered.count > 20 { answered.removeFirst() }
    }
}
