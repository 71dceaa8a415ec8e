import Access
import Ledger
import LedgerAPI
import LedgerClient
import Logging
import SecureWire
import ServiceLifecycle
import StoreAgent
import Synchronization

/// Who may do what at a store whose agent doesn't let everybody do everything.
///
/// The cluster says it for as long as it can be reached, and what it said last holds while it can't.
final class StoreAccess: Service {
    /// A revocation is known here after one and a half of these at most.
    private static let interval = Duration.seconds(10)
    /// While nobody is known.
    private static let firstInterval = Duration.seconds(1)

    private let book = GrantTable()
    private let isKnown = Atomic(false)
    private let file: AccessFile
    private let cluster: GRPCClusterConnection
    private let logger: Logger

    /// Begins with what was kept; whoever can read the agent's directory is let in besides.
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
                "nobody is known here before the cluster answers",
                metadata: ["reason": "\(error)"]
            )
        }
    }

    /// Lets in who is known.
    var authorizer: Authorizer {
        Authorizer(book, logger: logger) { [self] in
            isKnown.load(ordering: .acquiring)
                ? nil
                : "this store hasn't heard yet who may do what; until the cluster can be reached, only the "
                    + "token in admin.token of the agent's directory is known"
        } certificateName: { channel in
            SecureWire.callerName(on: channel).flatMap { Ledger.Actor($0) }
        }
    }

    /// Asks the cluster again and again, until the process stops.
    func run() async throws {
        var saved = isKnown.load(ordering: .acquiring) ? book.all : nil
        // The same complaint is told once.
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
                // What it said last holds.
            } catch {
                problem = "\(error)"
            }
            if !problem.isEmpty, problem != lastProblem {
                logger.error(
                    "who may do what here can't be brought up to date",
                    metadata: ["reason": "\(problem)"]
                )
            }
            lastProblem = problem
            guard await pause() else { return }
        }
    }

    /// Waits until it is time to ask again; false when the process stops.
    private func pause() async -> Bool {
        let interval = isKnown.load(ordering: .acquiring) ? Self.interval : Self.firstInterval
        do {
            // Apart from other agents that lost the cluster together.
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
    /// Nobody answers; that ends by itself.
    fileprivate var isAbsence: Bool { code == .unavailable || code == .deadlineExceeded }
}
