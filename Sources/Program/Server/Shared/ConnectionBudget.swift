import ChangeFeed
import GRPCWire
import HTTPCommon
import Logging
import NodeHTTP
import ProcessSupport

/// The connection limits of a process's servers, reduced so that the process has file descriptors left for itself.
///
/// The clients of a failed node move to the next one, so a burst that could exhaust one node would bring down all.
struct ConnectionBudget {
    /// A node's HTTP port.
    private(set) var http: HTTPLimits
    /// The staff's port of a node, or the tills' of an agent.
    private(set) var staffOrTills = ListenerLimits()
    private(set) var rpc: GRPCLimits

    /// For segments of the log, databases, peers and event loops.
    private static let ownFiles = 384

    /// Of a node.
    init(http: HTTPLimits, rpc: GRPCLimits, hasStaff: Bool) {
        (self.http, self.rpc) = (http, rpc)
        if !hasStaff { staffOrTills.connectionsMax = 0 }
    }

    /// Of a store's agent.
    init() {
        (http, rpc) = (HTTPLimits(), GRPCLimits())
        (http.connectionsMax, http.spareConnectionsMax) = (0, 0)
    }

    /// Raises the process's limit of files, and fits into what that gives.
    mutating func fit(logger: Logger) {
        let wanted = filesWanted
        let files = FileLimit.raise(to: max(wanted, FileLimit.usual))
        guard files < wanted else { return }
        let before = rpc.connectionsMax
        fit(files: files)
        // Agents and followers of changes keep their connections; other visitors can take turns.
        let affectsClients =
            rpc.connectionsMax < before || http.connectionsMax < http.feed.watchersMax
        logger.log(
            level: affectsClients ? .warning : .info,
            "few files may be open, so fewer connections are taken: raise `ulimit -n` or LimitNOFILE",
            metadata: [
                "files.limit": "\(files)", "files.wanted": "\(wanted)",
                "http.connections": "\(http.connectionsMax + staffOrTills.connectionsMax)",
                "rpc.connections": "\(rpc.connectionsMax)",
            ]
        )
    }

    /// With so many nothing is cut down.
    var filesWanted: Int {
        let held = http.heldConnectionsMax
        return held + max(held, Self.ownFiles + staffOrTillFiles + rpcFiles)
    }

    /// A node's HTTP port gets half at most, that for people a third of the rest, and gRPC what is left.
    mutating func fit(files: Int) {
        http.fit(files: files)
        var left = files - http.heldConnectionsMax - min(Self.ownFiles, files / 4)
        staffOrTills.connectionsMax = min(staffOrTills.connectionsMax, left / 6)
        left -= staffOrTillFiles
        guard left < rpcFiles else { return }
        rpc.overflowConnectionsMax = min(rpc.overflowConnectionsMax, left / 8)
        rpc.connectionsMax = min(rpc.connectionsMax, left - rpc.overflowConnectionsMax)
    }

    /// Each connection may bring a file, or make the process call a node.
    private var staffOrTillFiles: Int { 2 * staffOrTills.connectionsMax }
    private var rpcFiles: Int { rpc.connectionsMax + rpc.overflowConnectionsMax }
}
