import Ledger

/// The binary encoding of a till's answer, which is always the last part of its row.
extension AnsweredTill {
    /// Returns the encoding that is stored with the fact.
    package func encoded() -> [UInt8] {
        var writer = RecordWriter()
        write(to: &writer)
        return writer.bytes
    }

    /// Decodes a stored answer, and fails if any bytes are left over.
    package init(_ bytes: [UInt8]) throws(AgentCodecError) {
        var reader = try RecordReader(bytes)
        try self.init(from: &reader)
        try reader.end()
    }

    func write(to writer: inout RecordWriter) {
        writer.add(request)
        writer.add(digest)
        switch answer {
        case .done(let receipt):
            writer.add(ifAny: receipt) { $1.write(to: &$0) }
            receipt.writeEnd(to: &writer)
        case .refused(let refusal):
            writer.add(ifAny: TillReceipt?.none) { _, _ in }
            writer.add(Outcome.refused(refusal))
        case .unavailable: preconditionFailure("an answer of unavailable must not be stored")
        }
    }

    init(from reader: inout RecordReader) throws(AgentCodecError) {
        let request: RequestID = try reader.identifier()
        let digest = try reader.number()
        if try reader.hasValue() {
            var receipt = try TillReceipt(from: &reader)
            try receipt.readEnd(from: &reader)
            self.init(request: request, digest: digest, answer: .done(receipt))
            return
        }
        guard case .refused(let refusal) = try reader.record() as Outcome else {
            throw AgentCodecError(what: "a stored answer is neither a receipt nor a refusal")
        }
        self.init(request: request, digest: digest, answer: .refused(refusal))
    }
}

extension TillReceipt {
    fileprivate func write(to writer: inout RecordWriter) {
        writer.add(UInt64(epoch))
        writer.add(sequence)
        writer.add(ifAny: sale) { $0.add($1) }
        writer.add(time)
        writer.add(UInt64(lines.count))
        for line in lines {
            writer.add(line.sku)
            writer.add(line.quantity)
            writer.add(ifAny: line.price) { $0.add($1) }
            writer.add(line.overdrawn)
            writer.add(line.onHand)
        }
    }

    fileprivate init(from reader: inout RecordReader) throws(AgentCodecError) {
        self.init(
            epoch: try reader.narrow(),
            sequence: try reader.number(),
            sale: try reader.hasValue() ? reader.identifier() : nil,
            time: try reader.time(),
            lines: []
        )
        let count = try reader.number()
        guard count <= UInt64(LedgerLimits.linesMax) else {
            throw AgentCodecError(what: "too many lines")
        }
        for _ in 0..<count {
            lines.append(
                Line(
                    sku: try reader.identifier(),
                    quantity: try reader.signed(),
                    price: try reader.hasValue() ? reader.money() : nil,
                    overdrawn: try reader.signed(),
                    onHand: try reader.signed()
                )
            )
        }
    }
}

/// The end of a receipt, which later releases have added: the payment, the lines' totals, and then the detail.
extension TillReceipt {
    private enum DetailTag: UInt8 {
        case handOver = 1
        case returned = 2
        case exchange = 3
        /// The totals of the lines, after which any other detail follows.
        case totals = 4
    }

    fileprivate func writeEnd(to writer: inout RecordWriter) {
        let hasTotals = lines.contains { $0.total != nil }
        if let payment {
            writer.add(payment)
        } else if detail != nil || hasTotals {
            writer.add([UInt8]())
        }
        if hasTotals {
            writer.add(UInt64(DetailTag.totals.rawValue))
            for line in lines { writer.add(ifAny: line.total) { $0.add($1) } }
        }
        switch detail {
        case nil: break
        case .handOver(let id, let number):
            writer.add(UInt64(DetailTag.handOver.rawValue))
            writer.add(id)
            writer.add(ifAny: number) { $0.add($1) }
        case .returned(let check):
            writer.add(UInt64(DetailTag.returned.rawValue))
            writer.add(UInt64(check.rawValue))
        case .exchange(for: let returned):
            writer.add(UInt64(DetailTag.exchange.rawValue))
            returned.write(to: &writer)
            returned.writeEnd(to: &writer)
        }
    }

    fileprivate mutating func readEnd(
        from reader: inout RecordReader,
        isWithinExchange: Bool = false
    ) throws(AgentCodecError) {
        guard !reader.isAtEnd else { return }
        payment = try reader.recordUnlessEmpty()
        guard !reader.isAtEnd || payment == nil else { return }
        var tag = DetailTag(rawValue: try reader.narrow())
        if tag == .totals {
            for index in lines.indices {
                lines[index].total = try reader.hasValue() ? reader.signed() : nil
            }
            guard !reader.isAtEnd else { return }
            tag = DetailTag(rawValue: try reader.narrow())
        }
        switch tag {
        case .handOver:
            let id: ReservationID = try reader.identifier()
            detail = .handOver(id, number: try reader.hasValue() ? reader.identifier() : nil)
        case .returned:
            guard let check = ReturnCheck(rawValue: try reader.narrow()) else {
                throw AgentCodecError(what: "an unknown result of a return's check")
            }
            detail = .returned(check)
        case .exchange where !isWithinExchange:
            var returned = try TillReceipt(from: &reader)
            try returned.readEnd(from: &reader, isWithinExchange: true)
            detail = .exchange(for: returned)
        case .exchange, .totals, nil: throw AgentCodecError(what: "an unknown kind of receipt")
        }
    }
}
