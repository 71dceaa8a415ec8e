import AgentCore

extension [AgentInput] {
    /// Rows and levels of the feed that end a turn: some milliseconds of work.
    private static let changesPerTurn = 1_000

    /// Takes out what one commit is to have.
    ///
    /// A node tells what an agent has missed faster than that can write it, so tills go ahead of the rest of it; all
    /// else keeps its order.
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
