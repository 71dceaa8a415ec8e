import Histories
import Ledger
import LedgerClient
import TestSupport
import Testing

/// The items, locations and initial stock of the load.
///
/// The stock is small enough to cause refusals.
enum Assortment {
    static let skus = (1...4).map { SKU(unchecked: "sku-\($0)") }
    static let locations = (1...2).map { LocationID(unchecked: "store-\($0)") }
    static let initialQuantity: Quantity = 40
    /// The client number under which the assortment is created.
    static let buyer = 100

    /// Creates the items and locations, and receives the initial stock.
    static func create(in cluster: Cluster, _ journal: Journal) async throws {
        let client = cluster.roamingClient(from: 0, actor: "buyer")
        let commands =
            skus.map {
                Command.upsertItem(UpsertItem(sku: $0, title: "Thing", price: 100, currency: "EUR"))
            }
            + locations.map { .upsertLocation(UpsertLocation(id: $0, name: "Store")) }
            + locations.map { location in
                .receive(
                    Receive(
                        lines: skus.map {
                            StockLine(sku: $0, location: location, quantity: initialQuantity)
                        }
                    )
                )
            }
        for command in commands {
            let outcome = await journal.send(command, by: buyer, through: client)
            guard case .answered = outcome else {
                Issue.record("the assortment could not be created: \(outcome)")
                break
            }
        }
        await client.close()
    }
}

/// A simulated till that sells, and reserves, extends, confirms, fulfils and releases holds.
///
/// It sometimes reads its own writes.
struct Store {
    let number: Int
    let commands: any CommandSender
    private var reader: Reader
    private var held: [ReservationID] = []
    private var random: SplitMix

    init(number: Int, commands: any CommandSender, cluster: Cluster) {
        self.number = number
        self.commands = commands
        reader = Reader(number: number, cluster: cluster)
        random = SplitMix(seed: UInt64(number))
    }

    /// Sends random commands, one at a time, until the journal is closed.
    mutating func work(into journal: Journal) async {
        while !journal.isClosed {
            let command = nextCommand()
            let outcome = await journal.send(command, by: number, through: commands)
            guard case .answered(let answer) = outcome else { continue }
            reader.hasSeen(answer.position)
            if case .reserve(let reserve) = command, case .reservation = answer.outcome {
                held.append(reserve.reservation)
            }
            if Int.random(in: 0..<4, using: &random) == 0 {
                await reader.readOwn(touching: command, into: journal)
            }
        }
    }

    private mutating func nextCommand() -> Command {
        let roll = Int.random(in: 0..<100, using: &random)
        if roll < 15, let reservation = held.randomElement(using: &random) {
            return roll < 8
                ? .confirm(
                    Confirm(reservation: reservation, order: Reference(unchecked: reservation.text))
                )
                : .extend(Extend(reservation: reservation, ttl: Milliseconds(2_000)))
        }
        if roll < 45, let index = held.indices.randomElement(using: &random) {
            let reservation = held.remove(at: index)
            return roll < 30
                ? .release(Release(reservation: reservation))
                : .fulfill(Fulfill(reservation: reservation))
        }
        switch roll {
        case 95...: return .receive(Receive(lines: lines(2...6)))
        case 85...: return .sell(Sell(lines: lines(1...2)))
        default: return reserve()
        }
    }

    /// Returns a random reservation.
    ///
    /// A third of them are short enough to expire during the test.
    private mutating func reserve() -> Command {
        let isShort = Int.random(in: 0..<3, using: &random) == 0
        return .reserve(
            Reserve(
                reservation: .mint(),
                owner: Owner(kind: .customer, reference: Reference(unchecked: "c-\(number)")),
                lines: lines(1...3),
                ttl: Milliseconds(isShort ? .random(in: 50...1_500, using: &random) : 3_600_000)
            )
        )
    }

    /// Returns one or two lines with different SKUs.
    private mutating func lines(_ quantities: ClosedRange<Quantity>) -> [StockLine] {
        let count = Int.random(in: 1...2, using: &random)
        return Assortment.skus.shuffled(using: &random).prefix(count).map { sku in
            StockLine(
                sku: sku,
                location: Assortment.locations[number % Assortment.locations.count],
                quantity: .random(in: quantities, using: &random)
            )
        }
    }
}
