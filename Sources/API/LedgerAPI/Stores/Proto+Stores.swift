package import Ledger
import SwiftProtobuf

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
