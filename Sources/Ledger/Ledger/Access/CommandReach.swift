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
    /// All that it touches; nil when it is about more than single locations, which takes an admin.
    public var reach: Set<CommandReach>? {
        switch self {
        case .receive(let command): Self.places(command.lines)
        case .adjust(let command): Self.places(command.lines)
        case .sell(let command): Self.places(command.lines)
        case .reserve(let command): command.unplaced.isEmpty ? command.reach : nil
        case .extend(let command): [.reservation(command.reservation)]
        case .confirm(let command): [.reservation(command.reservation)]
        case .fulfill(let command): [.reservation(command.reservation)]
        case .release(let command): [.reservation(command.reservation)]
        case .markUnavailable(let command): Self.places(command.lines)
        case .writeOff(let command): Self.places(command.lines)
        case .setStockPolicy(let command): [.location(command.location)]
        case .returnGoods(let command):
            // Goods may come back to another shop than the one that sold them.
            Set(command.lines.map { .location($0.location ?? $0.soldAt) })
        case .count(let command): Set(command.lines.map { .location($0.location) })
        case .createTransfer(let command): [.location(command.from)]
        case .shipTransfer(let command): [.origin(command.transfer)]
        case .receiveTransfer(let command): [.destination(command.transfer)]
        case .cancelTransfer(let command): [.origin(command.transfer)]
        case .setOffer(let command): [.location(command.location)]
        case .batch(let batch): batch.reach
        // To take a store over is an admin's word.
        case .registerStore(let command): command.takeover ? nil : [.location(command.location)]
        case .submitFacts(let command): [.location(command.location)]
        case .grantAllotment(let command): [.location(command.location)]
        // Unknown codes turn up at tills; nothing that is there can be changed this way.
        case .upsertItem(let edit): edit.onlyAddsCodes ? [] : nil
        case .upsertLocation, .recallAllotment, .revokeAllotment, .resolveConflict,
            .replayFact, .setAccess, .setRetention, .returnAllotment, .disconnectStore:
            nil
        }
    }

    private static func places(_ lines: [StockLine]) -> Set<CommandReach> {
        Set(lines.map { .location($0.location) })
    }

    /// Whether it is what becomes of a customer's cart.
    package var isOfCarts: Bool {
        switch self {
        case .reserve, .extend, .confirm, .release: true
        case .batch(let batch): batch.commands.allSatisfy(\.isOfCarts)
        default: false
        }
    }
}

extension Reserve {
    /// Where it holds goods, and the reservation whose goods it takes over.
    fileprivate var reach: Set<CommandReach> {
        var reach = Set(lines.map { CommandReach.location($0.location) })
        if let replaces { reach.insert(.reservation(replaces)) }
        return reach
    }
}

extension Batch {
    fileprivate var reach: Set<CommandReach>? {
        var reach: Set<CommandReach> = []
        for command in commands {
            guard let part = command.reach else { return nil }
            reach.formUnion(part)
        }
        return reach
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
