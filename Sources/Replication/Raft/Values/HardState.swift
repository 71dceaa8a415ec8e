/// The term and vote that a node must persist, always written together as one record.
@frozen
public struct HardState: Hashable, Sendable {
    /// The highest term that the node has entered.
    public var term: Term
    /// The candidate that the node voted for in that term.
    public var vote: NodeID?

    public init(term: Term = 0, vote: NodeID? = nil) {
        self.term = term
        self.vote = vote
    }
}
