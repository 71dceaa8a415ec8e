/// Where a command comes from, for its journal row.
struct CommandOrigin {
    /// Alone, or one of a batch.
    enum Role {
        case alone(digest: UInt64)
        case part(index: Int)
    }

    let id: RequestID
    let actor: Actor
    let movesUnchangedLines: Bool
    /// See ``LedgerEntry/usesStoreLinks``.
    let usesStoreLinks: Bool
    private(set) var role: Role

    init(_ request: Request, _ role: Role, usesStoreLinks: Bool) {
        id = request.id
        actor = request.actor
        movesUnchangedLines = request.movesUnchangedLines
        self.usesStoreLinks = usesStoreLinks
        self.role = role
    }

    /// That of one of the batch's commands.
    func part(_ index: Int) -> CommandOrigin {
        var part = self
        part.role = .part(index: index)
        return part
    }

    /// The name of a sale that was given no other.
    var saleID: SaleID {
        switch role {
        case .alone: SaleID(id)
        case .part(let index): SaleID(id, index: index)
        }
    }

    func cause(_ outcome: Outcome) -> JournalRow.Cause {
        switch role {
        case .alone(let digest): .request(id, digest: digest, actor: actor, outcome: outcome)
        case .part(let index): .part(of: id, index: index, actor: actor, outcome: outcome)
        }
    }
}
