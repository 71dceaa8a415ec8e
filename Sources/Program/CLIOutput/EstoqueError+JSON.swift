import JSON
import Ledger
import LedgerAPI
import LedgerClient

extension EstoqueError {
    /// The error as JSON with all its details.
    ///
    /// `outcome` uses the same values as the cluster commands do.
    var json: JSONValue {
        [
            "outcome": .string(outcome),
            "reason": .string(reason.rawValue),
            "message": .string(message),
        ] + problem.detailJSON + problem.metadataJSON + originJSON
    }

    private var outcome: String {
        if refused != nil { return "refused" }
        if isOutcomeUnknown { return "unknown" }
        return isUnavailable ? "unavailable" : "failed"
    }

    /// The request id and, for a refusal, the position and time at which the ledger refused the request.
    private var originJSON: JSONValue {
        let request: JSONValue = requestID.map { ["requestID": .string($0.text)] } ?? [:]
        guard let refused else { return request }
        return request + [
            "position": .number(refused.position.rawValue),
            "logTime": .string(refused.logTime.text),
            "replayed": .bool(refused.replayed),
            "validated": .bool(refused.validated),
        ]
    }
}

extension Problem {
    fileprivate var metadataJSON: JSONValue {
        let facts = metadata.sorted { $0.key < $1.key }
            .map { JSONValue.Member(name: $0.key, value: .string($0.value)) }
        let delay: JSONValue = retryDelay.map { ["retryAfterMs": .number($0.rawValue)] } ?? [:]
        return (facts.isEmpty ? [:] : ["metadata": .object(facts)]) + delay
    }

    fileprivate var detailJSON: JSONValue {
        switch detail {
        case .insufficientStock(let lines)?, .exceedsOpenQuantity(let lines)?,
            .exceedsUnavailable(let lines)?, .exceedsSoldQuantity(let lines)?,
            .exceedsRequested(let lines)?, .exceedsInTransit(let lines)?:
            ["lines": .array(lines.map(\.json))]
        case .versionMismatch(let current)?: ["currentVersion": .number(current)]
        case .countOutdated(let levels)?: ["outdated": levels.json(measures)]
        case .batchRefused(let index, let problem)?:
            [
                "index": .integer(Int64(index)),
                "problem": [
                    "reason": .string(problem.reason.rawValue),
                    "message": .string(problem.message),
                ] + problem.detailJSON + problem.metadataJSON,
            ]
        case nil where !violations.isEmpty:
            [
                "violations": .array(
                    violations.map {
                        ["field": .string($0.field), "description": .string($0.description)]
                    }
                )
            ]
        case nil: [:]
        }
    }
}

extension Shortage {
    fileprivate var json: JSONValue {
        let names: JSONValue = ["sku": .string(sku.text), "location": .text(location?.text)]
        return names + measure.json(["requested": requested, "available": available])
            + (unreachable > 0 ? ["unreachable": measure.json(unreachable)] : [:])
    }
}
