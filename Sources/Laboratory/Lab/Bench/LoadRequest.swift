import Ledger
import NIOCore

/// One reservation that the load generator sends, with all that a retry needs.
struct LoadRequest {
    var request: RandomUUID
    var reservation: RandomUUID
    /// The index of the stock level from which the request reserves.
    var levelIndex: Int32
    var customer: Int32
    /// The time at which the request was first sent.
    var began: NIODeadline
}

/// The stock from which the load generator reserves: a number of SKUs at each of some locations.
///
/// The SKUs are unique to this run. All names of one kind have the same length, so that they can be patched into an
/// encoded command.
struct BenchStock: Sendable {
    let skus: [SKU]
    let locations: [LocationID]

    static let customers = 10_000

    init(_ plan: BenchPlan, run: String) {
        skus = (0..<(plan.isHot ? 1 : plan.skus))
            .map { SKU(unchecked: "bench-\(run)-" + Self.number($0, digits: 6)) }
        locations = (0..<(plan.isHot ? 1 : plan.locations))
            .map { LocationID(unchecked: "bench-" + Self.number($0, digits: 4)) }
    }

    /// Returns a random name for a run.
    static func newRun() -> String {
        var random = SystemRandomNumberGenerator()
        let digits = String(random.next() as UInt64, radix: 36)
        return String((String(repeating: "0", count: 8) + digits).suffix(8))
    }

    /// The number of stock levels, one for each SKU at each location.
    var levelCount: Int { skus.count * locations.count }

    func sku(_ levelIndex: Int32) -> SKU { skus[Int(levelIndex) / locations.count] }
    func location(_ levelIndex: Int32) -> LocationID {
        locations[Int(levelIndex) % locations.count]
    }

    static func customer(_ number: Int32) -> Reference {
        Reference(unchecked: "customer-" + Self.number(Int(number), digits: 5))
    }

    private static func number(_ value: Int, digits: Int) -> String {
        let text = String(value)
        return String(repeating: "0", count: max(0, digits - text.count)) + text
    }

    /// Builds the full `Request` for a load request, to send it through an ordinary client.
    func request(_ pending: LoadRequest) -> Request {
        request(
            id: RequestID(unchecked: pending.request.text),
            reservation: ReservationID(unchecked: pending.reservation.text),
            levelIndex: pending.levelIndex,
            customer: Self.customer(pending.customer)
        )
    }

    func request(
        id: RequestID,
        reservation: ReservationID,
        levelIndex: Int32,
        customer: Reference
    ) -> Request {
        Request(
            id: id,
            actor: LoadNames.actor,
            command: .reserve(
                Reserve(
                    reservation: reservation,
                    owner: Owner(kind: .customer, reference: customer),
                    lines: [
                        StockLine(sku: sku(levelIndex), location: location(levelIndex), quantity: 1)
                    ],
                    ttl: Milliseconds(600_000)
                )
            )
        )
    }
}
