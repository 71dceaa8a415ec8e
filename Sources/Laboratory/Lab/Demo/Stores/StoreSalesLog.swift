import Ledger
import Synchronization

/// The tills' own record of the sales that they made through a store's agent.
final class StoreSalesLog: Sendable {
    /// A sale that the agent confirmed.
    struct Sold: Sendable {
        var key: String
        /// The JSON body of the request, kept for a retry.
        var request: String
        var receipt: StoreReceipt
        var body: [UInt8]
    }

    private struct State {
        var sales: ReservoirSample<Sold>
        var unanswered: [String] = []
    }

    private let state: Mutex<State>

    /// The maximum number of unanswered sales to report.
    private static let problemsMax = 10

    /// Creates an empty log that keeps a sample of at most `salesMax` sales, so that a long demo uses bounded memory.
    init(salesMax: Int = 2_000) {
        state = Mutex(State(sales: ReservoirSample(max: salesMax)))
    }

    func record(_ sold: Sold) { state.withLock { $0.sales.note(sold) } }

    /// Records a sale that got neither a receipt nor a refusal for lack of stock.
    func recordUnanswered(_ key: String, _ reason: String) {
        state.withLock { state in
            guard state.unanswered.count < Self.problemsMax else { return }
            state.unanswered.append("no answer to sale \(key): \(reason)")
        }
    }

    /// The confirmed sales, or a uniform sample of them.
    var sales: [Sold] { state.withLock { $0.sales.elements } }
    /// The number of confirmed sales.
    var count: Int { state.withLock { $0.sales.count } }
    var unanswered: [String] { state.withLock { $0.unanswered } }
}

/// An agent's JSON answer to a successful sale.
struct StoreReceipt: Decodable, Equatable, Sendable {
    struct Line: Decodable, Equatable, Sendable {
        let sku: String
        let quantity: Quantity
        let overdrawn: Quantity
    }

    let epoch: UInt32
    /// The sequence of the sale's fact in the agent's chain.
    let sequence: UInt64
    /// The id of the sale.
    let sale: String
    let lines: [Line]
}
