/// A client's command, together with its request id and its sender.
public struct Request: Equatable, Sendable {
    /// The idempotency key, which the client chooses.
    public var id: RequestID
    public var actor: Actor
    public var command: Command
    /// Snapshots of the possibly retired documents that a return refers to.
    ///
    /// The node that receives the request adds them; the client doesn't send them.
    package var copies: [DocumentSnapshot] = []
    /// Whether a hold that replaces another also records movements for its unchanged lines.
    ///
    /// A node sets this, because reservations are searched for by their movements. Old entries lack it, and must replay
    /// to the same movements.
    package var movesUnchangedLines = false
    /// Whether to decide the request without a recall, because stores did not return their allotments in time.
    ///
    /// The node that received the request sets this.
    package var skipsRecall = false
    /// Whether the request may move measured items.
    ///
    /// A node sets this on every request. Entries of release 0.3.0 may lack it, and must replay to the same refusal.
    package var handlesMeasured = false
    public init(id: RequestID, actor: Actor, command: Command) {
        self.id = id
        self.actor = actor
        self.command = command
    }
}
