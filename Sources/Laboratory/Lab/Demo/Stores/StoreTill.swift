import Foundation
import Ledger
import LedgerClient
import NIOCore
import ProcessSupport
import Server

/// A till that sells only through its store's agent, whether the store is online or not.
struct StoreTill: Sendable {
    let store: DemoStore
    /// The store's index in `Score.stores`.
    let index: Int
    let records: DemoRecords
    let scoreboard: Scoreboard
    /// The longest pause between two customers.
    let pauseMax: Duration

    /// How long the till retries a sale before it records the sale as unanswered.
    private static let timeout = Duration.seconds(30)
    /// The quantity that a customer buys for a party, which soon exhausts an offline agent's allotment.
    private static let party: Quantity = 80

    /// Serves customers until the shop closes.
    func run() async {
        var random = Xoshiro256()
        while !scoreboard.isOver {
            await sell(basket(&random))
            await scoreboard.waitForCustomer(atMost: pauseMax, &random)
        }
    }

    private func basket(_ random: inout Xoshiro256) -> [ItemLine] {
        let isParty = Int.random(in: 0..<100, using: &random) < 4
        let count = isParty ? 1 : Int.random(in: 1...3, using: &random)
        return DemoCatalogue.products.shuffled(using: &random).prefix(count).map { product in
            let few = Quantity.random(in: 1...2, using: &random)
            return ItemLine(sku: product.sku, quantity: isParty ? Self.party : few)
        }
    }

    /// Submits a sale, and retries it until it is answered or `timeout` has passed.
    private func sell(_ lines: [ItemLine]) async {
        let key = RequestID.mint().text
        let request = Self.request(lines)
        let isCutOff = scoreboard.current.stores[index].cutOffSince != nil
        let deadline = ContinuousClock.now + Self.timeout
        var reason = ""
        while ContinuousClock.now < deadline {
            do {
                let exchange = HTTPExchange(address: store.http)
                let answer = try await exchange.post("/v1/sales", json: request, key: key)
                switch Verdict(answer) {
                case .sold(let receipt):
                    record(key, request, answer.body, receipt, isCutOff)
                    return
                case .refused:
                    scoreboard.changeStore(index) { $0.countRefused(isCutOff: isCutOff) }
                    return
                case .other(let text):
                    reason = text
                    // Only a 5xx status is temporary and worth a retry.
                    if answer.status < 500 { return store.salesLog.recordUnanswered(key, text) }
                }
            } catch {
                reason = "\(error)"
            }
            await Uncancelled.sleep(for: .milliseconds(50))
        }
        store.salesLog.recordUnanswered(key, reason)
    }

    private func record(
        _ key: String,
        _ request: String,
        _ body: [UInt8],
        _ receipt: StoreReceipt,
        _ isCutOff: Bool
    ) {
        store.salesLog.record(
            StoreSalesLog.Sold(key: key, request: request, receipt: receipt, body: body)
        )
        records.sold(
            receipt.lines.map { line in
                StockLine(
                    sku: SKU(unchecked: line.sku),
                    location: store.location,
                    quantity: line.quantity
                )
            }
        )
        scoreboard.changeStore(index) { $0.countSold(isCutOff: isCutOff) }
    }

    private static func request(_ lines: [ItemLine]) -> String {
        let lines = lines.map { "{\"sku\":\"\($0.sku)\",\"quantity\":\($0.quantity)}" }
        return "{\"lines\":[\(lines.joined(separator: ","))]}"
    }

    /// The classification of the agent's answer to a sale.
    private enum Verdict {
        case sold(StoreReceipt)
        /// The store has too little stock, or too small an allotment.
        case refused
        case other(String)

        private struct Problem: Decodable {
            let reason: String?
        }

        init(_ answer: HTTPExchange.Answer) {
            let body = Data(answer.body)
            if answer.status == 200,
                let receipt = try? JSONDecoder().decode(StoreReceipt.self, from: body)
            {
                self = .sold(receipt)
            } else if answer.status == 409,
                (try? JSONDecoder().decode(Problem.self, from: body))?.reason
                    == "INSUFFICIENT_STOCK"
            {
                self = .refused
            } else {
                let text = String(decoding: answer.body.prefix(200), as: UTF8.self)
                self = .other("the agent answered \(answer.status): \(text)")
            }
        }
    }
}
