import Bytes
package import Ledger

/// Encodes common answers directly as protobuf, which is faster than using the generated messages.
extension Answer {
    /// The reply of a unary method, encoded; the answer must not be a refusal, which is sent as a gRPC status.
    package var messageBytes: [UInt8] {
        isPlain ? [UInt8](capacity: bytesMax) { write(to: &$0) } : ProtoAnswer(self).wireBytes
    }

    /// Returns `messageBytes` plus the `credit` field: the number of facts that the store may have in flight.
    package func messageBytes(credit: Int) -> [UInt8] {
        var bytes = messageBytes
        bytes.append(addingCapacity: FieldBytes.number) {
            $0.append(field: 17, number: UInt64(UInt32(clamping: credit)))
        }
        return bytes
    }

    /// Whether the hand-written encoder handles this answer; it covers only the frequent kinds.
    var isPlain: Bool {
        guard measures.isEmpty else { return false }
        return switch outcome {
        case .version, .levels, .facts: !validated
        case .reservation(let reservation):
            !validated && !reservation.hasAmounts && !reservation.isRouted
        case .batch(let outcomes): !validated && outcomes.allSatisfy { part($0).isPlain }
        case .counted, .sale, .transfer, .offer, .store, .allotments, .done, .erased, .supplier,
            .purchaseOrder, .refused:
            false
        }
    }

    /// The answer to one command of an atomic batch.
    func part(_ outcome: Outcome) -> Answer {
        var part = self
        part.outcome = outcome
        return part
    }

    func write(to bytes: inout OutputSpan<UInt8>) {
        bytes.append(field: 1, number: position.rawValue)
        bytes.append(field: 2, number: logTime.microseconds)
        bytes.append(field: 3, flag: replayed)
        switch outcome {
        case .version(let version):
            // A oneof member is written even if it has the default value.
            bytes.append(FieldKey.number(4))
            bytes.append(varint: version)
        case .levels(let views):
            bytes.append(field: 5) { bytes in
                for view in views { bytes.append(field: 1) { view.write(to: &$0) } }
            }
        case .reservation(let reservation):
            bytes.append(field: 6) { reservation.write(to: &$0) }
        case .facts(let receipt):
            bytes.append(field: 14) { receipt.write(to: &$0) }
        case .batch(let outcomes):
            bytes.append(field: 11) { bytes in
                for outcome in outcomes { bytes.append(field: 1) { part(outcome).write(to: &$0) } }
            }
        case .counted, .sale, .transfer, .offer, .store, .allotments, .done, .erased, .supplier,
            .purchaseOrder, .refused:
            preconditionFailure("only the generated messages can encode an answer that isn't plain")
        }
    }

    /// An upper bound on the size of the encoded answer.
    var bytesMax: Int {
        let outcomeMax =
            switch outcome {
            case .version: FieldBytes.number
            case .levels(let views): FieldBytes.message + views.count * LevelView.bytesMax
            case .reservation(let reservation): FieldBytes.message + reservation.bytesMax
            case .facts(let receipt): FieldBytes.message + receipt.bytesMax
            case .batch(let outcomes):
                outcomes.reduce(FieldBytes.message) { $0 + FieldBytes.message + part($1).bytesMax }
            case .counted, .sale, .transfer, .offer, .store, .allotments, .done, .erased, .supplier,
                .purchaseOrder, .refused:
                0
            }
        return 3 * FieldBytes.number + outcomeMax
    }
}

extension Reservation {
    fileprivate func write(to bytes: inout OutputSpan<UInt8>) {
        bytes.append(field: 1, identifier: id)
        bytes.append(field: 2) { owner.write(to: &$0) }
        bytes.append(field: 3, number: UInt64(state.rawValue))
        for line in lines { bytes.append(field: 4) { line.write(to: &$0) } }
        bytes.append(field: 5, number: expireTime.microseconds)
        bytes.append(field: 6, number: maxExpireTime.microseconds)
        if let order = orderReference { bytes.append(field: 7, identifier: order) }
        bytes.append(field: 8, number: version)
    }

    fileprivate var bytesMax: Int {
        2 * FieldBytes.identifier + FieldBytes.owner + 4 * FieldBytes.number
            + lines.count * ReservationLine.bytesMax
    }
}

extension FactsReceipt {
    fileprivate func write(to bytes: inout OutputSpan<UInt8>) {
        bytes.append(field: 1, identifier: location)
        bytes.append(field: 2, number: UInt64(epoch))
        bytes.append(field: 3, number: lastSequence)
        bytes.append(field: 4, bytes: lastHash.bytes)
        for fate in fates { bytes.append(field: 5) { fate.write(to: &$0) } }
    }

    fileprivate var bytesMax: Int {
        2 * FieldBytes.identifier + 2 * FieldBytes.number + fates.count * FactFate.bytesMax
    }
}

extension FactFate {
    /// The maximum encoded size: one byte each for two keys and two lengths, plus one byte for each note.
    fileprivate static let bytesMax = 4 + ProtoFactFate.allNotes.count

    fileprivate func write(to bytes: inout OutputSpan<UInt8>) {
        guard !isDisjoint(with: .all) else { return }
        bytes.append(field: 1) { bytes in
            for (note, fate) in ProtoFactFate.allNotes where contains(fate) {
                bytes.append(varint: UInt64(note.rawValue))
            }
        }
    }
}

extension ReservationLine {
    fileprivate static let bytesMax =
        FieldBytes.message + 2 * FieldBytes.identifier + 4 * FieldBytes.number

    fileprivate func write(to bytes: inout OutputSpan<UInt8>) {
        bytes.append(field: 1, identifier: sku)
        bytes.append(field: 2, identifier: location)
        bytes.append(field: 3, number: requested)
        bytes.append(field: 4, number: fulfilled)
        bytes.append(field: 5, number: released)
        bytes.append(field: 6, number: returned)
    }
}

extension LevelView {
    fileprivate static let bytesMax =
        FieldBytes.message + 2 * FieldBytes.identifier + 10 * FieldBytes.number

    fileprivate func write(to bytes: inout OutputSpan<UInt8>) {
        bytes.append(field: 1, identifier: sku)
        bytes.append(field: 2, identifier: location)
        bytes.append(field: 3, number: level.onHand)
        bytes.append(field: 4, number: level.reserved)
        bytes.append(field: 5, number: level.allotted)
        bytes.append(field: 6, number: level.unavailable)
        bytes.append(field: 7, number: level.incoming)
        bytes.append(field: 8, number: level.safetyStock)
        bytes.append(field: 9, number: level.backorderLimit)
        bytes.append(field: 10, number: level.version)
        bytes.append(field: 11, number: level.available)
        bytes.append(field: 12, number: level.availableOnline)
    }
}
