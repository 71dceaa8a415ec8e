public import Ledger

extension RequestID {
    /// Returns a new random request id.
    public static func mint() -> RequestID {
        var random = SystemRandomNumberGenerator()
        return mint(using: &random)
    }

    /// Returns a new request id, drawn from the given generator.
    public static func mint(using random: inout some RandomNumberGenerator) -> RequestID {
        RequestID(unchecked: UUIDText.mint(using: &random))
    }
}

extension ReservationID {
    /// Returns a new random reservation id.
    public static func mint() -> ReservationID {
        var random = SystemRandomNumberGenerator()
        return mint(using: &random)
    }

    /// Returns a new reservation id, drawn from the given generator.
    public static func mint(using random: inout some RandomNumberGenerator) -> ReservationID {
        ReservationID(unchecked: UUIDText.mint(using: &random))
    }
}
