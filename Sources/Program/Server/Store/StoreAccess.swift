import Access
import Ledger
import LedgerAPI
import LedgerClient
import Logging
import SecureWire
import ServiceLifecycle
import StoreAgent
import Synchronization

/// The access grants of a store's agent, and whether the agent enforces them.
///
/// The agent polls the cluster for both. While the cluster is unreachable, its last answer stays in effect.
final class StoreAccess: Service {
    /// The polling interval.
    ///
    /// With jitter, a revocation takes effect here within one and a half intervals.
    private static let interval = Duration.seconds(10)
    /// The polling interval until the agent has any grants.
    private static let firstInterval = Duration.seconds(1)

    private let book = GrantTable()
    /// What the cluster last answered, or nil if that isn't known, in which case roles are enforced.
    private let known = Mutex<StoreGrants?>(nil)
    private let isAlwaysEnforced: Bool
    private let file: AccessFile
    private let cluster: GRPCClusterConnection
    private let logger: Logger

    /// Loads the cached grants from disk, and admits the holder of the directory's `admin.token` as an admin.
    init(
        _ configuration: StoreConfiguration,
        _ cluster: GRPCClusterConnection,
        logger: Logger
    ) throws {
        file = AccessFile(in: configuration.data, of: configuration.location)
        isAlwaysEnforced = configuration.access == .roles
        self.cluster = cluster
        self.logger = logger
        if let token = try AdminToken.prepare(
            in: configuration.data,
            for: configuration.access,
            logger
        ) {
            book.admit(token.digest, as: Ledger.Actor(unchecked: "admin"))
        }
        do throws(AccessFile.Unusable) {
            if let saved = try file.read() {
                take(saved)
            } else if !isAlwaysEnforced, configuration.token == nil,
                configuration.wire?.canServe != true
            {
                // An agent without credentials can have got its data only from a cluster without roles.
                take(StoreGrants(grants: [], areEnforced: false))
            }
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
            isAlwaysEnforced || known.withLock { $0?.areEnforced ?? true }
        } notReadyReason: { [self] in
            last != nil
                ? nil
                : """
                this store has not received its access grants yet; until it can reach the cluster, it accepts \
                only the token in admin.token of the agent's directory
                """
        } certificateName: { channel in
            SecureWire.callerName(on: channel).flatMap { Ledger.Actor($0) }
        }
    }

    private var last: StoreGrants? { known.withLock { $0 } }

    /// Polls the cluster for grants, and saves any change to disk, until the process stops.
    func run() async throws {
        // Only cancellation ends the polling.
        try? await cancelWhenGracefulShutdown { try await self.poll() }
    }

    private func poll() async throws {
        var saved = last
        // Log a repeated error only once.
        var lastProblem: String?
        while true {
            var problem = await refresh()
            try Task.checkCancellation()
            if let last, last != saved {
                do {
                    try file.write(last)
                    saved = last
                } catch {
                    problem = "\(error)"
                }
            }
            if let problem, problem != lastProblem {
                logger.error(
                    "could not update the store's access grants",
                    metadata: ["reason": "\(problem)"]
                )
            }
            lastProblem = problem
            // Add jitter, so that agents that lost the cluster together don't all poll at once.
            let interval = last == nil ? Self.firstInterval : Self.interval
            try await Task.sleep(for: interval * Double.random(in: 0.5...1.5))
        }
    }

    /// Fetches the grants, and returns the problem to log, if there is one.
    private func refresh() async -> String? {
        do throws(EstoqueError) {
            take(try await cluster.access())
            return nil
        } catch {
            // Only a cluster that enforces roles refuses the agent.
            if error.code == .unauthenticated || error.code == .permissionDenied, let last {
                take(StoreGrants(grants: last.grants, areEnforced: true))
            }
            return error.isAbsence ? nil : "\(error)"
        }
    }

    private func take(_ answer: StoreGrants) {
        book.take(all: answer.grants)
        known.withLock { $0 = answer }
    }
}

extension EstoqueError {
    /// Whether the cluster didn't answer or the agent is reconnecting, which is temporary and needs no log message.
    var isAbsence: Bool {
        [.unavailable, .deadlineExceeded].contains(code) || reason == .cancelled
    }
}
