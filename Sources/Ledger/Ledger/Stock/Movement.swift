/// One change of a stock level: the delta of each bucket, and the resulting level.
public struct Movement: Equatable, Sendable {
    public var key: LevelKey
    /// The change in on-hand units.
    public var onHand: Quantity
    /// The change in reserved units.
    public var reserved: Quantity
    /// The change in allotted units.
    public var allotted: Quantity
    /// The change in unavailable units, such as damaged ones.
    public var unavailable: Quantity
    /// The change in units that are in transit to the location.
    public var incoming: Quantity
    /// The level after the change.
    public var after: StockLevel
    public init(
        key: LevelKey,
        onHand: Quantity = 0,
        reserved: Quantity = 0,
        allotted: Quantity = 0,
        unavailable: Quantity = 0,
        incoming: Quantity = 0,
        after: StockLevel
    ) {
        self.key = key
        self.onHand = onHand
        self.reserved = reserved
        self.allotted = allotted
        self.unavailable = unavailable
        self.incoming = incoming
        self.after = after
    }
}
