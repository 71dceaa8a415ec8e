import ArgumentParser
import Foundation

/// The command-line flags of a node.
///
/// A setting without a flag comes from the environment or the settings file.
package struct NodeOptions: ParsableArguments {
    @Option(help: "A JSON file with settings.")
    var config: String?

    @Option(help: "This node's name, such as n1.")
    var id: String?

    @Option(help: "The directory for the log and the database. It is created if it doesn't exist.")
    var data: String?

    @Option(help: "The HOST:PORT at which the other nodes reach this one.")
    var peerAddress: String?

    @Option(
        help: """
            The HOST:PORT on which to listen for other nodes, such as 0.0.0.0:7001 behind NAT or in a container \
            (default: --peer-address).
            """
    )
    var peerListen: String?

    @Option(help: "The HOST:PORT for gRPC.")
    var rpcAddress: String?

    @Option(help: "The HOST:PORT for HTTP. It may be the same as --rpc-address.")
    var httpAddress: String?

    @Option(
        help: """
            The HOST:PORT for the back office, the operations page, history, metrics and writes over HTTP. Without \
            roles, anyone who can reach it may read and change everything (default: disabled).
            """
    )
    var staffAddress: String?

    @Option(help: "The members with their peer addresses: n1=HOST:PORT,n2=HOST:PORT,n3=HOST:PORT.")
    var members: String?

    @Option(help: "The cluster's name (default: estoque).")
    var cluster: String?

    @Option(
        name: .customLong("cluster-id"),
        help: """
            The cluster id, 32 hexadecimal digits. Needed with --join, after a restore, or if the addresses in \
            --members have changed.
            """
    )
    var clusterID: String?

    @Flag(help: "Join a running cluster: wait to be added with 'estoque cluster add'.")
    var join = false

    @Option(
        help:
            "The maximum number of concurrent change streams and polls over HTTP, 1 to 100000 (default: 8192)."
    )
    var watchersMax: String?

    @Option(
        help:
            "The maximum number of gRPC connections, 8 to 30000 (default: 4096). Each store's agent uses one."
    )
    var connectionsMax: String?

    @Option(
        help:
            "The number of changes kept in memory for clients that reconnect, 16 to 10000000 (default: 131072)."
    )
    var changesKept: String?

    @Option(
        help: ArgumentHelp(
            """
            Memory for the read cache of items, 16 to 65536 MiB (default: an eighth of the node's memory limit, but \
            128 to 4096).
            """,
            valueName: "MiB"
        )
    )
    var readMemory: String?

    @Option(
        help: ArgumentHelp(
            """
            Memory for buffering unsent answers and incomplete requests, 1 to 65536 MiB. HTTP and gRPC each get this \
            much (default: a sixteenth of the node's memory limit, but 128 to 4096).
            """,
            valueName: "MiB"
        )
    )
    var bufferMemory: String?

    @Option(
        help: ArgumentHelp(
            """
            The share of time that bulk work (stores' facts, imports and long batches) gets while other clients \
            write, 1 to 100 percent (default: 50). With a higher share, stores catch up sooner after an outage, but \
            sales wait longer.
            """
        )
    )
    var factsShare: String?

    @Option(
        help: """
            A folder with authority.pem, certificate.pem and key.pem, which turns on TLS for all ports (default: no \
            TLS). 'estoque certificate' creates such folders.
            """
    )
    var certificates: String?

    @Flag(
        help: "Also accept connections without TLS, while you move a running cluster to TLS."
    )
    var allowPlaintext = false

    @Option(
        help: """
            open: anyone who can reach a port may do everything. roles: callers may do only what 'estoque access' has \
            granted (default: roles, once the ledger has a grant). Beyond loopback, a node needs either \
            --certificates with --access roles, or --access open.
            """
    )
    var access: String?

    @Option(
        help: """
            The host names at which browsers reach this node while it has no roles, such as shop.example,n1.example. \
            IP addresses, localhost and the names in its own addresses always work.
            """
    )
    var hostNames: String?

    @Option(
        help: ArgumentHelp(
            """
            The maximum number of open holds and unpaid orders for anonymous callers from one IP address, 1 to \
            100000 or none (default: 20).
            """,
            valueName: "number"
        )
    )
    var visitorHolds: String?

    @Option(
        help: ArgumentHelp(
            """
            The maximum share of an item's stock that all anonymous callers may hold through this node, 1 to 100 \
            percent or none (default: 50).
            """,
            valueName: "percent"
        )
    )
    var visitorShare: String?

    @Option(
        help: ArgumentHelp(
            """
            The maximum number of open holds and unpaid orders for all anonymous callers through this node, 1 to 100000 or none \
            (default: 10000).
            """,
            valueName: "number"
        )
    )
    var visitorHoldsAll: String?

    @Option(
        help: ArgumentHelp(
            """
            The addresses and networks of proxies whose X-Forwarded-For header is trusted, such as \
            127.0.0.1,10.0.0.0/8,::1 (default: none).
            """,
            valueName: "addresses"
        )
    )
    var trustedProxies: String?

    @Option(
        help: ArgumentHelp(
            "A JSON file with the storefront's name, logo, colours, texts and image hosts.",
            valueName: "file"
        )
    )
    var storefront: String?

    @Option(
        help: ArgumentHelp(
            """
            The directory in which to archive committed log entries for 'estoque restore'. Use the backup directory, \
            on another machine's disk.
            """,
            valueName: "directory"
        )
    )
    var archive: String?

    @Option(
        help: ArgumentHelp(
            "Instead of --archive: a shell command that stores the file \"$1\", and exits with 0 once it is safe.",
            valueName: "command"
        )
    )
    var archiveCommand: String?

    @Option(
        help: ArgumentHelp(
            "The interval at which this node archives, 1 to 60 seconds (default: 1).",
            valueName: "seconds"
        )
    )
    var archiveSeconds: String?

    @Option(
        help: ArgumentHelp(
            """
            The directory for volumes, the files of old rows that 'estoque retention' moves out of the database. It \
            must exist, and nodes may share it (default: volumes, in the data directory).
            """,
            valueName: "directory"
        )
    )
    var volumes: String?

    @Option(
        help: ArgumentHelp(
            "Delete volumes permanently this many days after their rows left the database, 0 to 36500 (default: never).",
            valueName: "days"
        )
    )
    var volumesDays: String?

    @Flag(help: "Log every HTTP request and gRPC call, with its caller, status and trace ids.")
    var accessLog = false

    @Option(help: "trace, debug, info, notice, warning, error or critical (default: notice).")
    var logLevel: String?

    @Option(help: "text or json (default: text).")
    var logFormat: String?

    /// The value of each flag, keyed by the setting's name in the settings file.
    var flags: [String: String?] {
        [
            "id": id, "data": data, "peerAddress": peerAddress, "rpcAddress": rpcAddress,
            "httpAddress": httpAddress, "members": members, "cluster": cluster,
            "clusterID": clusterID, "join": join ? "true" : nil, "logLevel": logLevel,
            "logFormat": logFormat, "watchersMax": watchersMax, "changesKept": changesKept,
            "readMemory": readMemory, "bufferMemory": bufferMemory,
            "factsShare": factsShare, "staffAddress": staffAddress, "certificates": certificates,
            "allowPlaintext": allowPlaintext ? "true" : nil, "access": access,
            "hostNames": hostNames,
            "visitorHolds": visitorHolds, "visitorShare": visitorShare,
            "visitorHoldsAll": visitorHoldsAll, "trustedProxies": trustedProxies,
            "peerListen": peerListen, "archive": archive, "archiveCommand": archiveCommand,
            "archiveSeconds": archiveSeconds, "storefront": storefront, "volumes": volumes,
            "volumesDays": volumesDays, "connectionsMax": connectionsMax,
            "accessLog": accessLog ? "true" : nil,
        ]
    }

    /// Merges the flags, the environment and the file, in that order of precedence, and validates the result.
    package func resolve() throws -> NodeConfiguration {
        let environment = ProcessInfo.processInfo.environment
        return try NodeConfiguration(Settings(flags: flags, environment: environment, file: config))
    }

    package init() {}
}
