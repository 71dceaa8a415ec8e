package import ConnectSupport
package import LedgerClient
package import Logging

extension [WebhookSettings] {
    /// Returns a worker for each endpoint, and the watcher of conflicts if any endpoint wants those.
    package func components(
        client: EstoqueClient,
        nodes: [NodeAddress],
        data: String,
        logger: Logger
    ) async throws -> [any Component] {
        guard !isEmpty else { return [] }
        let database = try WebhookDatabase(path: Webhook.databasePath(in: data))
        var components: [any Component] = []
        for settings in self {
            let reader = JournalReader(client: client, nodes: nodes, filter: settings.filter)
            components.append(
                try await EndpointWorker(
                    settings,
                    reader: reader,
                    database: database,
                    logger: logger
                )
            )
        }
        let names = filter(\.filter.wantsConflicts).map(\.name)
        guard !names.isEmpty else { return components }
        return components + [ConflictWatcher(client: client, database: database, endpoints: names)]
    }
}
