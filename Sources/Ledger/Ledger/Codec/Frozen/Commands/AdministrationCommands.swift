import Bytes

extension SetAccess {
    func write(to bytes: inout [UInt8]) {
        bytes.append(identifier: name)
        bytes.append(namedRole?.rawValue ?? 0)
        bytes.append(identifiers: locations)
        bytes.append(bool: token != nil)
        if let token { bytes.append(hash: token) }
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        name = try cursor.identifier(bytes)
        let number = try cursor.byte(bytes)
        let named = NamedRole(rawValue: number)
        role = named?.base
        (isManager, isCashier) = (named == .manager, named == .cashier)
        guard number == 0 || role != nil else { throw .unknownKind(number) }
        locations = try cursor.identifiers(bytes)
        token = try cursor.bool(bytes) ? try cursor.hash(bytes) : nil
    }
}

extension Batch {
    func write(to bytes: inout [UInt8]) {
        bytes.append(count: commands.count)
        for command in commands { command.write(to: &bytes) }
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        let count = try cursor.count(ofAtLeast: 2, bytes)
        commands = []
        commands.reserveCapacity(min(count, LedgerLimits.batchCommandsMax))
        for _ in 0..<count { commands.append(try Command.read(&cursor, bytes, isNested: true)) }
    }
}

extension SetRetention {
    func write(to bytes: inout [UInt8]) { bytes.append(varint: UInt64(days)) }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        days = try cursor.narrow(bytes)
    }
}
