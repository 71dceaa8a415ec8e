/// Forwards to the payload's conformance to ``LedgerCommand``.
extension Command {
    /// The command's name in the journal, and its tag in the log.
    public var kind: JournalRow.Kind {
        struct Query: CommandVisitor {
            func visit(_ command: some LedgerCommand) -> JournalRow.Kind {
                type(of: command).journalKind
            }
        }
        return query(Query())
    }

    /// Everything that the command touches, or nil if only an admin may send it.
    public var reach: Set<CommandReach>? {
        struct Query: CommandVisitor {
            func visit(_ command: some LedgerCommand) -> Set<CommandReach>? { command.reach }
        }
        return query(Query())
    }

    /// The existing documents whose lines the command works on.
    package var namedDocuments: [Document.Name] {
        struct Query: CommandVisitor {
            func visit(_ command: some LedgerCommand) -> [Document.Name] { command.namedDocuments }
        }
        return query(Query())
    }

    /// The payload in a box, for code that may allocate.
    package var payload: Any {
        struct Query: CommandVisitor {
            func visit(_ command: some LedgerCommand) -> Any { command }
        }
        return query(Query())
    }

    var featureVersion: FeatureVersion {
        struct Query: CommandVisitor {
            func visit(_ command: some LedgerCommand) -> FeatureVersion { command.featureVersion }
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

    /// What each line of a fact has moved; empty for other commands.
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

    /// Whether the command is about goods that have moved, and so can be a fact.
    public var isPhysical: Bool { kind.commandType?.isPhysical == true }

    /// Whether a batch that contains the command is refused.
    var standsAlone: Bool { kind.commandType?.scope != .batchable }

    private func query<Visitor: CommandVisitor>(_ visitor: consuming Visitor) -> Visitor.Result {
        accept(&visitor)
    }
}

extension JournalRow.Kind {
    /// Whether the row is about a store's agent, in which case its document is the store.
    package var isOfStore: Bool { self == .setAsideFact || commandType?.scope == .store }
}
