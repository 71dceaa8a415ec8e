import Foundation
package import Ledger

extension ProtoFactFate {
    package init(_ fate: FactFate) {
        self.init()
        notes = Self.allNotes.filter { fate.contains($0.fate) }.map(\.note)
    }

    static let allNotes: [(note: Note, fate: FactFate)] = [
        (.quarantined, .quarantined), (.unknownItem, .unknownItem), (.unmatched, .unmatched),
        (.overdrawn, .overdrawn), (.closedPlace, .closedPlace), (.oversold, .oversold),
        (.negativeOnHand, .negativeOnHand), (.curedHolds, .curedHolds),
    ]
}

extension FactFate {
    /// Ignores notes that only a newer release knows.
    package init(_ proto: ProtoFactFate) {
        self = []
        for (note, fate) in ProtoFactFate.allNotes where proto.notes.contains(note) {
            insert(fate)
        }
    }
}

extension ProtoConflict {
    package init(_ key: StoreRecordKey, _ conflict: Conflict) {
        self.init(conflict)
        conflictID = key.description
    }
}

extension ProtoQuarantinedFact {
    package init(_ aside: QuarantinedFact) {
        self.init()
        mark = ProtoFactMark(aside.mark)
        hash = Data(aside.fact.hash.bytes)
        claimedTimeUs = aside.fact.claimedTime.microseconds
        let content = aside.fact.content.written
        kind = content.kind
        version = content.version
        payload = Data(content.bytes)
        sinceUs = aside.since.microseconds
    }
}

extension QuarantinedFact {
    package init?(_ proto: ProtoQuarantinedFact) {
        guard let mark = FactMark(proto.mark), let hash = FactHash(bytes: proto.hash) else {
            return nil
        }
        // Quarantined facts are listed only for people to inspect, so the payload stays undecoded.
        let unread = UnreadFact(
            kind: proto.kind,
            version: proto.version,
            payload: [UInt8](proto.payload)
        )
        self.init(
            mark: mark,
            fact: SubmittedFact(
                hash: hash,
                claimedTime: LogTime(microseconds: proto.claimedTimeUs),
                content: .unknown(unread)
            ),
            since: LogTime(microseconds: proto.sinceUs)
        )
    }
}
