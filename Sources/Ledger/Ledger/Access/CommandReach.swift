/// What a command touches, for those who decide who may ask for it.
public enum CommandReach: Hashable, Sendable {
    /// Goods, prices or rights of a location.
    case location(LocationID)
    /// Wherever the reservation holds goods.
    case reservation(ReservationID)
    /// From where the transfer comes.
    case origin(TransferID)
    /// Where the transfer goes.
    case destination(TransferID)
}

extension Command {
    /// Whether a visitor's cart may send the command, which it may not unless it is listed here.
    package var isOfCarts: Bool {
        switch self {
        case .reserve, .extend, .confirm, .release: true
        case .batch(let batch): batch.commands.allSatisfy(\.isOfCarts)
        default: false
        }
    }
}

extension AccessGrant {
    /// What is left to be looked at before the command may be done; nil when the role forbids it.
    ///
    /// Whatever is left must be at ``locations``.
    public func reachToCheck(of command: Command) -> Set<CommandReach>? {
        switch role {
        case .admin: return []
        case .channel: return command.isOfCarts ? [] : nil
        case .operator, .reader: return nil
        case .store:
            let own = Set(locations.map(CommandReach.location))
            return command.reach?.subtracting(own)
        }
    }
}
