package import AgentCore
package import Ledger
import LedgerAPI

/// Encodes facts as `estoque.v1.FactPayload` and hashes them with SHA-256, as the nodes do.
package struct ProtobufFactCodec: FactCodec {
    package init() {}

    package func encode(_ fact: Fact, occurredAt time: LogTime) -> EncodedFact {
        let payload = FactPayload.encode(fact, occurredAt: time)
        return EncodedFact(
            kind: payload.kind,
            version: payload.version,
            bytes: payload.bytes
        )
    }

    package func decode(_ encoded: EncodedFact, at location: LocationID) -> Fact? {
        let content = FactPayload.decode(
            kind: encoded.kind,
            version: encoded.version,
            bytes: encoded.bytes,
            at: location
        )
        guard case .known(let fact) = content else { return nil }
        return fact
    }

    package func link(
        after previous: FactHash,
        epoch: UInt32,
        sequence: UInt64,
        _ encoded: EncodedFact
    ) -> FactHash {
        FactChain.link(
            after: previous,
            epoch: epoch,
            sequence: sequence,
            kind: encoded.kind,
            version: encoded.version,
            payload: encoded.bytes
        )
    }
}
