import ChangeFeed
import GRPCWire
import HTTPCommon
import HTTPSupport
import Logging
import NodeHTTP
import NodeRoutes
import ProcessSupport

/// The connection limits of a process's servers, reduced so that the process has file descriptors left for itself.
///
/// The clients of a failed node move to the next one, so a burst that could exhaust one node would bring down all.
struct ConnectionBudget {
    /// The limits of a node's HTTP port.
    private(set) var http: HTTPLimits
    /// The limits of a node's staff port, or of an agent's HTTP port for tills.
    private(set) var staffOrTills = ListenerLimits()
    private(set) var rpc: GRPCLimits

    /// The number of file descriptors reserved for log segments, databases, peer connections and event loops.
    private static let ownFiles = 384

    /// Creates the budget of a node.
    init(http: HTTPLimits, rpc: GRPCLimits, hasStaff: Bool) {
        (self.http, self.rpc) = (http, rpc)
        if !hasStaff { staffOrTills.connectionsMax = 0 }
    }

    /// Creates the budget of a store's agent.
    init() {
        (http, rpc) = (HTTPLimits(), GRPCLimits())
        (http.listener.connectionsMax, http.listener.spareConnectionsMax) = (0, 0)
    }

    /// Raises the process's limit on open files, and reduces the connection limits if that is still not enough.
    mutating func fit(logger: Logger) {
        let wanted = filesWanted
        let files = FileLimit.raise(to: max(wanted, FileLimit.usual))
        guard files < wanted else { return }
        let before = rpc.connectionsMax
        fit(files: files)
        // Warn only if agents or watchers are affected: they hold their connections, while other clients can take
        // turns.
        let affectsClients =
            rpc.connectionsMax < before || http.listener.connectionsMax < http.feed.watchersMax
        logger.log(
            level: affectsClients ? .warning : .info,
            "the limit on open files is low, so fewer connections are accepted: raise `ulimit -n` or LimitNOFILE",
            metadata: [
                "files.limit": "\(files)", "files.wanted": "\(wanted)",
                "http.connections": "\(http.listener.connectionsMax + staffOrTills.connectionsMax)",
                "rpc.connections": "\(rpc.connectionsMax)",
            ]
        )
    }

    /// The number of file descriptors that allows all configured connection limits.
    var filesWanted: Int {
        let held = http.listener.heldConnectionsMax
        return held + max(held, Self.ownFiles + staffOrTillFiles + rpcFiles)
    }

    /// Divides `files` descriptors among the ports.
    ///
    /// A node's HTTP port gets at most half, the staff or till port a third of the rest, and gRPC the remainder.
    mutating func fit(files: Int) {
        http.listener.fit(files: files)
        var left = files - http.listener.heldConnectionsMax - min(Self.ownFiles, files / 4)
        staffOrTills.connectionsMax = min(staffOrTills.connectionsMax, left / 6)
        left -= staffOrTillFiles
        guard left < rpcFiles else { return }
        rpc.overflowConnectionsMax = min(rpc.overflowConnectionsMax, left / 8)
        rpc.connectionsMax = min(rpc.connectionsMax, left - rpc.overflowConnectionsMax)
    }

    /// Two descriptors for each staff or till connection, because each may also open an upload file or a call to a
    /// node.
    private var staffOrTillFiles: Int { 2 * staffOrTills.connectionsMax }
    private var rpcFiles: Int { rpc.connectionsMax + rpc.overflowConnectionsMax }
}
