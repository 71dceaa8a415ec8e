/// Forwards to the payload's conformance to ``LedgerCommand``.
extension Command {
    /// The kind of the command's journal row, which is also the command's tag in the log.
    public var kind: JournalRow.Kind {
        struct Query: CommandVisitor {
            func visit(_ command: some LedgerCommand) -> JournalRow.Kind {
                type(of: command).journalKind
            }
        }
        return query(Query())
    }

    /// The resources that a store must own to send the command, or nil if no store may send it.
    public var reach: Set<CommandReach>? {
        struct Query: CommandVisitor {
            func visit(_ command: some LedgerCommand) -> Set<CommandReach>? { command.reach }
        }
        return query(Query())
    }

    /// The existing reservations, sales or transfers that the command operates on.
    package var namedDocuments: [Document.Name] {
        struct Query: CommandVisitor {
            func visit(_ command: some LedgerCommand) -> [Document.Name] { command.namedDocuments }
        }
        return query(Query())
    }

    /// The command's payload as `Any`, which allocates and so should stay off hot paths.
    package var payload: Any {
        struct Query: CommandVisitor {
            func visit(_ command: some LedgerCommand) -> Any { command }
        }
        return query(Query())
    }

    /// The feature version that the cluster must have before the command may enter its log.
    package var featureVersion: FeatureVersion {
        struct Query: CommandVisitor {
            func visit(_ command: some LedgerCommand) -> FeatureVersion {
                command.numberedFields.isEmpty ? command.featureVersion : .fourthRelease
            }
        }
        return query(Query())
    }

    var journalNote: JournalNote {
        struct Query: CommandVisitor {
            func visit(_ command: some LedgerCommand) -> JournalNote { command.journalNote }
        }
        return query(Query())
    }

    var obeysQuantityBound: Bool {
        struct Query: CommandVisitor {
            func visit(_ command: some LedgerCommand) -> Bool { command.obeysQuantityBound }
        }
        return query(Query())
    }

    /// The stock change of each line if the command can be a fact, and otherwise an empty list.
    var physicalLines: [PhysicalLine] {
        struct Query: CommandVisitor {
            func visit(_ command: some LedgerCommand) -> [PhysicalLine] { command.physicalLines }
        }
        return query(Query())
    }

    /// Returns a fact's command with only the lines at these indices.
    func keeping(_ indices: [Int]) -> Command {
        struct Query: CommandVisitor {
            let indices: [Int]
            func visit(_ command: some LedgerCommand) -> Command { command.keeping(indices) }
        }
        return query(Query(indices: indices))
    }

    /// Whether the command records a physical movement of goods, so that a store's agent can report it as a fact.
    public var isPhysical: Bool { kind.isPhysical }

    /// Whether the command is forbidden inside a batch.
    var standsAlone: Bool { kind.commandType?.scope != .batchable }

    private func query<Visitor: CommandVisitor>(_ visitor: consuming Visitor) -> Visitor.Result {
        accept(&visitor)
    }
}

extension JournalRow.Kind {
    /// Whether rows of this kind concern a store's agent, in which case their `document` field holds the store's id.
    package var isOfStore: Bool { self == .setAsideFact || commandType?.scope == .store }

    /// Whether a row of this kind can be a part of a request that is not a batch.
    package var isSideEffect: Bool { self == .reopen || self == .decideOrder }

    package var isPhysical: Bool { commandType?.isPhysical == true }
}
