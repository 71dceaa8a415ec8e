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

    /// Returns a fact's command with one line for each group of indices, which has the sum of their quantities.
    ///
    /// `convert` gets the index of each line with each of its quantities.
    func withFactLines(
        _ groups: [[Int]],
        convert: (Int, Quantity) -> Quantity = { $1 }
    ) -> Command {
        func adding<Payload, Line>(
            _ quantities: WritableKeyPath<Line, Quantity>...,
            in lines: WritableKeyPath<Payload, [Line]>,
            of payload: Payload
        ) -> Payload {
            let old = payload[keyPath: lines]
            var result = payload
            result[keyPath: lines] = groups.map { group in
                quantities.reduce(into: old[group[0]]) { line, path in
                    line[keyPath: path] = group.map { convert($0, old[$0][keyPath: path]) }.reduce(
                        0,
                        +
                    )
                }
            }
            return result
        }
        return switch self {
        case .receive(let command):
            .receive(adding(\.quantity, in: \.lines, of: command.withCosts(of: groups)))
        case .adjust(let command): .adjust(adding(\.quantity, in: \.lines, of: command))
        case .sell(let command): .sell(adding(\.quantity, in: \.lines, of: command))
        case .fulfill(let command): .fulfill(adding(\.quantity, in: \.lines, of: command))
        case .shipTransfer(let command): .shipTransfer(adding(\.quantity, in: \.lines, of: command))
        case .markUnavailable(let command):
            .markUnavailable(adding(\.quantity, in: \.lines, of: command))
        case .writeOff(let command): .writeOff(adding(\.quantity, in: \.lines, of: command))
        case .count(let command): .count(adding(\.counted, \.book, in: \.lines, of: command))
        case .returnGoods(let command): .returnGoods(adding(\.quantity, in: \.lines, of: command))
        case .receiveTransfer(let command):
            .receiveTransfer(adding(\.ok, \.rejected, \.lost, in: \.lines, of: command))
        case .receivePurchase(let command):
            .receivePurchase(adding(\.ok, \.rejected, in: \.lines, of: command))
        case .reportMissing(let command):
            .reportMissing(adding(\.quantity, in: \.lines, of: command))
        case .returnAllotment(let command):
            .returnAllotment(adding(\.quantity, in: \.lines, of: command))
        default: self
        }
    }
}

extension Receive {
    /// Returns the delivery with one cost for each group of lines, which is unknown unless each of them has one.
    fileprivate func withCosts(of groups: [[Int]]) -> Receive {
        guard !costs.isEmpty else { return self }
        var delivery = self
        delivery.costs = groups.map { group in
            let known = group.compactMap { costs[$0] }
            guard known.count == group.count else { return nil }
            return Money(amount: known.map(\.amount).reduce(0, +), currency: known[0].currency)
        }
        return delivery
    }
}

extension Array {
    /// Picks from a list that has either an element for each line, or none.
    func elements(at indices: [Int]) -> [Element] { isEmpty ? [] : indices.map { self[$0] } }
}
