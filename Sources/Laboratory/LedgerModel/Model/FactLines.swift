import Ledger

/// What one line of a fact says has happened on a store's shelf.
struct FactLine {
    let sku: SKU
    /// The change of the units on hand.
    var units: Quantity = 0
    /// The change of the unavailable units.
    var damaged: Quantity = 0
}

extension Command {
    /// The lines of a command that a store can report as a fact, or an empty list for any other command.
    var factLines: [FactLine] {
        switch self {
        case .receive(let command): command.lines.map { FactLine(sku: $0.sku, units: $0.quantity) }
        case .adjust(let command): command.lines.map { FactLine(sku: $0.sku, units: $0.quantity) }
        case .sell(let command): command.lines.map { FactLine(sku: $0.sku, units: -$0.quantity) }
        case .fulfill(let command): command.lines.map { FactLine(sku: $0.sku, units: -$0.quantity) }
        case .shipTransfer(let command):
            command.lines.map { FactLine(sku: $0.sku, units: -$0.quantity) }
        case .markUnavailable(let command):
            command.lines.map { FactLine(sku: $0.sku, damaged: $0.quantity) }
        case .writeOff(let command):
            command.lines.map { FactLine(sku: $0.sku, units: -$0.quantity, damaged: -$0.quantity) }
        case .count(let command):
            command.lines.map { FactLine(sku: $0.sku, units: $0.counted - $0.book) }
        case .returnGoods(let command):
            command.lines.map {
                let damaged = command.disposition == .damaged ? $0.quantity : 0
                return FactLine(sku: $0.sku, units: $0.quantity, damaged: damaged)
            }
        case .receiveTransfer(let command):
            command.lines.map {
                FactLine(sku: $0.sku, units: $0.ok + $0.rejected, damaged: $0.rejected)
            }
        case .receivePurchase(let command):
            command.lines.map {
                FactLine(sku: $0.sku, units: $0.ok + $0.rejected, damaged: $0.rejected)
            }
        case .returnAllotment(let command): command.lines.map { FactLine(sku: $0.sku) }
        case .reportMissing(let command): command.lines.map { FactLine(sku: $0.sku) }
        default: []
        }
    }

    /// Returns a fact's command with only the lines at `indices`.
    func withFactLines(at indices: [Int]) -> Command {
        func keeping<Payload, Line>(
            _ lines: WritableKeyPath<Payload, [Line]>,
            of payload: Payload
        ) -> Payload {
            var kept = payload
            kept[keyPath: lines] = payload[keyPath: lines].elements(at: indices)
            return kept
        }
        return switch self {
        case .receive(let command): .receive(keeping(\.costs, of: keeping(\.lines, of: command)))
        case .adjust(let command): .adjust(keeping(\.lines, of: command))
        case .sell(let command): .sell(keeping(\.lines, of: command))
        case .fulfill(let command): .fulfill(keeping(\.lines, of: command))
        case .shipTransfer(let command): .shipTransfer(keeping(\.lines, of: command))
        case .markUnavailable(let command): .markUnavailable(keeping(\.lines, of: command))
        case .writeOff(let command): .writeOff(keeping(\.lines, of: command))
        case .count(let command): .count(keeping(\.lines, of: command))
        case .returnGoods(let command): .returnGoods(keeping(\.lines, of: command))
        case .receiveTransfer(let command): .receiveTransfer(keeping(\.lines, of: command))
        case .receivePurchase(let command): .receivePurchase(keeping(\.lines, of: command))
        case .reportMissing(let command): .reportMissing(keeping(\.lines, of: command))
        default: self
        }
    }
}

extension Array {
    /// Picks from a list that has either an element for each line of a fact, or none.
    func elements(at indices: [Int]) -> [Element] { isEmpty ? [] : indices.map { self[$0] } }
}
