import Bytes

/// The value that one case of ``Command`` carries.
package protocol CommandPayload {
    var command: Command { get }
}

/// Everything that the ledger must know about one kind of command, apart from its rule.
///
/// Each payload of ``Command`` conforms in its own file. A requirement has a default only where leaving it out
/// withholds something, or fails the first test of the command.
protocol LedgerCommand: CommandPayload {
    /// The kind of its journal rows, which is also its tag in the log.
    static var journalKind: JournalRow.Kind { get }
    static var scope: CommandScope { get }
    /// The oldest feature version whose nodes can read and apply it.
    var featureVersion: FeatureVersion { get }
    /// What a store must own to be allowed to send it, or nil if only an admin may.
    var reach: Set<CommandReach>? { get }
    /// The existing documents whose lines it works on.
    var namedDocuments: [Document.Name] { get }
    var journalNote: JournalNote { get }

    /// Reports each field that breaks a limit; what depends on the state is left to the rule.
    func validate(_ validation: inout Validation)

    /// Appends its fields, without the tag.
    func write(to bytes: inout [UInt8])
    /// Reads what ``write(to:)`` wrote, where `options` is what ``hasOptions`` was then.
    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError)
    /// Whether it uses optional fields, which a bit of the tag announces; false by default.
    ///
    /// Without them, a command keeps the bytes that it had before those fields were added.
    var hasOptions: Bool { get }

    /// Whether the journal's audit accepts this movement in one of its rows; by default it accepts none.
    static func allows(_ move: Movement) -> Bool
    /// Whether ``Location/quantityBound`` limits its ``physicalLines``; false by default.
    var obeysQuantityBound: Bool { get }

    // The extensions below provide the rest. They are requirements so that each command gets a specialized copy.
    static func read(
        _ cursor: inout ByteCursor,
        _ bytes: RawSpan,
        options: Bool
    ) throws(LedgerCodecError) -> Command
    static var isPhysical: Bool { get }
    var physicalLines: [PhysicalLine] { get }
    func keeping(_ indices: [Int]) -> Command
}

extension LedgerCommand {
    var hasOptions: Bool { false }
    static func allows(_ move: Movement) -> Bool { false }
    var obeysQuantityBound: Bool { false }
    static var isPhysical: Bool { false }
    var physicalLines: [PhysicalLine] { [] }
    func keeping(_ indices: [Int]) -> Command { command }
}

/// A command about goods that have moved, which a store's agent may report as a fact.
///
/// It must implement ``LedgerCommand/physicalLines``, with one element for each of its lines.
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

/// How a command may be sent, and whose history shows it.
enum CommandScope {
    /// Alone or in a batch.
    case batchable
    /// Never in a batch.
    case alone
    /// Never in a batch, and about the agent of the store that its ``JournalNote/document`` names.
    case store
}

/// What a command's journal row records besides the outcome and the movements.
struct JournalNote {
    var reason: Reference?
    /// A document in another system, or the order, item, location or conflict that the command is about.
    var document: Reference?
    /// The name that the client gave to a sale.
    var sale: SaleID?
}

/// An operation on any command's payload.
///
/// The compiler specializes ``visit(_:)`` for each payload, whereas an existential would allocate a box for it.
protocol CommandVisitor {
    associatedtype Result
    mutating func visit(_ command: some LedgerCommand) -> Result
}
