package import Ledger
import SwiftProtobuf

/// Converts the commands about stores' agents to and from their protobuf messages.
extension ProtoRegisterStoreRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> RegisterStore {
        RegisterStore(
            location: reader.identifier(locationID, "location_id"),
            instance: reader.identifier(instance, "instance"),
            takeover: takeover,
            settings: hasSettings ? StoreSettings(settings) : nil
        )
    }

    init(_ command: RegisterStore) {
        self.init()
        locationID = command.location.text
        instance = command.instance.text
        takeover = command.takeover
        if let settings = command.settings { self.settings = ProtoStoreSettings(settings) }
    }
}

extension ProtoGrantAllotmentRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> GrantAllotment {
        GrantAllotment(
            location: reader.identifier(locationID, "location_id"),
            epoch: epoch,
            lines: reader.items(lines)
        )
    }

    init(_ command: GrantAllotment) {
        self.init()
        locationID = command.location.text
        epoch = command.epoch
        lines = command.lines.map(ProtoItemLine.init)
    }
}

extension ProtoRecallAllotmentRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> RecallAllotment {
        RecallAllotment(
            location: reader.identifier(locationID, "location_id"),
            lines: reader.items(lines)
        )
    }

    init(_ command: RecallAllotment) {
        self.init()
        locationID = command.location.text
        lines = command.lines.map(ProtoItemLine.init)
    }
}

extension ProtoRevokeAllotmentRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> RevokeAllotment {
        var skus: [SKU] = []
        for (index, text) in self.skus.prefix(LedgerLimits.linesMax + 1).enumerated() {
            skus.append(reader.identifier(text, "skus[\(index)]"))
        }
        return RevokeAllotment(
            location: reader.identifier(locationID, "location_id"),
            epoch: epoch,
            skus: skus,
            reason: reader.optionalIdentifier(reason, "reason")
        )
    }

    init(_ command: RevokeAllotment) {
        self.init()
        locationID = command.location.text
        epoch = command.epoch
        skus = command.skus.map(\.text)
        reason = command.reason?.text ?? ""
    }
}

extension ProtoResolveConflictRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> ResolveConflict {
        let key = StoreRecordKey(conflictID)
        if conflictID.isEmpty {
            reader.refuse("conflict_id", ViolationText.missing)
        } else if key == nil {
            reader.refuse("conflict_id", "must be a conflict id, as shown in the list of conflicts")
        }
        return ResolveConflict(
            conflict: key ?? .fork(LocationKey(0)),
            decision: reader.choice(decision.rawValue, "decision", else: .dismiss),
            reason: reader.optionalIdentifier(reason, "reason")
        )
    }

    init(_ command: ResolveConflict) {
        self.init()
        conflictID = command.conflict.description
        decision = .init(matching: command.decision)
        reason = command.reason?.text ?? ""
    }
}

/// The parsed `ReplayFact` lacks the hash and the fact, which the node fills in from its quarantine.
extension ProtoReplayFactRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> ReplayFact {
        let location: LocationID = reader.identifier(mark.locationID, "mark.location_id")
        if mark.epoch == 0 {
            reader.refuse(
                "mark.epoch",
                "must be the epoch of a quarantined fact, which is 1 or more"
            )
        }
        if mark.sequence == 0 { reader.refuse("mark.sequence", "must be 1 or more") }
        return ReplayFact(
            mark: FactMark(location: location, epoch: mark.epoch, sequence: mark.sequence),
            hash: .start,
            fact: nil,
            reason: reader.optionalIdentifier(reason, "reason")
        )
    }

    init(_ command: ReplayFact) {
        self.init()
        mark = ProtoFactMark(command.mark)
        drop = command.fact == nil
        reason = command.reason?.text ?? ""
    }

    /// Builds the request to apply a quarantined fact, or to discard it if `drop` is set.
    package init(_ mark: FactMark, drop: Bool, reason: Reference, _ id: RequestID, _ actor: Actor) {
        self.init()
        requestID = id.text
        self.actor = actor.text
        self.mark = ProtoFactMark(mark)
        self.drop = drop
        self.reason = reason.text
    }
}

extension IncomingRequest {
    /// Parses a ReplayFact request, which lacks the fact itself, and returns whether the fact is to be discarded.
    package static func replay(
        from bytes: [UInt8]
    ) throws(Problem) -> (request: IncomingRequest, drops: Bool) {
        guard let message = try? ProtoReplayFactRequest(serializedBytes: bytes) else {
            throw .notAMessage
        }
        do throws(InvalidRequest) {
            return (try IncomingRequest(message), message.drop)
        } catch {
            throw Problem(error)
        }
    }
}
