import AgentCore
import Logging
import ServiceLifecycle
import StoreAgent
import TillHTTP

/// Logs each change of an agent's state with its cause, because nobody watches a store's machine.
struct AgentStateLogger: Service {
    /// Suppresses log lines that would repeat a state or a cause.
    struct ChangeFilter {
        private var word: String?
        /// The causes logged since the state began.
        ///
        /// Retries cycle through the nodes, and each may fail differently.
        private var causes: Set<String> = []
        private static let causesMax = 8

        /// Records a state and its cause, and returns whether either is new and should be logged.
        mutating func note(_ word: String, cause: String?) -> Bool {
            let hasChanged = word != self.word
            if hasChanged { (self.word, causes) = (word, []) }
            guard let cause, causes.count < Self.causesMax else { return hasChanged }
            return causes.insert(cause).inserted
        }
    }

    let agent: AgentService<ProtobufFactCodec>
    let logger: Logger

    func run() async throws {
        // Only cancellation ends this loop. If the agent stops, its own service reports that.
        try? await cancelWhenGracefulShutdown {
            var filter = ChangeFilter()
            while true {
                try await Task.sleep(for: .seconds(1))
                guard let status = try? await agent.status() else { continue }
                if filter.note(status.word, cause: status.cutOffBy) { log(status) }
            }
        }
    }

    private func log(_ status: AgentStatus) {
        var metadata: Logger.Metadata = [
            "state": "\(status.word)", "outbox": "\(status.head.outboxDepth)",
        ]
        metadata["detail"] = status.detail.map { "\($0)" }
        metadata["cut.off.by"] = status.cutOffBy.map { "\($0)" }
        let level: Logger.Level =
            switch status.trouble {
            case .frozen, .outboxFull, .diskFull: .error
            default: status.cutOffBy == nil ? .notice : .warning
            }
        logger.log(level: level, "store agent's state", metadata: metadata)
    }
}
