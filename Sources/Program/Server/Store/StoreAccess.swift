import Access
import Ledger
import LedgerAPI
import LedgerClient
import Logging
import SecureWire
import ServiceLifecycle
import StoreAgent
import Synchronization

/// The access grants of a store's agent that runs with `--access roles`.
///
/// The agent polls the cluster for the grants. While the cluster is unreachable, the last grants stay in effect.
final class StoreAccess: Service {
    /// The polling interval.
    ///
    /// With jitter, a revocation takes effect here within one and a half intervals.
    private static let interval = Duration.seconds(10)
    /// The polling interval until the agent has any grants.
    private static let firstInterval = Duration.seconds(1)

    private let book = GrantTable()
    private let isKnown = Atomic(false)
    private let file: AccessFile
    private let cluster: GRPCClusterConnection
    private let logger: Logger

    /// Loads the cached grants from disk, and admits the holder of the directory's `admin.token` as an admin.
    init(
        of location: LocationID,
        in directory: String,
        _ cluster: GRPCClusterConnection,
        logger: Logger
    ) throws {
        file = AccessFile(in: directory, of: location)
        self.cluster = cluster
        self.logger = logger
        book.admit(
            try AdminToken.prepare(in: directory).digest,
            as: Ledger.Actor(unchecked: "admin")
        )
        do throws(AccessFile.Unusable) {
            if let saved = try file.read() { take(saved) }
        } catch {
            logger.error(
                "the cached grants are unusable: only admin.token is accepted until the cluster answers",
                metadata: ["reason": "\(error)"]
            )
        }
    }

    /// An authorizer that checks callers against the store's current grants.
    var authorizer: Authorizer {
        Authorizer(book, logger: logger) { [self] in
            isKnown.load(ordering: .acquiring)
                ? nil
                : """
                this store has not received its access grants yet; until it can reach the cluster, it accepts \
                only the token in admin.token of the agent's directory
                """
        } certificateName: { channel in
            SecureWire.callerName(on: channel).flatMap { Ledger.Actor($0) }
        }
    }

    /// Polls the cluster for grants, and saves any change to disk, until the process stops.
    func run() async throws {
        var saved = isKnown.load(ordering: .acquiring) ? book.all : nil
        // Log a repeated error only once.
        var lastProblem = ""
        while !Task.isShuttingDownGracefully {
            var problem = ""
            do {
                let grants = try await cluster.access()
                take(grants)
                if grants != saved {
                    try file.write(grants)
                    saved = grants
                }
            } catch let error as EstoqueError where error.isAbsence {
                // The cluster is unreachable, so the last grants stay in effect.
            } catch {
                problem = "\(error)"
            }
            if !problem.isEmpty, problem != lastProblem {
                logger.error(
                    "could not update the store's access grants",
                    metadata: ["reason": "\(problem)"]
                )
            }
            lastProblem = problem
            guard await pause() else { return }
        }
    }

    /// Sleeps until the next poll.
    ///
    /// Returns false if the process is stopping.
    private func pause() async -> Bool {
        let interval = isKnown.load(ordering: .acquiring) ? Self.interval : Self.firstInterval
        do {
            // Add jitter, so that agents that lost the cluster together don't all poll at once.
            try await cancelWhenGracefulShutdown {
                try await Task.sleep(for: interval * Double.random(in: 0.5...1.5))
            }
            return true
        } catch {
            return false
        }
    }

    private func take(_ grants: [AccessGrant]) {
        book.take(all: grants)
        isKnown.store(true, ordering: .releasing)
    }
}

extension EstoqueError {
    /// Whether the cluster didn't answer, which is temporary and needs no log message.
    fileprivate var isAbsence: Bool { code == .unavailable || code == .deadlineExceeded }
}
