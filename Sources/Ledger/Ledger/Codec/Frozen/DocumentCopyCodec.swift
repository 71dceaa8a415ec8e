import Bytes

extension [UInt8] {
    /// Encodes each document snapshot as its time and a length-prefixed `Outcome` record.
    mutating func append(copies: [DocumentSnapshot]) {
        append(count: copies.count)
        for copy in copies {
            var record: [UInt8] = []
            copy.document.outcome.encode(into: &record)
            append(varint: copy.asOf.microseconds)
            append(count: record.count)
            append(contentsOf: record)
        }
    }
}

extension ByteCursor {
    mutating func copies(_ bytes: RawSpan) throws(LedgerCodecError) -> [DocumentSnapshot] {
        let count = try count(ofAtLeast: 4, bytes)
        guard count > 0 else { throw .notCanonical }
        var copies: [DocumentSnapshot] = []
        for _ in 0..<count {
            let asOf = try logTime(bytes)
            let start = try skip(try self.count(ofAtLeast: 1, bytes), bytes)
            guard let document = Document(try Outcome.decode(bytes.extracting(start..<offset)))
            else { throw .outOfRange }
            copies.append(DocumentSnapshot(document, asOf: asOf))
        }
        return copies
    }
}

/// Converts between a document and the `Outcome` that carries it, which is how documents are encoded.
extension Document {
    package var outcome: Outcome {
        switch self {
        case .reservation(let reservation): .reservation(reservation)
        case .sale(let sale): .sale(sale)
        case .transfer(let transfer): .transfer(transfer)
        }
    }

    package init?(_ outcome: Outcome) {
        switch outcome {
        case .reservation(let reservation): self = .reservation(reservation)
        case .sale(let sale): self = .sale(sale)
        case .transfer(let transfer): self = .transfer(transfer)
        default: return nil
        }
    }
}
