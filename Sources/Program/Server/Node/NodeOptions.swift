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

    @Option(help: "The directory for log and database; made if it isn't there.")
    var data: String?

    @Option(help: "HOST:PORT on which the other nodes reach this one.")
    var peerAddress: String?

    @Option(
        help: """
            HOST:PORT on which it listens for them, such as 0.0.0.0:7001 behind NAT or in a container (default: \
            --peer-address).
            """
    )
    var peerListen: String?

    @Option(help: "HOST:PORT for gRPC.")
    var rpcAddress: String?

    @Option(help: "HOST:PORT for HTTP; may be the same as for gRPC.")
    var httpAddress: String?

    @Option(
        help: """
            HOST:PORT of a page on which staff import files, and of writes over HTTP; without --access roles \
            whoever reaches it may write (default: there is none).
            """
    )
    var staffAddress: String?

    @Option(help: "The members with their peer addresses: n1=HOST:PORT,n2=HOST:PORT,n3=HOST:PORT.")
    var members: String?

    @Option(help: "The cluster's name (default: estoque).")
    var cluster: String?

    @Option(
        name: .customLong("cluster-id"),
        help: "The cluster's identity, 32 hexadecimal digits, if addresses have changed since."
    )
    var clusterID: String?

    @Flag(help: "Join a cluster that runs: wait to be added by `estoque cluster add`.")
    var join = false

    @Option(help: "Streams and polls of changes at once over HTTP, 1 to 100000 (default: 8192).")
    var watchersMax: String?

    @Option(
        help:
            "Connections at once for gRPC, of which each store's agent has one; 8 to 30000 (default: 4096)."
    )
    var connectionsMax: String?

    @Option(
        help: "Changes kept in memory for those who come back, 16 to 10000000 (default: 131072)."
    )
    var changesKept: String?

    @Option(
        help: ArgumentHelp(
            """
            Memory for the items that readers ask for, 16 to 65536 MiB (default: an eighth of what the node \
            may have, 128 to 4096).
            """,
            valueName: "MiB"
        )
    )
    var readMemory: String?

    @Option(
        help: ArgumentHelp(
            """
            Memory for answers that clients haven't taken and requests that they haven't finished, once for \
            HTTP and once for gRPC, 1 to 65536 MiB (default: a sixteenth of what the node may have, 128 to 4096).
            """,
            valueName: "MiB"
        )
    )
    var bufferMemory: String?

    @Option(
        help: ArgumentHelp(
            """
            The share of the time that stores' facts, imports and long batches get while others write, 1 to \
            100 percent (default: 50). With more, stores catch up sooner after an outage, and sales wait longer.
            """
        )
    )
    var factsShare: String?

    @Option(
        help: """
            A folder with authority.pem, certificate.pem and key.pem: each port speaks TLS then (default: plain \
            text). 'estoque certificate' makes such folders.
            """
    )
    var certificates: String?

    @Flag(
        help: "Speak plain text, too, with those who know no TLS yet, while a cluster changes over."
    )
    var allowPlaintext = false

    @Option(
        help: """
            open: whoever reaches a port may do everything; roles: what 'estoque access' has granted (default: open).
            """
    )
    var access: String?

    @Option(
        help: ArgumentHelp(
            """
            Holds that callers without a name may have open from one address, 1 to 100000 or none \
            (default: 20 with --access roles, else none).
            """,
            valueName: "number"
        )
    )
    var visitorHolds: String?

    @Option(
        help: ArgumentHelp(
            """
            The most of an item that they may hold through this node together, 1 to 100 percent or none (default: \
            50 with --access roles, else none).
            """,
            valueName: "percent"
        )
    )
    var visitorShare: String?

    @Option(
        help: ArgumentHelp(
            """
            Holds that they may have open through this node together, 1 to 100000 or none (default: 10000 with \
            --access roles, else none).
            """,
            valueName: "number"
        )
    )
    var visitorHoldsAll: String?

    @Option(
        help: ArgumentHelp(
            """
            Proxies whose X-Forwarded-For is believed: addresses and networks, such as \
            127.0.0.1,10.0.0.0/8,::1 (default: nobody's).
            """,
            valueName: "addresses"
        )
    )
    var trustedProxies: String?

    @Option(
        help: ArgumentHelp(
            "A JSON file with the shop's own name, logo, colours, texts and hosts of pictures.",
            valueName: "file"
        )
    )
    var storefront: String?

    @Option(
        help: ArgumentHelp(
            "Where committed entries are kept for 'estoque restore', beside the backups and on another machine's disk.",
            valueName: "directory"
        )
    )
    var archive: String?

    @Option(
        help: ArgumentHelp(
            "In place of that: a shell command that keeps the file \"$1\", and ends with 0 once it is safe.",
            valueName: "command"
        )
    )
    var archiveCommand: String?

    @Option(
        help: ArgumentHelp(
            "The interval at which this node archives, 1 to 60 (default: 1).",
            valueName: "seconds"
        )
    )
    var archiveSeconds: String?

    @Option(
        help: ArgumentHelp(
            """
            Where old rows are kept once 'estoque retention' lets them leave the database; it must be there, and nodes \
            may share it (default: volumes, in the data directory).
            """,
            valueName: "directory"
        )
    )
    var volumes: String?

    @Option(
        help: ArgumentHelp(
            "So many days later they are dropped for good, 0 to 36500 (default: never).",
            valueName: "days"
        )
    )
    var volumesDays: String?

    @Flag(help: "Log every HTTP request and gRPC call, with its caller, status and trace ids.")
    var accessLog = false

    @Option(help: "trace, debug, info, notice, warning, error or critical.")
    var logLevel: String?

    @Option(help: "text or json.")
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
