import Ledger
import ServiceLifecycle
package import StoreAgent

/// Polls the store's name, time zone and quantity bound for its agent, because the change feed omits them.
package struct StoreProfilePoller: Service {
    private let cluster: GRPCClusterConnection
    private let agent: AgentService<ProtobufFactCodec>

    package init(cluster: GRPCClusterConnection, agent: AgentService<ProtobufFactCodec>) {
        self.cluster = cluster
        self.agent = agent
    }

    package func run() async throws {
        // Only cancellation ends this loop.
        try? await cancelWhenGracefulShutdown {
            while true {
                // While the cluster is unreachable, the last profile stays in effect.
                if let shop = try? await cluster.shop() { agent.describe(shop) }
                try await Task.sleep(for: .seconds(Double.random(in: 10...20)))
            }
        }
    }
}
