import ChangeFeed
import GRPCWire
import HTTPCommon
import Logging
import NodeHTTP
import ProcessSupport

/// The limits of a process's servers, cut down so that all their connections together leave it files of its own.
///
/// Callers whom one node loses go to the next: a crowd that could take a node's last file would end them all.
struct ConnectionShares {
    /// A node's HTTP port.
    private(set) var http: HTTPLimits
    /// The staff's port of a node, or the tills' of an agent.
    private(set) var people = ListenerLimits()
    private(set) var rpc: GRPCLimits

    /// For segments of the log, databases, peers and event loops.
    private static let ownFiles = 384

    /// Of a node.
    init(http: HTTPLimits, rpc: GRPCLimits, hasStaff: Bool) {
        (self.http, self.rpc) = (http, rpc)
        if !hasStaff { people.connectionsMax = 0 }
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
        let isFelt = rpc.connectionsMax < before || http.connectionsMax < http.feed.watchersMax
        logger.log(
            level: isFelt ? .warning : .info,
            "few files may be open, so fewer connections are taken: raise `ulimit -n` or LimitNOFILE",
            metadata: [
                "files.limit": "\(files)", "files.wanted": "\(wanted)",
                "http.connections": "\(http.connectionsMax + people.connectionsMax)",
                "rpc.connections": "\(rpc.connectionsMax)",
            ]
        )
    }

    /// With so many nothing is cut down.
    var filesWanted: Int {
        let held = http.heldConnectionsMax
        return held + max(held, Self.ownFiles + peopleFiles + rpcFiles)
    }

    /// A node's HTTP port gets half at most, that for people a third of the rest, and gRPC what is left.
    mutating func fit(files: Int) {
        http.fit(files: files)
        var left = files - http.heldConnectionsMax - min(Self.ownFiles, files / 4)
        people.connectionsMax = min(people.connectionsMax, left / 6)
        left -= peopleFiles
        guard left < rpcFiles else { return }
        rpc.overflowConnectionsMax = min(rpc.overflowConnectionsMax, left / 8)
        rpc.connectionsMax = min(rpc.connectionsMax, left - rpc.overflowConnectionsMax)
    }

    /// Each connection may bring a file, or make the process call a node.
    private var peopleFiles: Int { 2 * people.connectionsMax }
    private var rpcFiles: Int { rpc.connectionsMax + rpc.overflowConnectionsMax }
}
