import Bytes

extension DisconnectStore {
    func write(to bytes: inout [UInt8]) {
        bytes.append(identifier: location)
        bytes.append(varint: expectedVersion)
        bytes.append(varint: knownThrough.microseconds)
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        location = try cursor.identifier(bytes)
        expectedVersion = try cursor.varint(bytes)
        knownThrough = try cursor.logTime(bytes)
    }
}

extension GrantAllotment {
    func write(to bytes: inout [UInt8]) {
        bytes.append(identifier: location)
        bytes.append(varint: UInt64(epoch))
        bytes.append(itemLines: lines)
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        location = try cursor.identifier(bytes)
        epoch = try cursor.narrow(bytes)
        lines = try cursor.itemLines(bytes)
    }
}

extension RecallAllotment {
    func write(to bytes: inout [UInt8]) {
        bytes.append(identifier: location)
        bytes.append(itemLines: lines)
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        location = try cursor.identifier(bytes)
        lines = try cursor.itemLines(bytes)
    }
}

extension RegisterStore {
    func write(to bytes: inout [UInt8]) {
        bytes.append(identifier: location)
        bytes.append(identifier: instance)
        bytes.append(bool: takeover)
        bytes.append(bool: settings != nil)
        if let settings { bytes.append(settings: settings) }
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        location = try cursor.identifier(bytes)
        instance = try cursor.identifier(bytes)
        takeover = try cursor.bool(bytes)
        settings = try cursor.bool(bytes) ? try cursor.settings(bytes) : nil
    }
}

extension ReplayFact {
    func write(to bytes: inout [UInt8]) {
        bytes.append(mark: mark)
        bytes.append(hash: hash)
        bytes.append(bool: fact != nil)
        if let fact { bytes.append(fact: fact) }
        bytes.append(identifierIfAny: reason)
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        mark = try cursor.mark(bytes)
        hash = try cursor.hash(bytes)
        fact = try cursor.bool(bytes) ? try cursor.fact(bytes) : nil
        reason = try cursor.identifierIfAny(bytes)
    }
}

extension ResolveConflict {
    func write(to bytes: inout [UInt8]) {
        bytes.append(key: conflict)
        bytes.append(decision.rawValue)
        bytes.append(identifierIfAny: reason)
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        conflict = try cursor.recordKey(bytes)
        decision = try cursor.enumeration(bytes)
        reason = try cursor.identifierIfAny(bytes)
    }
}

extension ReturnAllotment {
    func write(to bytes: inout [UInt8]) {
        bytes.append(stockLines: lines)
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        lines = try cursor.stockLines(bytes)
    }
}

extension RevokeAllotment {
    func write(to bytes: inout [UInt8]) {
        bytes.append(identifier: location)
        bytes.append(varint: UInt64(epoch))
        bytes.append(identifiers: skus)
        bytes.append(identifierIfAny: reason)
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        location = try cursor.identifier(bytes)
        epoch = try cursor.narrow(bytes)
        skus = try cursor.identifiers(bytes)
        reason = try cursor.identifierIfAny(bytes)
    }
}

extension SubmitFacts {
    func write(to bytes: inout [UInt8]) {
        bytes.append(identifier: location)
        bytes.append(varint: UInt64(epoch))
        bytes.append(varint: firstSequence)
        bytes.append(hash: previousHash)
        bytes.append(count: facts.count)
        for fact in facts { bytes.append(submitted: fact) }
        bytes.append(bool: completeThrough != nil)
        if let completeThrough { bytes.append(varint: completeThrough.microseconds) }
        bytes.append(bool: isSalvage)
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        location = try cursor.identifier(bytes)
        epoch = try cursor.narrow(bytes)
        firstSequence = try cursor.varint(bytes)
        previousHash = try cursor.hash(bytes)
        let count = try cursor.count(ofAtLeast: 36, bytes)
        facts = []
        facts.reserveCapacity(min(count, LedgerLimits.factsMax))
        for _ in 0..<count { facts.append(try cursor.submittedFact(bytes)) }
        completeThrough = try cursor.bool(bytes) ? try cursor.logTime(bytes) : nil
        isSalvage = try cursor.bool(bytes)
    }
}
