import Bytes

private enum CostRecordTag: UInt8 {
    case totals = 1
    case level = 2
    case transit = 3
    case sources = 4
    case delivered = 5
    case lastCosted = 6
}

/// Encodes costs and values.
extension [UInt8] {
    mutating func append(cost record: CostRecord) {
        switch record {
        case .totals(let totals):
            append(CostRecordTag.totals.rawValue)
            append(text: totals.currency)
            for sum in totals.flows { append(signed: sum) }
            append(signed: totals.differences)
        case .level(let level):
            append(CostRecordTag.level.rawValue)
            append(value: level.value)
            append(bool: level.average != nil)
            if let average = level.average { append(lot: average) }
        case .transit(let units, let amount):
            append(CostRecordTag.transit.rawValue)
            append(lot: CostedUnits(units: units, amount: amount))
        case .sources(let sources):
            append(CostRecordTag.sources.rawValue)
            sources.write(field: &self)
        case .delivered(let goods):
            append(CostRecordTag.delivered.rawValue)
            goods.write(field: &self)
        case .lastCosted(let location):
            append(CostRecordTag.lastCosted.rawValue)
            location.rawValue.write(field: &self)
        }
    }

    /// Appends a row's changes of value; a count of 0 announces numbered fields, because a mark could be a count.
    mutating func append(values changes: [ValueChange]) {
        if changes.contains(where: \.hasCorrections) {
            append(count: 0)
            ValueCorrections(of: changes).write(field: &self)
        }
        append(count: changes.count)
        for change in changes {
            append(varint: change.key.rawValue)
            append(value: change.before)
            append(value: change.after)
            append(lot: change.flow)
            append(signed: change.difference)
        }
    }

    mutating func append(costs: [CostedUnits]) {
        append(count: costs.count)
        for lot in costs { append(lot: lot) }
    }

    mutating func append(lot: CostedUnits) {
        append(signed: lot.units)
        append(signed: lot.amount)
    }

    private mutating func append(value: StockValue) {
        append(lot: CostedUnits(units: value.units, amount: value.amount))
        append(signed: value.inTransit)
    }
}

extension ByteCursor {
    mutating func costRecord(_ bytes: RawSpan) throws(LedgerCodecError) -> CostRecord {
        switch try enumeration(bytes) as CostRecordTag {
        case .totals:
            var totals = CostTotals(currency: try text(bytes))
            for index in totals.flows.indices { totals.flows[index] = try signed(bytes) }
            totals.differences = try signed(bytes)
            return .totals(totals)
        case .level:
            var level = LevelValue()
            level.value = try stockValue(bytes)
            if try bool(bytes) { level.average = try lot(bytes) }
            return .level(level)
        case .transit:
            let transit = try lot(bytes)
            return .transit(units: transit.units, amount: transit.amount)
        case .sources: return .sources(try CostSources(field: &self, bytes))
        case .delivered: return .delivered(try DeliveredUnits(field: &self, bytes))
        case .lastCosted: return .lastCosted(LocationKey(try narrow(bytes)))
        }
    }

    /// Reads a row's changes of value, of which there must be at least one.
    mutating func values(_ bytes: RawSpan) throws(LedgerCodecError) -> [ValueChange] {
        var ahead = self
        var corrections = ValueCorrections()
        if try ahead.byte(bytes) == 0 {
            corrections = try ValueCorrections(field: &ahead, bytes)
            guard corrections != ValueCorrections() else { throw .notCanonical }
            self = ahead
        }
        var changes = try list(ofAtLeast: 10, bytes) { cursor throws(LedgerCodecError) in
            ValueChange(
                key: LevelKey(rawValue: try cursor.varint(bytes)),
                before: try cursor.stockValue(bytes),
                after: try cursor.stockValue(bytes),
                flow: try cursor.lot(bytes),
                difference: try cursor.number(within: 3 * StockValue.amountMax, bytes)
            )
        }
        guard !changes.isEmpty else { throw .notCanonical }
        guard corrections != ValueCorrections() else { return changes }
        try corrections.apply(to: &changes)
        guard corrections == ValueCorrections(of: changes) else { throw .notCanonical }
        return changes
    }

    /// Reads the costs of a document's lines, of which there must be at least one.
    mutating func costs(_ bytes: RawSpan) throws(LedgerCodecError) -> [CostedUnits] {
        let costs = try list(ofAtLeast: 2, bytes) { cursor throws(LedgerCodecError) in
            try cursor.lot(bytes)
        }
        guard !costs.isEmpty else { throw .notCanonical }
        return costs
    }

    mutating func lot(_ bytes: RawSpan) throws(LedgerCodecError) -> CostedUnits {
        CostedUnits(
            units: try number(within: 2 * LedgerLimits.bucketMax, bytes),
            amount: try number(within: StockValue.amountMax, bytes)
        )
    }

    private mutating func stockValue(_ bytes: RawSpan) throws(LedgerCodecError) -> StockValue {
        var value = StockValue()
        let onHand = try lot(bytes)
        (value.units, value.amount) = (onHand.units, onHand.amount)
        value.inTransit = try number(within: StockValue.amountMax, bytes)
        return value
    }

    /// Reads a number and checks its range, so that sums of a few such numbers can't overflow.
    private mutating func number(
        within limit: Int64,
        _ bytes: RawSpan
    ) throws(LedgerCodecError) -> Int64 {
        let number = try signed(bytes)
        guard number.magnitude <= limit.magnitude else { throw .outOfRange }
        return number
    }
}
