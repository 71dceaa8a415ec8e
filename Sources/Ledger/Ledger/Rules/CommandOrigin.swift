/// The request that a command belongs to, as recorded in the command's journal row.
struct CommandOrigin {
    /// Whether the command is the whole request or one part of a batch.
    enum Role {
        case alone(digest: UInt64)
        case part(index: Int)
    }

    let id: RequestID
    let actor: Actor
    let movesUnchangedLines: Bool
    let handlesMeasured: Bool
    /// Whether routing may count on the units that connected stores would return in a recall.
    var recalls: Bool
    /// The version whose rules apply to the command.
    let featureVersion: FeatureVersion
    private(set) var role: Role

    init(_ request: Request, _ role: Role, featureVersion: FeatureVersion) {
        id = request.id
        actor = request.actor
        movesUnchangedLines = request.movesUnchangedLines
        handlesMeasured = request.handlesMeasured
        recalls = !request.skipsRecall
        self.featureVersion = featureVersion
        self.role = role
    }

    /// Returns the origin of the command at `index` in this batch.
    func part(_ index: Int) -> CommandOrigin {
        var part = self
        part.role = .part(index: index)
        return part
    }

    /// The default id for a sale whose command names none.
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
