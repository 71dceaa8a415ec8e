import Bytes

/// Encodes and decodes the records that the ledger keeps for store agents, access grants and retention.
extension StoreRecord: LedgerRecord {
    private enum Tag: UInt8 {
        case agent = 1
        case closedEpoch = 2
        case allotment = 3
        case fact = 4
        case conflict = 5
        case quarantined = 6
        case access = 7
        case retention = 8
        case lastCount = 9
        case orderPolicy = 10
        case lastErasure = 11
        case purchasing = 17
        case cost = 32
        case settings = 33
        case levelOrders = 34
    }

    public func encode(into bytes: inout [UInt8]) {
        bytes.append(Self.newestFormat)
        switch self {
        case .agent(let agent):
            bytes.append(Tag.agent.rawValue)
            bytes.append(agent: agent)
        case .closedEpoch(let epoch):
            bytes.append(Tag.closedEpoch.rawValue)
            bytes.append(identifier: epoch.instance)
            bytes.append(varint: epoch.lastSequence)
            bytes.append(hash: epoch.lastHash)
        case .allotment(let allotment):
            bytes.append(Tag.allotment.rawValue)
            bytes.append(allotment: allotment)
        case .fact(let hash, let fate):
            bytes.append(Tag.fact.rawValue)
            bytes.append(hash: hash)
            bytes.append(fate: fate)
        case .conflict(let conflict):
            bytes.append(Tag.conflict.rawValue)
            bytes.append(conflict: conflict)
        case .quarantined(let fact):
            bytes.append(Tag.quarantined.rawValue)
            bytes.append(mark: fact.mark)
            bytes.append(submitted: fact.fact)
            bytes.append(varint: fact.since.microseconds)
        case .access(let grants):
            bytes.append(Tag.access.rawValue)
            bytes.append(grants: grants)
        case .retention(let retention):
            bytes.append(Tag.retention.rawValue)
            bytes.append(varint: UInt64(retention.days))
            bytes.append(varint: retention.horizon.microseconds)
        case .orderPolicy(let policy):
            bytes.append(Tag.orderPolicy.rawValue)
            bytes.append(varint: UInt64(policy.unpaidMinutes))
            bytes.append(varint: UInt64(policy.recipientDays))
        case .settings(let settings):
            bytes.append(Tag.settings.rawValue)
            settings.numberedFields.write(to: &bytes)
        case .levelOrders(let orders):
            bytes.append(Tag.levelOrders.rawValue)
            orders.write(field: &bytes)
        case .purchasing(let record):
            bytes.append(Tag.purchasing.rawValue)
            bytes.append(purchasing: record)
        case .lastErasure(let position):
            bytes.append(Tag.lastErasure.rawValue)
            bytes.append(varint: position.rawValue)
        case .cost(let record):
            bytes.append(Tag.cost.rawValue)
            bytes.append(cost: record)
        case .lastCount(let time):
            bytes.append(Tag.lastCount.rawValue)
            bytes.append(varint: time.microseconds)
        }
    }

    public static func decode(_ bytes: RawSpan) throws(LedgerCodecError) -> StoreRecord {
        var cursor = try ByteCursor(Self.self, bytes)
        let record = try read(&cursor, bytes)
        try cursor.expectEnd(bytes)
        return record
    }

    private static func read(
        _ cursor: inout ByteCursor,
        _ bytes: RawSpan
    ) throws(LedgerCodecError) -> StoreRecord {
        switch try cursor.enumeration(bytes) as Tag {
        case .agent: return .agent(try cursor.agent(bytes))
        case .closedEpoch:
            return .closedEpoch(
                ClosedEpoch(
                    instance: try cursor.identifier(bytes),
                    lastSequence: try cursor.varint(bytes),
                    lastHash: try cursor.hash(bytes)
                )
            )
        case .allotment: return .allotment(try cursor.allotment(bytes))
        case .fact: return .fact(hash: try cursor.hash(bytes), fate: try cursor.fate(bytes))
        case .conflict: return .conflict(try cursor.conflict(bytes))
        case .access: return .access(try cursor.grants(bytes))
        case .orderPolicy:
            return .orderPolicy(
                OrderPolicy(
                    unpaidMinutes: try cursor.narrow(bytes),
                    recipientDays: try cursor.narrow(bytes)
                )
            )
        case .settings:
            var settings = LedgerSettings()
            try settings.load(NumberedFields(&cursor, bytes))
            return .settings(settings)
        case .levelOrders: return .levelOrders(try LevelOrders(field: &cursor, bytes))
        case .purchasing: return .purchasing(try cursor.purchasingRecord(bytes))
        case .lastErasure: return .lastErasure(Position(try cursor.varint(bytes)))
        case .cost: return .cost(try cursor.costRecord(bytes))
        case .lastCount: return .lastCount(try cursor.logTime(bytes))
        case .retention:
            return .retention(
                Retention(days: try cursor.narrow(bytes), horizon: try cursor.logTime(bytes))
            )
        case .quarantined:
            return .quarantined(
                QuarantinedFact(
                    mark: try cursor.mark(bytes),
                    fact: try cursor.submittedFact(bytes),
                    since: try cursor.logTime(bytes)
                )
            )
        }
    }
}

extension StoreAgent {
    /// The bit in the agent's state byte that says that `link` and `lastCountTime` follow the other fields.
    fileprivate static let linkFlag: UInt8 = 0x40

    /// Whether `link` or `lastCountTime` is set.
    ///
    /// If neither is, the agent is encoded in the form that earlier releases read.
    fileprivate var hasLinkFields: Bool { link != StoreLink() || lastCountTime.microseconds > 0 }
}

extension [UInt8] {
    mutating func append(agent: StoreAgent) {
        agent.numberedFields.writeAsPrefix(to: &self)
        append(identifier: agent.location)
        append(varint: UInt64(agent.epoch))
        append(identifier: agent.instance)
        append(agent.state.rawValue | (agent.hasLinkFields ? StoreAgent.linkFlag : 0))
        append(settings: agent.settings)
        append(varint: agent.lastSequence)
        append(hash: agent.lastHash)
        append(varint: agent.lastSeen.microseconds)
        append(varint: agent.knownThrough.microseconds)
        append(signed: agent.allottedUnits)
        append(varint: agent.factCount)
        append(varint: agent.conflictCount)
        append(varint: agent.quarantineCount)
        append(varint: agent.version)
        guard agent.hasLinkFields else { return }
        append(bool: agent.link.isConnected)
        append(varint: agent.link.since.rawValue)
        append(varint: agent.link.version)
        append(varint: agent.lastCountTime.microseconds)
    }

    mutating func append(allotment: Allotment) {
        append(varint: UInt64(allotment.epoch))
        append(signed: allotment.granted)
        append(signed: allotment.used)
        append(signed: allotment.recalled)
        append(signed: allotment.frozen)
    }

    mutating func append(conflict: Conflict) {
        conflict.numberedFields.writeAsPrefix(to: &self)
        append(conflict.kind.rawValue)
        append(identifier: conflict.location)
        append(identifierIfAny: conflict.sku)
        append(varint: conflict.openedAt.rawValue)
        append(varint: conflict.openedTime.microseconds)
        append(markIfAny: conflict.cause)
        append(signed: conflict.quantity)
        append(identifiers: conflict.promises)
        append(varint: UInt64((conflict.mismatch?.rawValue ?? -1) + 1))
        append(priceIfAny: conflict.wanted)
    }

    mutating func append(receipt: FactsReceipt) {
        append(identifier: receipt.location)
        append(varint: UInt64(receipt.epoch))
        append(varint: receipt.lastSequence)
        append(hash: receipt.lastHash)
        append(count: receipt.fates.count)
        for fate in receipt.fates { append(fate: fate) }
    }

    mutating func append(allotments views: [AllotmentView]) {
        append(count: views.count)
        for view in views {
            append(identifier: view.sku)
            append(allotment: view.allotment)
        }
    }
}

extension ByteCursor {
    mutating func agent(_ bytes: RawSpan) throws(LedgerCodecError) -> StoreAgent {
        let fields = try NumberedFields(prefixAt: &self, bytes)
        let location: LocationID = try identifier(bytes)
        let epoch: UInt32 = try narrow(bytes)
        let instance: Reference = try identifier(bytes)
        let flagged = try byte(bytes)
        guard let state = StoreAgent.State(rawValue: flagged & ~StoreAgent.linkFlag) else {
            throw .unknownKind(flagged)
        }
        var agent = StoreAgent(
            location: location,
            epoch: epoch,
            instance: instance,
            settings: try settings(bytes),
            lastSeen: LogTime(microseconds: 0)
        )
        try agent.load(fields)
        agent.state = state
        agent.lastSequence = try varint(bytes)
        agent.lastHash = try hash(bytes)
        agent.lastSeen = try logTime(bytes)
        agent.knownThrough = try logTime(bytes)
        agent.allottedUnits = try signed(bytes)
        agent.factCount = try varint(bytes)
        agent.conflictCount = try varint(bytes)
        agent.quarantineCount = try varint(bytes)
        agent.version = try varint(bytes)
        guard flagged & StoreAgent.linkFlag != 0 else { return agent }
        agent.link = StoreLink(
            isConnected: try bool(bytes),
            since: Position(try varint(bytes)),
            version: try varint(bytes)
        )
        agent.lastCountTime = try logTime(bytes)
        guard agent.hasLinkFields else { throw .notCanonical }
        return agent
    }

    mutating func allotment(_ bytes: RawSpan) throws(LedgerCodecError) -> Allotment {
        var allotment = Allotment(epoch: try narrow(bytes))
        allotment.granted = try signed(bytes)
        allotment.used = try signed(bytes)
        allotment.recalled = try signed(bytes)
        allotment.frozen = try signed(bytes)
        return allotment
    }

    mutating func conflict(_ bytes: RawSpan) throws(LedgerCodecError) -> Conflict {
        let fields = try NumberedFields(prefixAt: &self, bytes)
        var conflict = Conflict(
            kind: try enumeration(bytes),
            location: try identifier(bytes),
            sku: try identifierIfAny(bytes),
            openedAt: Position(try varint(bytes)),
            openedTime: try logTime(bytes),
            cause: try markIfAny(bytes),
            quantity: try signed(bytes)
        )
        conflict.promises = try identifiers(bytes)
        let reason = try varint(bytes)
        if reason > 0 {
            guard let raw = Int(exactly: reason - 1),
                let mismatch = Refusal.Reason(rawValue: raw)
            else { throw .outOfRange }
            conflict.mismatch = mismatch
        }
        conflict.wanted = try priceIfAny(bytes)
        try conflict.load(fields)
        return conflict
    }

    mutating func receipt(_ bytes: RawSpan) throws(LedgerCodecError) -> FactsReceipt {
        FactsReceipt(
            location: try identifier(bytes),
            epoch: try narrow(bytes),
            lastSequence: try varint(bytes),
            lastHash: try hash(bytes),
            fates: try list(ofAtLeast: 1, bytes) { cursor throws(LedgerCodecError) in
                try cursor.fate(bytes)
            }
        )
    }

    mutating func allotments(_ bytes: RawSpan) throws(LedgerCodecError) -> [AllotmentView] {
        try list(ofAtLeast: 7, bytes) { cursor throws(LedgerCodecError) in
            AllotmentView(sku: try cursor.identifier(bytes), allotment: try cursor.allotment(bytes))
        }
    }
}
