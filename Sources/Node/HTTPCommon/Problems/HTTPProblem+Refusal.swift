package import Carts
import JSON
package import Ledger
package import LedgerAPI
package import Shapes

/// Converts the ledger's errors to HTTP problems, with the same reasons, details and messages as gRPC.
extension HTTPProblem {
    package init(_ refusal: Refusal) {
        self.init(LedgerAPI.Problem(refusal))
        if case .priceChanged(_, let current) = refusal {
            members += ["prices": .array(current.map { LinePrice.shape.json($0, .http) })]
        }
    }

    package init(_ invalid: InvalidRequest) {
        self.init(LedgerAPI.Problem(invalid))
    }

    /// Converts the cart service's rejection of a command, which never reached the ledger.
    package init(_ refusal: CartRefusal) {
        switch refusal {
        case .invalid(let field, let text): self = .invalid(Self.member(field), text)
        case .holdNotFound: self.init(.reservationNotFound)
        case .holdExists: self.init(.reservationExists)
        case .tooManyHolds(let advice, let sku):
            self.init(.tooManyHolds, detail: advice)
            if let sku { members = ["sku": .string(sku.text)] }
        case .unreadable(let failure): self = .unreadable(failure)
        }
    }

    /// Converts a gRPC problem, translating its field names to those of the JSON API.
    package init(_ problem: LedgerAPI.Problem) {
        self.init(
            problem.reason,
            detail: problem.violations.isEmpty ? problem.message : Self.text(problem.violations)
        )
        if !problem.violations.isEmpty {
            let violations: [JSONValue] = problem.violations.map {
                ["field": .string(Self.member($0.field)), "description": .string($0.description)]
            }
            members += ["violations": .array(violations)]
        }
        if let shortages = problem.detail.flatMap(Self.shortages) {
            members += ["lines": .array(shortages.map { Shortage.shape.json($0, .http) })]
        }
        for (name, shown) in Self.facts {
            if let value = problem.metadata[name] { members += [shown: .string(value)] }
        }
    }

    private static func shortages(_ detail: LedgerAPI.Problem.Detail) -> [Shortage]? {
        switch detail {
        case .insufficientStock(let shortages), .exceedsOpenQuantity(let shortages),
            .exceedsUnavailable(let shortages), .exceedsSoldQuantity(let shortages),
            .exceedsRequested(let shortages), .exceedsInTransit(let shortages):
            shortages
        default: nil
        }
    }

    private static func text(_ violations: [FieldViolation]) -> String {
        let first = violations.first.map { "\(member($0.field)) \($0.description)" } ?? ""
        return violations.count > 1 ? "\(first) (and \(violations.count - 1) more)" : first
    }

    /// The metadata keys that HTTP problems include too, in output order, each with its JSON name.
    private static let facts = [
        (MetadataName.sku, "sku"), (MetadataName.location, "location"),
        (MetadataName.reservation, "reservation"), (MetadataName.state, "state"),
        (MetadataName.limit, "limit"), (MetadataName.obstacle, "obstacle"),
    ]

    /// Translates a protobuf field path to the name of the JSON member.
    private static func member(_ path: String) -> String {
        let names = [
            "request_id": "requestId", "reservation_id": "reservation", "replaces_id": "replaces",
            "order_reference": "order", "ttl_ms": "ttlMs", "return_id": "returnId",
            "releases_rest": "releasesRest", "safety_stock": "safetyStock",
            "backorder_limit": "backorderLimit", "location_ids": "locations",
            "unpaid_minutes": "unpaidMinutes", "recipient_days": "recipientDays",
            "refund_id": "refundId", "new_sku": "newSku",
        ]
        if let name = names[path] { return name }
        let parts = [
            ("expected_prices", "expectedPrices"), ("line_totals", "lineTotals"),
            (".location_id", ".location"), (".pack_cost_fraction", ".packCostFraction"),
        ]
        return parts.reduce(path) { $0.replacing($1.0, with: $1.1) }
    }
}

extension Shortage {
    package static let shape = Shape<Self>(measure: \.measure) {
        Property("sku", .identifier) { $0.sku }
        Property("location", .optional(.identifier)) { $0.location }
        Property("requested", .quantity) { max($0.requested, 0) }
        Property("available", .quantity) { max($0.available, 0) }
        Property("unreachable", .ifAny(.steps(["type": "integer", "minimum": 1]))) {
            $0.unreachable > 0 ? $0.unreachable : nil
        }
        .about("Further units that are allotted to a store that can't be reached.")
        Property.measure
    }
}

extension LinePrice {
    package static let shape = Shape<Self> {
        Property("sku", .identifier) { $0.sku }
        Property("location", .identifier) { $0.location }
        Property("amount", .optional(.number)) { $0.price.map { UInt64(clamping: $0.amount) } }
        Property("currency", .optional(.text)) { $0.price?.currency }
    }
}
