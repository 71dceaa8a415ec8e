import Ledger
import ServiceLifecycle
import StoreAgent

/// Keeps an agent told of its store's name and bound, of which the feed says nothing.
struct ShopWatch: Service {
    let centre: LedgerClientCentre
    let agent: AgentService<ProtobufFactCodec>

    func run() async throws {
        // Only cancellation ends it.
        try? await cancelWhenGracefulShutdown {
            while true {
                // Cut off, what was told last holds.
                if let shop = try? await centre.shop() { agent.describe(shop) }
                try await Task.sleep(for: .seconds(Double.random(in: 10...20)))
            }
        }
    }
}
