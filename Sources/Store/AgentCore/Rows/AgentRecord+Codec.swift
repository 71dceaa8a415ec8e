import Ledger

/// The binary encoding of records, which omits a record's kind because its key gives it.
extension AgentRecord {
    package func encoded() -> [UInt8] {
        var writer = RecordWriter()
        switch self {
        case .head(let head): head.write(to: &writer)
        case .item(let item): writer.add(item)
        case .offer(let offer): writer.add(offer)
        case .level(let level): writer.add(level)
        case .reservation(let reservation): writer.add(reservation)
        case .transfer(let transfer): writer.add(transfer)
        case .purchaseOrder(let order): writer.add(StoreRecord.purchasing(.order(order)))
        case .allotment(let allotment): writer.add(StoreRecord.allotment(allotment))
        case .answer(let till): till.write(to: &writer)
        case .edit(let edit):
            writer.add(edit.request)
            writer.add(edit.sku)
            writer.add(ifAny: edit.price) { $0.add($1) }
            writer.add(ifAny: edit.base) { $0.add($1) }
        case .location(let location): writer.add(location)
        case .counted(let line):
            writer.add(line.total.sku)
            writer.add(line.total.location)
            writer.add(line.total.counted)
            writer.add(line.total.book)
            if let damage = line.damage {
                writer.add(damage.counted)
                writer.add(damage.book)
            }
        case .openReturn(let open):
            writer.add(open.request)
            writer.add(open.digest)
            writer.add(open.returnID)
            writer.add(open.goods)
            writer.add(UInt64(open.hasReceipt ? 1 : 0))
            writer.add(ifAny: open.sale) { $0.add($1) }
        case .checkedReturn(let checked):
            writer.add(UInt64(checked.isRepeated ? 1 : 0))
            writer.add(checked.fact)
            writer.add(checked.afterSequence)
            writer.add(checked.time)
            // The answer must come last, because its optional fields are read until the row ends.
            writer.add(ifAny: checked.till) { $1.write(to: &$0) }
        case .measure(let measure):
            writer.add(measure.unit)
            writer.add(UInt64(measure.decimals))
        case .number(let number): writer.add(number)
        case .name(let name): writer.add(name)
        }
        return writer.bytes
    }

    /// Decodes a record of the given kind, and fails if any bytes are left over.
    package init(_ kind: AgentKey.Kind, _ bytes: [UInt8]) throws(AgentCodecError) {
        var reader = try RecordReader(bytes)
        switch kind {
        case .head: self = .head(try AgentHead(from: &reader))
        case .item, .nextItem: self = .item(try reader.record())
        case .offer, .nextOffer: self = .offer(try reader.record())
        case .level, .nextLevel: self = .level(try reader.record())
        case .reservation, .nextReservation: self = .reservation(try reader.record())
        case .transfer, .nextTransfer: self = .transfer(try reader.record())
        case .purchaseOrder, .nextPurchaseOrder:
            guard case .purchasing(.order(let order)) = try reader.record() as StoreRecord else {
                throw AgentCodecError(what: "a purchase order's row holds another kind of record")
            }
            self = .purchaseOrder(order)
        case .allotment:
            guard case .allotment(let allotment) = try reader.record() as StoreRecord else {
                throw AgentCodecError(what: "an allotment row holds another kind of record")
            }
            self = .allotment(allotment)
        case .answer: self = .answer(try AnsweredTill(from: &reader))
        case .answerOrder, .handOvers, .unresolvedReturn, .source: self = .name(try reader.text())
        case .edit:
            self = .edit(
                PriceEdit(
                    request: try reader.identifier(),
                    sku: try reader.identifier(),
                    price: try reader.hasValue() ? reader.money() : nil,
                    base: try reader.hasValue() ? reader.money() : nil
                )
            )
        case .location: self = .location(try reader.record())
        case .counted:
            let total = CountLine(
                sku: try reader.identifier(),
                location: try reader.identifier(),
                counted: try reader.signed(),
                book: try reader.signed()
            )
            // Earlier releases stored no damaged units.
            let damage =
                reader.isAtEnd
                ? nil
                : OpenCountLine.Damage(counted: try reader.signed(), book: try reader.signed())
            self = .counted(OpenCountLine(total: total, damage: damage))
        case .openReturn:
            self = .openReturn(
                StoredReturn(
                    request: try reader.identifier(),
                    digest: try reader.number(),
                    returnID: try reader.identifier(),
                    goods: try reader.fact(),
                    hasReceipt: try reader.number() != 0,
                    sale: try reader.hasValue() ? reader.fact() : nil
                )
            )
        case .checkedReturn:
            let isRepeated = try reader.number() != 0
            self = .checkedReturn(
                CheckedReturn(
                    fact: try reader.fact(),
                    afterSequence: try reader.number(),
                    time: try reader.time(),
                    till: try reader.hasValue() ? AnsweredTill(from: &reader) : nil,
                    isRepeated: isRepeated
                )
            )
        case .measure:
            let (unit, decimals): (String, Int) = (try reader.text(), try reader.narrow())
            guard decimals <= Measure.decimalsMax else {
                throw AgentCodecError(what: "too many decimal places")
            }
            self = .measure(Measure(unit: unit, decimals: decimals))
        case .returned, .stale, .receipt, .returnIndex, .completeMirror, .renamed, .corrections:
            self = .number(try reader.signed())
        }
        try reader.end()
    }
}

extension AgentHead {
    fileprivate func write(to writer: inout RecordWriter) {
        writer.add(location)
        writer.add(instance)
        writer.add(UInt64(epoch))
        writer.add(UInt64(firstEpoch))
        writer.add(UInt64(frozen?.rawValue ?? 0))
        writer.add(ifAny: cluster) { $0.add($1) }
        writer.add(UInt64(isRestored ? 1 : 0))
        writer.add(sequence)
        writer.add(hash)
        writer.add(acknowledged)
        writer.add(acknowledgedHash)
        writer.add(firstRetained)
        writer.add(lastSeenTime)
        writer.add(UInt64(acknowledgements.count))
        for acknowledgement in acknowledgements {
            writer.add(acknowledgement.sequence)
            writer.add(acknowledgement.time)
        }
        writer.add(ifAny: mirror) { writer, mirror in
            writer.add(mirror.position.rawValue)
            writer.add(mirror.known)
        }
        writer.add(ifAny: allotmentsUnknownThrough) { $0.add($1) }
        writer.add(lastEdit)
        writer.add(lastAnswer)
    }

    fileprivate init(from reader: inout RecordReader) throws(AgentCodecError) {
        self.init(location: try reader.identifier(), instance: try reader.identifier())
        epoch = try reader.narrow()
        firstEpoch = try reader.narrow()
        let reason: UInt8 = try reader.narrow()
        frozen = Frozen(rawValue: reason)
        guard reason == 0 || frozen != nil else {
            throw AgentCodecError(what: "an unknown reason for freezing the agent")
        }
        cluster = try reader.hasValue() ? reader.identifier() : nil
        isRestored = try reader.number() != 0
        sequence = try reader.number()
        hash = try reader.hash()
        acknowledged = try reader.number()
        acknowledgedHash = try reader.hash()
        firstRetained = try reader.number()
        lastSeenTime = try reader.time()
        let count = try reader.number()
        guard count <= 1_000 else { throw AgentCodecError(what: "too many acknowledgements") }
        for _ in 0..<count {
            acknowledgements.append(
                Acknowledgement(sequence: try reader.number(), time: try reader.time())
            )
        }
        if try reader.hasValue() {
            mirror = Mirror(position: Position(try reader.number()), known: try reader.number())
        }
        allotmentsUnknownThrough = try reader.hasValue() ? reader.number() : nil
        lastEdit = try reader.number()
        lastAnswer = try reader.number()
        guard firstRetained <= acknowledged + 1, acknowledged <= sequence else {
            throw AgentCodecError(what: "the head record's sequence numbers are inconsistent")
        }
    }
}
