import Bytes

/// Takes a hold on all lines, or on none.
public struct Reserve: Equatable, Sendable {
    public var reservation: ReservationID
    public var owner: Owner
    public var lines: [StockLine]
    /// How long from now.
    public var ttl: Milliseconds
    /// Released in the same step, so that nobody is blocked by a hold of their own.
    public var replaces: ReservationID?
    /// Lines whose location the ledger chooses, among ACTIVE ones that sell online, by priority.
    public var unplaced: [ItemLine]
    /// How it chooses.
    public var placement: Placement
    /// For the digital channel: at named locations too safety stock is kept back, and there is nothing at
    /// one that doesn't sell online, as it always is for unplaced lines.
    public var online: Bool
    public init(
        reservation: ReservationID,
        owner: Owner,
        lines: [StockLine],
        ttl: Milliseconds,
        replaces: ReservationID? = nil,
        unplaced: [ItemLine] = [],
        placement: Placement = .whole,
        online: Bool = false
    ) {
        self.reservation = reservation
        self.owner = owner
        self.lines = lines
        self.ttl = ttl
        self.replaces = replaces
        self.unplaced = unplaced
        self.placement = placement
        self.online = online
    }
}

/// How the ledger chooses locations for lines that name none.
public enum Placement: UInt8, Sendable {
    /// One location for all of them together.
    case whole = 1
    /// Line by line, a line's units from several locations if need be.
    case split = 2
}

extension Reserve: LedgerCommand {
    static var journalKind: JournalRow.Kind { .reserve }
    static var scope: CommandScope { .batchable }
    package var command: Command { .reserve(self) }
    var featureVersion: FeatureVersion { max(lines.featureVersion, unplaced.featureVersion) }
    var reach: Set<CommandReach>? {
        guard unplaced.isEmpty else { return nil }
        var reach = lines.locations
        if let replaces { reach.insert(.reservation(replaces)) }
        return reach
    }
    var namedDocuments: [Document.Name] { [] }
    var journalNote: JournalNote { JournalNote(document: replaces.map(Reference.init(to:))) }
    var hasOptions: Bool { online || placement != .whole || !unplaced.isEmpty }

    static func allows(_ move: Movement) -> Bool {
        // A replaced hold may give back more than the new one takes.
        move.isOfPromises && move.onHand == 0 && move.promised != 0
    }

    func validate(_ validation: inout Validation) {
        validation.require(!lines.isEmpty || !unplaced.isEmpty, "lines", "must not be empty")
        validation.check(any: lines)
        validation.check(
            items: unplaced,
            "unplaced",
            max: min(
                LedgerLimits.placementLinesMax,
                max(0, LedgerLimits.linesMax - lines.count)
            )
        )
        validation.check(ttl: ttl)
    }

    func write(to bytes: inout [UInt8]) {
        // Only what is used is captured: the closures would copy the whole command.
        bytes.append(addingCapacity: FieldBytes.identifier + FieldBytes.owner) {
            [reservation, owner] in
            $0.append(identifier: reservation)
            $0.append(owner: owner)
        }
        bytes.append(stockLines: lines)
        bytes.append(addingCapacity: FieldBytes.varint + FieldBytes.identifier) {
            [ttl, replaces] in
            $0.append(varint: ttl.rawValue)
            $0.append(identifierIfAny: replaces)
        }
        guard hasOptions else { return }
        bytes.append(bool: online)
        bytes.append(placement.rawValue)
        bytes.append(itemLines: unplaced)
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        reservation = try cursor.identifier(bytes)
        owner = try cursor.owner(bytes)
        lines = try cursor.stockLines(bytes)
        ttl = Milliseconds(try cursor.varint(bytes))
        replaces = try cursor.identifierIfAny(bytes)
        online = options ? try cursor.bool(bytes) : false
        placement = options ? try cursor.enumeration(bytes) : .whole
        unplaced = options ? try cursor.itemLines(bytes) : []
        guard hasOptions == options else { throw .notCanonical }
    }
}
