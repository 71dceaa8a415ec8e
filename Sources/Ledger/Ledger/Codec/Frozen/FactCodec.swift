import Bytes

/// The bit that is set above a fact's 32-bit epoch when a payment follows the fact's prices.
private let paidFlag: UInt64 = 1 << 32
/// The bit that is set there for ``Fact/handlesMeasured``, in which case the totals come last.
private let measuredFlag: UInt64 = 1 << 33
/// The bit that is set there if the fact ends with numbered fields; a prefix would be taken for its command's.
private let numberedFlag: UInt64 = 1 << 34
/// The bit that is set above a trace's 16-bit fate when the totals follow.
private let totalsFlag: UInt64 = 1 << 16

/// Encodes facts, their chain hashes and their fates.
extension [UInt8] {
    mutating func append(hash: FactHash) {
        append(addingCapacity: 4 * FieldBytes.fixed64) {
            $0.append(fixed64: hash.words.0)
            $0.append(fixed64: hash.words.1)
            $0.append(fixed64: hash.words.2)
            $0.append(fixed64: hash.words.3)
        }
    }

    mutating func append(mark: FactMark) {
        append(identifier: mark.location)
        append(varint: UInt64(mark.epoch))
        append(varint: mark.sequence)
    }

    mutating func append(markIfAny mark: FactMark?) {
        append(bool: mark != nil)
        if let mark { append(mark: mark) }
    }

    mutating func append(fate: FactFate) {
        append(varint: UInt64(fate.rawValue))
    }

    mutating func append(money: Money) {
        append(signed: money.amount)
        append(text: money.currency)
    }

    mutating func append(prices: [Money]) {
        append(count: prices.count)
        for price in prices { append(money: price) }
    }

    mutating func append(signedList numbers: [Int64]) {
        append(count: numbers.count)
        for number in numbers { append(signed: number) }
    }

    mutating func append(fact: Fact) {
        fact.command.write(to: &self)
        append(
            varint: UInt64(fact.rightsEpoch) | (fact.payment == nil ? 0 : paidFlag)
                | (fact.handlesMeasured ? measuredFlag : 0)
                | (fact.decimals.isEmpty ? 0 : numberedFlag)
        )
        append(signedList: fact.rights)
        append(prices: fact.prices)
        if let payment = fact.payment { append(payment: payment) }
        if fact.handlesMeasured { append(signedList: fact.totals) }
        if !fact.decimals.isEmpty { fact.numberedFields.write(to: &self) }
    }

    mutating func append(submitted fact: SubmittedFact) {
        append(hash: fact.hash)
        append(varint: fact.claimedTime.microseconds)
        switch fact.content {
        case .known(let fact):
            append(bool: true)
            append(fact: fact)
        case .unknown(let unread):
            append(bool: false)
            append(varint: UInt64(unread.kind))
            append(varint: UInt64(unread.version))
            append(count: unread.payload.count)
            append(contentsOf: unread.payload)
        }
    }

    mutating func append(trace: FactTrace) {
        trace.numberedFields.writeAsPrefix(to: &self)
        append(mark: trace.mark)
        append(hash: trace.hash)
        append(varint: trace.claimedTime.microseconds)
        append(prices: trace.prices)
        append(varint: UInt64(trace.fate.rawValue) | (trace.totals.isEmpty ? 0 : totalsFlag))
        if !trace.totals.isEmpty { append(signedList: trace.totals) }
    }
}

extension ByteCursor {
    mutating func hash(_ bytes: RawSpan) throws(LedgerCodecError) -> FactHash {
        FactHash(
            words: (
                try fixed64(bytes), try fixed64(bytes), try fixed64(bytes), try fixed64(bytes)
            )
        )
    }

    mutating func narrow<Number: FixedWidthInteger>(
        _ bytes: RawSpan
    ) throws(LedgerCodecError) -> Number {
        guard let number = Number(exactly: try varint(bytes)) else { throw .outOfRange }
        return number
    }

    mutating func mark(_ bytes: RawSpan) throws(LedgerCodecError) -> FactMark {
        FactMark(
            location: try identifier(bytes),
            epoch: try narrow(bytes),
            sequence: try varint(bytes)
        )
    }

    mutating func markIfAny(_ bytes: RawSpan) throws(LedgerCodecError) -> FactMark? {
        try bool(bytes) ? try mark(bytes) : nil
    }

    mutating func fate(_ bytes: RawSpan) throws(LedgerCodecError) -> FactFate {
        try Self.fate(varint(bytes))
    }

    private static func fate(_ bits: UInt64) throws(LedgerCodecError) -> FactFate {
        guard bits & ~UInt64(FactFate.all.rawValue) == 0 else { throw .outOfRange }
        return FactFate(rawValue: UInt16(bits))
    }

    mutating func signedList(_ bytes: RawSpan) throws(LedgerCodecError) -> [Int64] {
        try list(ofAtLeast: 1, bytes) { cursor throws(LedgerCodecError) in
            try cursor.signed(bytes)
        }
    }

    mutating func logTime(_ bytes: RawSpan) throws(LedgerCodecError) -> LogTime {
        LogTime(microseconds: try varint(bytes))
    }

    mutating func money(_ bytes: RawSpan) throws(LedgerCodecError) -> Money {
        Money(amount: try signed(bytes), currency: try text(bytes))
    }

    mutating func prices(_ bytes: RawSpan) throws(LedgerCodecError) -> [Money] {
        try list(ofAtLeast: 2, bytes) { cursor throws(LedgerCodecError) in
            try cursor.money(bytes)
        }
    }

    /// Decodes a fact.
    ///
    /// The fact's command can't contain further commands, so no input can cause deep recursion.
    mutating func fact(_ bytes: RawSpan) throws(LedgerCodecError) -> Fact {
        let command = try Command.read(&self, bytes, isNested: true)
        guard command.isPhysical else { throw .unknownKind(command.kind.rawValue) }
        let flagged = try varint(bytes)
        let flags = paidFlag | measuredFlag | numberedFlag
        guard let rightsEpoch = UInt32(exactly: flagged & ~flags) else { throw .outOfRange }
        var fact = Fact(
            command: command,
            rightsEpoch: rightsEpoch,
            rights: try signedList(bytes),
            prices: try prices(bytes),
            payment: flagged & paidFlag == 0 ? nil : try payment(bytes)
        )
        fact.handlesMeasured = flagged & measuredFlag != 0
        if fact.handlesMeasured { fact.totals = try signedList(bytes) }
        guard flagged & numberedFlag != 0 else { return fact }
        try fact.load(NumberedFields(&self, bytes))
        guard !fact.decimals.isEmpty else { throw .notCanonical }
        return fact
    }

    mutating func submittedFact(_ bytes: RawSpan) throws(LedgerCodecError) -> SubmittedFact {
        let hash = try hash(bytes)
        let time = try logTime(bytes)
        guard try !bool(bytes) else {
            return SubmittedFact(hash: hash, claimedTime: time, content: .known(try fact(bytes)))
        }
        let kind: UInt32 = try narrow(bytes)
        let version: UInt32 = try narrow(bytes)
        let count = try count(ofAtLeast: 1, bytes)
        let start = try skip(count, bytes)
        let payload = bytes.extracting(start..<offset).withUnsafeBytes { Array($0) }
        return SubmittedFact(
            hash: hash,
            claimedTime: time,
            content: .unknown(UnreadFact(kind: kind, version: version, payload: payload))
        )
    }

    mutating func trace(_ bytes: RawSpan) throws(LedgerCodecError) -> FactTrace {
        let fields = try NumberedFields(prefixAt: &self, bytes)
        var trace = FactTrace(
            mark: try mark(bytes),
            hash: try hash(bytes),
            claimedTime: try logTime(bytes),
            prices: try prices(bytes),
            fate: []
        )
        try trace.load(fields)
        let flagged = try varint(bytes)
        trace.fate = try Self.fate(flagged & ~totalsFlag)
        guard flagged & totalsFlag != 0 else { return trace }
        trace.totals = try signedList(bytes)
        guard !trace.totals.isEmpty else { throw .notCanonical }
        return trace
    }
}
