import Ledger
import ServiceLifecycle
package import StoreAgent

/// Keeps an agent told of its store's name and bound, of which the feed says nothing.
package struct ShopWatch: Service {
    private let centre: LedgerClientCentre
    private let agent: AgentService<ProtobufFactCodec>

    package init(centre: LedgerClientCentre, agent: AgentService<ProtobufFactCodec>) {
        self.centre = centre
        self.agent = agent
    }

    package func run() async throws {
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
