import Ledger

/// A reservation in the model.
///
/// Its expiry times are known if the client received the answer that set them. Otherwise they are unknown until another
/// answer shows them.
struct ModelReservation: Sendable {
    /// The reservation as an answer would show it, with 0 for unknown times.
    var reservation: Reservation
    /// The level of each line, in line order.
    let levels: [Slot]
    /// The operation that created the reservation, which with `confirmer` determines all fields that aren't
    /// fingerprinted.
    let creator: Int
    var confirmer = -1
    var knowsExpireTime: Bool
    var knowsMaxExpireTime: Bool
    /// The earliest time at which the hold can expire, which is the exact time if that is known.
    var earliestExpiry: LogTime

    /// Whether the reservation is an unconfirmed hold, which can expire.
    var isHeld: Bool { reservation.state == .held }

    /// Returns whether an observed reservation matches this one, and if so learns any unknown times from it.
    mutating func accept(_ observed: Reservation) -> Bool {
        var expected = reservation
        if !knowsExpireTime {
            guard observed.expireTime >= earliestExpiry else { return false }
            expected.expireTime = observed.expireTime
        }
        if !knowsMaxExpireTime {
            guard observed.maxExpireTime >= observed.expireTime else { return false }
            expected.maxExpireTime = observed.maxExpireTime
        }
        // Prices don't affect stock, so the model leaves an order's terms to the ledger's audit.
        if confirmer >= 0 { expected.terms = observed.terms }
        guard expected == observed else { return false }
        reservation = observed
        if !knowsExpireTime, isHeld { earliestExpiry = observed.expireTime }
        knowsExpireTime = true
        knowsMaxExpireTime = true
        return true
    }

    /// Returns the fingerprint element that distinguishes this state of the reservation from its other states.
    func fact(_ slot: Slot) -> Fingerprint.Fact {
        var fact = Fingerprint.Fact(.reservation, slot.index)
        fact.add(Int64(creator))
        fact.add(Int64(confirmer))
        fact.add(UInt64(reservation.state.rawValue))
        fact.add(reservation.version)
        fact.add(reservation.expireTime.microseconds)
        fact.add(reservation.maxExpireTime.microseconds)
        fact.add(earliestExpiry.microseconds)
        fact.add(UInt64(knowsExpireTime ? 2 : 0) | UInt64(knowsMaxExpireTime ? 1 : 0))
        for line in reservation.lines {
            fact.add(line.fulfilled)
            fact.add(line.released)
        }
        return fact
    }
}
