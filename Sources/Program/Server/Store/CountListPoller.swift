import AgentCore
import Foundation
import Ledger
import LedgerAPI
import Logging
import ProcessSupport
import ServiceLifecycle
import StoreAgent
import SwiftProtobuf
import SystemPackage
import TillHTTP

/// Fetches the store's count lists every hour, and keeps them in a file, so that an outage finds them there.
struct CountListPoller: Service {
    let cache: CountListCache

    init(
        in directory: String,
        _ cluster: GRPCClusterConnection,
        _ agent: any TillService,
        _ logger: Logger
    ) {
        let path = "\(directory)/count-lists"
        // A file that is missing or damaged costs only the lists, until the store is online again.
        let saved = try? ProtoGetCountListsResponse(
            serializedBytes: Data(contentsOf: URL(filePath: path))
        )
        cache = CountListCache(agent: agent, saved: saved?.lists.compactMap(CountList.init) ?? []) {
            await cluster.countLists(including: $0)
        } save: { lists in
            var message = ProtoGetCountListsResponse()
            message.lists = lists.map(ProtoCountList.init)
            do {
                let file = try AtomicFile(path)
                try file.descriptor.writeAll(message.wireBytes)
                try file.finish()
            } catch {
                logger.warning("the count lists can't be saved", metadata: ["error": "\(error)"])
            }
        }
    }

    func run() async throws {
        // Only cancellation ends this loop.
        try? await cancelWhenGracefulShutdown {
            while true {
                // The jitter spreads out the stores that start or reconnect together.
                try await Task.sleep(for: .seconds(Double.random(in: 15...45)))
                await cache.refresh(olderThan: .seconds(3_600))
            }
        }
    }
}
