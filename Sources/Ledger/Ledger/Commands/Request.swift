/// A command of a client, with its identity.
public struct Request: Equatable, Sendable {
    /// The identity that the client chose.
    public var id: RequestID
    public var actor: Actor
    public var command: Command
    /// Added by the node that takes it; no part of what the client has asked.
    package var copies: [DocumentSnapshot]
    /// Set by that node too: a hold that replaces another has movements for the lines that stay as they were.
    ///
    /// Promises are found by their movements. Entries without it must go on being applied as earlier programs do.
    package var movesUnchangedLines: Bool
    /// Set by that node once the request has waited long enough for stores to return their allotments.
    package var skipsRecall = false
    public init(id: RequestID, actor: Actor, command: Command) {
        self.init(id: id, actor: actor, command: command, copies: [], movesUnchangedLines: false)
    }

    init(
        id: RequestID,
        actor: Actor,
        command: Command,
        copies: [DocumentSnapshot],
        movesUnchangedLines: Bool
    ) {
        (self.id, self.actor, self.command) = (id, actor, command)
        (self.copies, self.movesUnchangedLines) = (copies, movesUnchangedLines)
    }
}

extension Request {
    /// What a node must understand to read it.
    public var level: FeatureVersion {
        if skipsRecall { return .storeLinks }
        if movesUnchangedLines { return .keptLines }
        return copies.isEmpty ? command.featureVersion : .retention
    }
}
