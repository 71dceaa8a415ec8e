package import Carts
package import Ledger
package import LedgerAPI

/// Converts the ledger's errors to HTTP problems, with the same reasons, details and messages as gRPC.
extension HTTPProblem {
    package init(_ refusal: Refusal) {
        self.init(LedgerAPI.Problem(refusal))
        if case .priceChanged(_, let current) = refusal {
            members.append(Member(name: "prices", value: .list(current.map(Self.price))))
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
            if let sku { members = [Member(name: "sku", value: .text(sku.text))] }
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
            let violations = problem.violations.map { violation in
                [
                    Member(name: "field", value: .text(Self.member(violation.field))),
                    Member(name: "description", value: .text(violation.description)),
                ]
            }
            members.append(Member(name: "violations", value: .list(violations)))
        }
        if let shortages = problem.detail.flatMap(Self.shortages) {
            let lines = shortages.map { Self.line($0) + Self.members(of: $0.measure) }
            members.append(Member(name: "lines", value: .list(lines)))
        }
        for (name, shown) in Self.facts {
            if let value = problem.metadata[name] {
                members.append(Member(name: shown, value: .text(value)))
            }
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

    private static func line(_ shortage: Shortage) -> [Member] {
        [
            Member(name: "sku", value: .text(shortage.sku.text)),
            Member(
                name: "location",
                value: shortage.location.map { .text($0.text) } ?? .unknown
            ),
            Member(name: "requested", value: .number(UInt64(max(shortage.requested, 0)))),
            Member(name: "available", value: .number(UInt64(max(shortage.available, 0)))),
        ]
            + (shortage.unreachable > 0
                ? [Member(name: "unreachable", value: .number(UInt64(shortage.unreachable)))] : [])
    }

    private static func members(of measure: Measure) -> [Member] {
        guard measure.isMeasured else { return [] }
        return [
            Member(name: "unit", value: .text(measure.unit)),
            Member(name: "decimals", value: .number(UInt64(measure.decimals))),
        ]
    }

    private static func price(_ line: LinePrice) -> [Member] {
        [
            Member(name: "sku", value: .text(line.sku.text)),
            Member(name: "location", value: .text(line.location.text)),
            Member(
                name: "amount",
                value: line.price.map { .number(UInt64(clamping: $0.amount)) } ?? .unknown
            ),
            Member(name: "currency", value: line.price.map { .text($0.currency) } ?? .unknown),
        ]
    }

    private static func text(_ violations: [FieldViolation]) -> String {
        let first = violations.first.map { "\(member($0.field)) \($0.description)" } ?? ""
        return violations.count > 1 ? "\(first) (and \(violations.count - 1) more)" : first
    }

    /// The metadata keys that HTTP problems include too, in output order, each with its JSON name.
    private static let facts = [
        (MetadataName.sku, "sku"), (MetadataName.location, "location"),
        (MetadataName.reservation, "reservation"), (MetadataName.state, "state"),
        (MetadataName.limit, "limit"),
    ]

    /// Translates a protobuf field path to the name of the JSON member.
    private static func member(_ path: String) -> String {
        let names = [
            "request_id": "requestId", "reservation_id": "reservation", "replaces_id": "replaces",
            "order_reference": "order", "ttl_ms": "ttlMs", "return_id": "returnId",
            "releases_rest": "releasesRest", "safety_stock": "safetyStock",
            "backorder_limit": "backorderLimit", "location_ids": "locations",
            "unpaid_minutes": "unpaidMinutes", "recipient_days": "recipientDays",
        ]
        if let name = names[path] { return name }
        let expected = "expected_prices"
        let path =
            path.hasPrefix(expected) ? "expectedPrices" + path.dropFirst(expected.count) : path
        let suffix = ".location_id"
        return path.hasSuffix(suffix) ? path.dropLast(suffix.count) + ".location" : path
    }
}
