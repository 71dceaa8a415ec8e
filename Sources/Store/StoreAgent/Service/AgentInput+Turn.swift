import AgentCore

extension [AgentInput] {
    /// The number of feed rows and levels after which a turn ends, which is a few milliseconds of work.
    private static let changesPerTurn = 1_000

    /// Removes and returns the inputs for one commit.
    ///
    /// After an outage, a node sends missed changes faster than the agent can write them. Till requests therefore
    /// overtake the changes that don't fit in this turn. All other inputs keep their order.
    mutating func takeTurn() -> [AgentInput] {
        var (turn, remainder) = ([AgentInput](), [AgentInput]())
        var budget = Self.changesPerTurn
        for input in self {
            switch input {
            case .till: turn.append(input)
            case _ where budget <= 0: remainder.append(input)
            case .changes(let rows, after: _, through: _):
                budget -= rows.reduce(0) { $0 + 1 + $1.levels.count }
                turn.append(input)
            default: turn.append(input)
            }
        }
        self = remainder
        return turn
    }
}
