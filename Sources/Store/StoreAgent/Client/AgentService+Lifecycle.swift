import ServiceLifecycle

/// Lets the agent run in a service group, where a graceful shutdown (SIGTERM) waits until accepted requests are
/// durable.
extension AgentService: Service {
    /// Runs the agent's connection to the cluster until the service group shuts down.
    package func run() async throws {
        try await cancelWhenGracefulShutdown { try await self.serve() }
    }
}
