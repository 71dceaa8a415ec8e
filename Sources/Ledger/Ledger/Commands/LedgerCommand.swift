import Bytes

/// The value that one case of ``Command`` carries.
package protocol CommandPayload {
    var command: Command { get }
}

/// Describes one kind of command to the ledger: its encoding, validation and permissions, but not its rule.
///
/// Each payload of ``Command`` conforms in its own file. A requirement has a default only if forgetting to override it
/// is harmless, or makes the command's first test fail.
///
/// The layouts that releases have stored are in `Codec/Frozen/Commands`, and never change. A field that is added to a
/// command is one of its ``HasNumberedFields/numbered`` fields, which precede its tag.
protocol LedgerCommand: CommandPayload, HasNumberedFields {
    /// The kind of the command's journal rows, which is also the command's tag in the log.
    static var journalKind: JournalRow.Kind { get }
    static var scope: CommandScope { get }
    /// The version that introduced the command; one that is new in this release must override the default.
    var featureVersion: FeatureVersion { get }
    /// The resources that a store must own to send the command, or nil if no store may send it.
    var reach: Set<CommandReach>? { get }
    /// The existing reservations, sales or transfers that the command operates on.
    var namedDocuments: [Document.Name] { get }
    var journalNote: JournalNote { get }

    /// Reports each field that violates a limit; checks that depend on the ledger's state belong in the rule.
    func validate(_ validation: inout Validation)

    /// Encodes the command's fields, without its tag.
    func write(to bytes: inout [UInt8])
    /// Decodes the output of ``write(to:)``; `options` is the value that ``hasOptions`` had when it was encoded.
    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError)
    /// Whether the command uses optional fields, which a bit in its tag signals; the default is false.
    ///
    /// A command that uses none is encoded exactly as it was before those fields were added.
    var hasOptions: Bool { get }

    /// Whether the journal audit accepts `move` in a row of this command; the default accepts no movement.
    static func allows(_ move: Movement) -> Bool
    /// Whether ``Location/quantityBound`` limits the command's ``physicalLines``; the default is false.
    var obeysQuantityBound: Bool { get }

    // The extensions below provide the rest. They are requirements so that each command gets a specialized copy.
    static func read(
        _ cursor: inout ByteCursor,
        _ bytes: RawSpan,
        options: Bool,
        _ fields: NumberedFields
    ) throws(LedgerCodecError) -> Command
    static var isPhysical: Bool { get }
    var physicalLines: [PhysicalLine] { get }
    func keeping(_ indices: [Int]) -> Command
}

extension LedgerCommand {
    var featureVersion: FeatureVersion { .oldestWritten }
    var hasOptions: Bool { false }
    static var numbered: [NumberedField<Self>] { [] }
    static func allows(_ move: Movement) -> Bool { false }
    var obeysQuantityBound: Bool { false }
    static var isPhysical: Bool { false }
    var physicalLines: [PhysicalLine] { [] }
    func keeping(_ indices: [Int]) -> Command { command }
}

/// A command that records a physical movement of goods, which a store's agent may report as a fact.
///
/// It must implement ``LedgerCommand/physicalLines`` with one element for each of its lines.
protocol FactCommand: LedgerCommand {
    associatedtype Line
    var lines: [Line] { get set }
}

extension FactCommand {
    static var isPhysical: Bool { true }

    func keeping(_ indices: [Int]) -> Command {
        var rest = self
        rest.lines = indices.map { lines[$0] }
        return rest.command
    }
}

/// Says whether a command may be part of a batch, and whether it appears in a store's history.
enum CommandScope {
    /// The command may be sent alone or in a batch.
    case batchable
    /// The command may not be part of a batch.
    case alone
    /// The command may not be part of a batch, and concerns the agent of the store in ``JournalNote/document``.
    case store
}

/// The fields that a command adds to its journal row besides the outcome and the movements.
struct JournalNote {
    var reason: Reference?
    /// A reference to an external document, or to the order, item, location or conflict that the command concerns.
    var document: Reference?
    /// The sale id that the client chose, if any.
    var sale: SaleID?
}

/// An operation on any command's payload.
///
/// The compiler specializes ``visit(_:)`` for each payload, whereas an existential would allocate a box for it.
protocol CommandVisitor {
    associatedtype Result
    mutating func visit(_ command: some LedgerCommand) -> Result
}
