/// Where a command comes from, for its journal row.
struct CommandOrigin {
    /// Alone, or one of a batch.
    enum Place {
        case alone(digest: UInt64)
        case part(index: Int)
    }

    let id: RequestID
    let actor: Actor
    let movesKeptLines: Bool
    /// See ``LedgerEntry/usesStoreLinks``.
    let usesStoreLinks: Bool
    private(set) var place: Place

    init(_ request: Request, _ place: Place, usesStoreLinks: Bool) {
        id = request.id
        actor = request.actor
        movesKeptLines = request.movesKeptLines
        self.usesStoreLinks = usesStoreLinks
        self.place = place
    }

    /// That of one of the batch's commands.
    func part(_ index: Int) -> CommandOrigin {
        var part = self
        part.place = .part(index: index)
        return part
    }

    /// The name of a sale that was given no other.
    var saleID: SaleID {
        switch place {
        case .alone: SaleID(id)
        case .part(let index): SaleID(id, index: index)
        }
    }

    func cause(_ outcome: Outcome) -> JournalRow.Cause {
        switch place {
        case .alone(let digest): .request(id, digest: digest, actor: actor, outcome: outcome)
        case .part(let index): .part(of: id, index: index, actor: actor, outcome: outcome)
        }
    }
}
