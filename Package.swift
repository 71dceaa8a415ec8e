// swift-tools-version: 6.2
import PackageDescription

/// The rooms of the house and the floors below that each may import from (see docs/architecture.md).
let package = Package(
    name: "estoque",
    platforms: [.macOS(.v15)],
    products: [
        .executable(name: "estoque", targets: ["estoque"]),
        .executable(name: "estoque-lab", targets: ["Lab"]),
        .library(name: "LedgerClient", targets: ["LedgerClient"]),
    ],
    traits: [
        .trait(name: "Program", description: "What `estoque` needs, and `LedgerClient` doesn't."),
        .default(enabledTraits: ["Program"]),
    ],
    dependencies: [
        .package(url: "https://github.com/apple/swift-argument-parser", from: "1.8.2"),
        .package(url: "https://github.com/apple/swift-asn1", from: "1.7.4"),
        .package(url: "https://github.com/apple/swift-certificates", from: "1.21.1"),
        .package(url: "https://github.com/apple/swift-collections", from: "1.6.0"),
        .package(url: "https://github.com/apple/swift-crypto", from: "4.5.2"),
        .package(url: "https://github.com/apple/swift-log", from: "1.16.2"),
        .package(url: "https://github.com/apple/swift-nio", from: "2.101.2"),
        .package(url: "https://github.com/apple/swift-nio-http2", from: "1.46.0"),
        .package(url: "https://github.com/apple/swift-nio-ssl", from: "2.37.6"),
        .package(url: "https://github.com/apple/swift-protobuf", from: "1.39.0"),
        .package(url: "https://github.com/HdrHistogram/hdrhistogram-swift", from: "0.2.0"),
        .package(url: "https://github.com/apple/swift-system", from: "1.8.1"),
        .package(url: "https://github.com/swift-server/swift-service-lifecycle", from: "2.13.0"),
    ],
    targets: [
        // floor 0: C
        .target(name: "CChecksum"),
        .target(name: "CLinux"),
        // A target of its own, so that another version compiles one small file anew.
        .target(
            name: "CProgram",
            cSettings: Context.environment["ESTOQUE_VERSION"].map {
                [.define("ESTOQUE_VERSION", to: "\"\($0)\"")]
            }
        ),
        .systemLibrary(name: "CSQLite", providers: [.apt(["libsqlite3-dev"])]),
        .systemLibrary(name: "CZlib", providers: [.apt(["zlib1g-dev"])]),

        // What the threads of the edges have in common.
        .target(name: "Threads", dependencies: ["CLinux"]),

        // The one reader of bytes, which each codec extends.
        .target(name: "Bytes"),
        // The status codes of gRPC, for the wire and for the API above it.
        .target(name: "GRPCCodes"),
        // How whoever connects finds a name's addresses.
        .target(
            name: "HostNames",
            dependencies: [
                .product(name: "NIOCore", package: "swift-nio"),
                .product(name: "NIOPosix", package: "swift-nio"),
            ]
        ),
        // The places and the memory that a server's connections share.
        .target(
            name: "ConnectionLimits",
            dependencies: [.product(name: "NIOCore", package: "swift-nio")]
        ),
        // How long work on an event loop lets it look at its sockets.
        .target(
            name: "LoopRest",
            dependencies: [
                .product(name: "NIOCore", package: "swift-nio"),
                .product(name: "NIOPosix", package: "swift-nio"),
            ]
        ),

        // floor 1
        .target(name: "Raft", dependencies: ["Bytes"]),
        .target(name: "Ledger", dependencies: ["Bytes"]),
        // The agent of a store: pure, like the two above.
        .target(name: "AgentCore", dependencies: ["Bytes", "Ledger"]),
        .target(
            name: "GRPCWire",
            dependencies: [
                "ConnectionLimits", "GRPCCodes", "HostNames", "LoopRest",
                .product(name: "NIOCore", package: "swift-nio"),
                .product(name: "NIOPosix", package: "swift-nio"),
                .product(name: "NIOHTTP2", package: "swift-nio-http2"),
                .product(name: "NIOHPACK", package: "swift-nio-http2"),
            ]
        ),

        // TLS, and the certificates that it takes.
        .target(
            name: "SecureWire",
            dependencies: [
                .product(name: "Crypto", package: "swift-crypto"),
                .product(name: "NIOCore", package: "swift-nio"),
                .product(name: "NIOEmbedded", package: "swift-nio"),
                .product(name: "NIOSSL", package: "swift-nio-ssl"),
                .product(name: "NIOTLS", package: "swift-nio"),
                .product(name: "SwiftASN1", package: "swift-asn1"),
                .product(name: "X509", package: "swift-certificates"),
            ]
        ),

        // floor 2
        .target(name: "RaftLog", dependencies: ["Bytes", "Raft", "CChecksum", "Threads"]),
        .target(
            name: "RaftTransport",
            dependencies: [
                "Raft", "CChecksum", "HostNames",
                .product(name: "NIOCore", package: "swift-nio"),
                .product(name: "NIOPosix", package: "swift-nio"),
                .product(name: "Logging", package: "swift-log"),
            ]
        ),
        .target(
            name: "LedgerStore",
            dependencies: ["Bytes", "Ledger", "CSQLite", "CChecksum", "CLinux", "CZlib", "Threads"]
        ),
        .target(
            name: "LedgerAPI",
            dependencies: [
                "Bytes", "GRPCCodes", "Ledger",
                .product(name: "SwiftProtobuf", package: "swift-protobuf"),
                .product(name: "Crypto", package: "swift-crypto"),
            ],
            exclude: ["Protos", "Errors/generate"]
        ),

        // floor 3
        .target(
            name: "Replica",
            dependencies: [
                "Bytes", "Raft", "Ledger", "RaftLog", "RaftTransport", "LedgerStore", "CChecksum",
                "LoopRest", "Threads",
                .product(name: "DequeModule", package: "swift-collections"),
                .product(name: "HeapModule", package: "swift-collections"),
                .product(name: "NIOCore", package: "swift-nio"),
                .product(name: "NIOPosix", package: "swift-nio"),
                .product(name: "Logging", package: "swift-log"),
            ]
        ),
        .target(
            name: "LedgerClient",
            dependencies: [
                "GRPCWire", "LedgerAPI", "Ledger", "SecureWire",
                .product(name: "NIOCore", package: "swift-nio"),
                .product(name: "NIOPosix", package: "swift-nio"),
                .product(name: "SwiftProtobuf", package: "swift-protobuf"),
            ]
        ),

        // The agent of a store as a service: its file, its thread, and the cluster on the other side.
        .target(
            name: "StoreAgent",
            dependencies: [
                "AgentCore", "Ledger", "LedgerAPI", "LedgerClient", "LedgerStore", "RaftLog",
                "Threads",
                .product(name: "ServiceLifecycle", package: "swift-service-lifecycle"),
            ]
        ),

        // floor 4
        .target(
            name: "LedgerRPC",
            dependencies: [
                "AgentCore", "Replica", "Raft", "Ledger", "LedgerAPI", "LedgerStore", "GRPCWire",
                .product(name: "NIOCore", package: "swift-nio"),
                .product(name: "ServiceLifecycle", package: "swift-service-lifecycle"),
                .product(name: "SwiftProtobuf", package: "swift-protobuf"),
            ]
        ),
        .target(
            name: "LedgerHTTP",
            dependencies: [
                "AgentCore", "Replica", "Ledger", "LedgerAPI", "LedgerStore", "Raft", "CZlib",
                "ConnectionLimits", "LoopRest",
                .product(name: "Crypto", package: "swift-crypto"),
                .product(name: "NIOCore", package: "swift-nio"),
                .product(name: "NIOHTTP1", package: "swift-nio"),
                .product(name: "NIOPosix", package: "swift-nio"),
                .product(name: "Logging", package: "swift-log"),
                .product(name: "ServiceLifecycle", package: "swift-service-lifecycle"),
            ],
            // The pages' sources; `generate` puts them into the program.
            exclude: ["Pages/Web", "Pages/generate"]
        ),

        // floor 5
        // The commands of `estoque`; a library, since the laboratory prints and reads files as they do.
        .target(
            name: "Program",
            dependencies: [
                "Raft", "Ledger", "Replica", "RaftTransport", "LedgerRPC", "LedgerHTTP",
                "LedgerAPI", "LedgerClient", "LedgerStore", "GRPCWire", "AgentCore",
                "StoreAgent", "SecureWire", "CProgram", "CZlib", "CChecksum", "RaftLog", "Threads",
                "ConnectionLimits",
                .product(name: "ArgumentParser", package: "swift-argument-parser"),
                .product(name: "Logging", package: "swift-log"),
                .product(name: "NIOCore", package: "swift-nio"),
                .product(name: "NIOHTTP1", package: "swift-nio"),
                .product(name: "NIOPosix", package: "swift-nio"),
                .product(name: "ServiceLifecycle", package: "swift-service-lifecycle"),
                .product(name: "SystemPackage", package: "swift-system"),
                .product(name: "UnixSignals", package: "swift-service-lifecycle"),
            ]
        ),
        .executableTarget(name: "estoque", dependencies: ["Program"]),

        // The laboratory, in Sources/Laboratory: nothing above knows it.
        // Disks and rows in memory.
        .target(name: "Doubles", dependencies: ["AgentCore", "Ledger", "RaftLog", "Threads"]),
        // Loopback ports for local clusters.
        .target(name: "FreePorts"),
        // What clients saw, and whether a correct ledger could have done it; knows no node.
        .target(name: "Histories", dependencies: ["Ledger"]),
        // Whole clusters in one thread, out of a seed: production's code over simulated edges.
        .target(
            name: "Simulation",
            dependencies: [
                "Doubles", "AgentCore", "Raft", "Ledger", "RaftLog", "LedgerStore", "Replica",
                "Histories",
            ]
        ),
        // `estoque-lab`: demo, bench, replay, simulate.
        .executableTarget(
            name: "Lab",
            dependencies: [
                "Program", "AgentCore", "GRPCWire", "Ledger", "LedgerAPI", "LedgerClient",
                "FreePorts", "LedgerStore", "SecureWire", "Simulation", "StoreAgent",
                .product(name: "ArgumentParser", package: "swift-argument-parser"),
                .product(name: "Histogram", package: "hdrhistogram-swift"),
                .product(name: "NIOCore", package: "swift-nio"),
                .product(name: "NIOHTTP1", package: "swift-nio"),
                .product(name: "NIOPosix", package: "swift-nio"),
                .product(name: "SystemPackage", package: "swift-system"),
                .product(name: "UnixSignals", package: "swift-service-lifecycle"),
            ]
        ),

        // tests
        .executableTarget(
            name: "WireEcho",
            dependencies: [
                "GRPCWire",
                .product(name: "NIOCore", package: "swift-nio"),
                .product(name: "NIOPosix", package: "swift-nio"),
            ],
            path: "Tests/WireEcho"
        ),
        // The example for Swift, which has a package of its own where somebody copies it.
        .executableTarget(
            name: "StockExample",
            dependencies: ["LedgerClient"],
            path: "cluster/examples/swift/Sources/stock"
        ),
        // Benchmarks of the store alone, on ledgers of any size.
        .executableTarget(
            name: "StoreBench",
            dependencies: ["Ledger", "LedgerStore"],
            path: "Benchmarks/StoreBench"
        ),
        // Writes at a steady rate, for measurements.
        .target(
            name: "BenchSupport",
            dependencies: [
                "Ledger", "LedgerClient", .product(name: "NIOCore", package: "swift-nio"),
            ],
            path: "Benchmarks/Support"
        ),
        // Thousands of watchers of one node's changes.
        .executableTarget(
            name: "WatchBench",
            dependencies: [
                "BenchSupport", "Ledger", "LedgerClient",
                .product(name: "ArgumentParser", package: "swift-argument-parser"),
                .product(name: "NIOCore", package: "swift-nio"),
                .product(name: "NIOPosix", package: "swift-nio"),
            ],
            path: "Benchmarks/WatchBench"
        ),
        // Single sales, beside whatever else is measured.
        .executableTarget(
            name: "SaleBench",
            dependencies: [
                "BenchSupport", "Ledger", "LedgerClient",
                .product(name: "ArgumentParser", package: "swift-argument-parser"),
            ],
            path: "Benchmarks/SaleBench"
        ),
        // Facts of many stores at once.
        .executableTarget(
            name: "FactBench",
            dependencies: [
                "BenchSupport", "Ledger", "LedgerAPI", "LedgerClient",
                .product(name: "ArgumentParser", package: "swift-argument-parser"),
                .product(name: "NIOCore", package: "swift-nio"),
                .product(name: "NIOPosix", package: "swift-nio"),
            ],
            path: "Benchmarks/FactBench"
        ),
        .testTarget(name: "RaftTests", dependencies: ["Bytes", "Raft"]),
        .testTarget(
            name: "SimulationTests",
            dependencies: ["Simulation", "Raft", "Ledger"],
            exclude: ["Scripts/Scenarios"]
        ),
        .testTarget(
            name: "ReplicaTests",
            dependencies: [
                "TestSupport", "Replica", "Ledger", "LedgerStore", "Raft", "RaftTransport",
                .product(name: "NIOCore", package: "swift-nio"),
                .product(name: "NIOPosix", package: "swift-nio"),
            ]
        ),
        // Real nodes in one process: their files, and what becomes of them.
        .testTarget(
            name: "NodeTests",
            dependencies: [
                "Doubles", "TestSupport", "Replica", "Raft", "Ledger", "RaftLog", "LedgerStore",
                "FreePorts", "LedgerHTTP", "LoopRest", "RaftTransport",
                .product(name: "NIOCore", package: "swift-nio"),
                .product(name: "NIOPosix", package: "swift-nio"),
                .product(name: "Logging", package: "swift-log"),
                .product(name: "ServiceLifecycle", package: "swift-service-lifecycle"),
            ]
        ),
        // What the tests of several rooms need: chance with a seed, directories, small disks.
        .target(name: "TestSupport", path: "Tests/TestSupport"),
        .testTarget(name: "LedgerTests", dependencies: ["Ledger", "TestSupport"]),
        // A ledger as agents see it, out of the rules alone.
        .target(
            name: "AgentTesting",
            dependencies: ["Doubles", "AgentCore", "Ledger"],
            path: "Tests/AgentTesting"
        ),
        .testTarget(
            name: "AgentCoreTests",
            dependencies: ["Doubles", "AgentCore", "AgentTesting", "Ledger", "TestSupport"]
        ),
        .testTarget(
            name: "StoreAgentTests",
            dependencies: [
                "Doubles", "TestSupport", "StoreAgent", "AgentCore", "AgentTesting", "Ledger",
                "LedgerStore",
                "LedgerClient", "LedgerAPI", "GRPCWire",
                .product(name: "NIOCore", package: "swift-nio"),
                .product(name: "NIOPosix", package: "swift-nio"),
                .product(name: "SwiftProtobuf", package: "swift-protobuf"),
            ]
        ),
        .testTarget(name: "HistoriesTests", dependencies: ["Histories", "Ledger", "TestSupport"]),
        .testTarget(
            name: "ConnectionLimitsTests",
            dependencies: [
                "ConnectionLimits", "TestSupport",
                .product(name: "NIOCore", package: "swift-nio"),
                .product(name: "NIOEmbedded", package: "swift-nio"),
            ]
        ),
        .testTarget(
            name: "GRPCWireTests",
            dependencies: [
                "GRPCWire", "HostNames", "LoopRest", "TestSupport", "Threads",
                .product(name: "NIOCore", package: "swift-nio"),
                .product(name: "NIOEmbedded", package: "swift-nio"),
                .product(name: "NIOPosix", package: "swift-nio"),
                .product(name: "NIOHPACK", package: "swift-nio-http2"),
            ]
        ),
        .testTarget(
            name: "SecureWireTests",
            dependencies: [
                "TestSupport", "SecureWire", "RaftTransport", "Raft", "GRPCWire",
                .product(name: "Logging", package: "swift-log"),
                .product(name: "NIOCore", package: "swift-nio"),
                .product(name: "NIOPosix", package: "swift-nio"),
                .product(name: "NIOSSL", package: "swift-nio-ssl"),
            ]
        ),
        .testTarget(
            name: "LedgerAPITests",
            dependencies: [
                "TestSupport", "LedgerAPI", "Ledger",
                .product(name: "SwiftProtobuf", package: "swift-protobuf"),
            ]
        ),
        .testTarget(
            name: "LedgerRPCTests",
            dependencies: [
                "Doubles", "TestSupport", "LedgerRPC", "AgentCore", "Replica", "Raft", "Ledger",
                "LedgerAPI",
                "LedgerClient",
                "LedgerStore",
                "GRPCWire",
                .product(name: "NIOCore", package: "swift-nio"),
                .product(name: "NIOPosix", package: "swift-nio"),
            ]
        ),
        .testTarget(
            name: "LedgerClientTests",
            dependencies: [
                "TestSupport", "LedgerClient", "GRPCWire", "LedgerAPI", "Ledger",
                .product(name: "NIOCore", package: "swift-nio"),
                .product(name: "NIOPosix", package: "swift-nio"),
                .product(name: "SwiftProtobuf", package: "swift-protobuf"),
            ]
        ),
        .testTarget(
            name: "RaftTransportTests",
            dependencies: [
                "TestSupport", "RaftTransport", "Raft",
                .product(name: "NIOCore", package: "swift-nio"),
                .product(name: "NIOPosix", package: "swift-nio"),
                .product(name: "Logging", package: "swift-log"),
            ]
        ),
        .testTarget(
            name: "RaftLogTests",
            dependencies: ["Doubles", "RaftLog", "Raft", "TestSupport", "Threads"]
        ),
        .testTarget(
            name: "LedgerHTTPTests",
            dependencies: [
                "Doubles", "TestSupport", "LedgerHTTP", "AgentCore", "Replica", "Raft", "Ledger",
                "LedgerAPI", "LedgerStore", "LoopRest", "CZlib",
                .product(name: "NIOCore", package: "swift-nio"),
                .product(name: "NIOHTTP1", package: "swift-nio"),
                .product(name: "NIOPosix", package: "swift-nio"),
                .product(name: "Logging", package: "swift-log"),
                .product(name: "ServiceLifecycle", package: "swift-service-lifecycle"),
            ]
        ),
        .testTarget(
            name: "EstoqueTests",
            dependencies: [
                "TestSupport", "Program", "Lab", "LedgerStore", "AgentCore", "GRPCWire", "Ledger",
                "FreePorts", "LedgerAPI", "LedgerClient",
                .product(name: "ArgumentParser", package: "swift-argument-parser"),
                .product(name: "NIOCore", package: "swift-nio"),
                .product(name: "NIOPosix", package: "swift-nio"),
                .product(name: "SwiftProtobuf", package: "swift-protobuf"),
            ]
        ),
        // Starts the executable beside it, and shares no code with the node but the ledger's rules,
        // which judge histories there beside a model of their own.
        .testTarget(
            name: "ClusterTests",
            dependencies: [
                "TestSupport", "Histories", "LedgerClient", "LedgerAPI", "Ledger", "LedgerStore",
                "Raft",
                "RaftLog", "Replica",
                .product(name: "SwiftProtobuf", package: "swift-protobuf"),
            ]
        ),
        .testTarget(
            name: "LedgerStoreTests",
            dependencies: ["TestSupport", "LedgerStore", "Ledger", "CSQLite", "Threads"]
        ),
    ]
)

for target in package.targets
where ["Doubles", "FreePorts", "Histories", "Simulation", "Lab"].contains(target.name) {
    target.path = "Sources/Laboratory/\(target.name)"
}

// For `cluster/test --quick`: the targets that need no package.
if Context.environment["BUILD_CORES_ONLY"] != nil {
    let cores = ["Raft", "RaftLog", "Ledger", "LedgerStore", "AgentCore"]
    let helpers = [
        "Bytes", "Threads", "CChecksum", "CLinux", "CSQLite", "CZlib", "Doubles",
        "AgentTesting", "TestSupport",
    ]
    let kept = cores + cores.map { $0 + "Tests" } + helpers
    package.targets.removeAll { !kept.contains($0.name) }
    package.products = []
    package.dependencies = []
}

/// Whoever depends on this package with `traits: []` fetches no others than these, and what they need.
let packagesOfClient = [
    "swift-asn1", "swift-certificates", "swift-crypto", "swift-nio", "swift-nio-http2",
    "swift-nio-ssl", "swift-protobuf",
]

for target in package.targets {
    target.dependencies = target.dependencies.map { dependency in
        guard case .productItem(let name, let package?, _, _) = dependency,
            !packagesOfClient.contains(package)
        else { return dependency }
        return .product(name: name, package: package, condition: .when(traits: ["Program"]))
    }
}

for target in package.targets where ![.system, .plugin, .binary].contains(target.type) {
    guard !["CChecksum", "CProgram", "CLinux"].contains(target.name) else { continue }
    target.swiftSettings = [
        // The mistakes that tests switch on; nothing of them is in a release build.
        .define("KNOWN_BUGS", .when(configuration: .debug)),
        // Specializes generic code of other modules: without it the rules reach rows through witness tables.
        // It passes over a function that has a key path to something internal, so the rules write closures.
        .unsafeFlags(["-cross-module-optimization"], .when(configuration: .release)),
        .swiftLanguageMode(.v6),
        .treatAllWarnings(as: .error),
        .enableUpcomingFeature("ExistentialAny"),
        .enableUpcomingFeature("InternalImportsByDefault"),
        .enableUpcomingFeature("MemberImportVisibility"),
        .enableUpcomingFeature("NonisolatedNonsendingByDefault"),
        .enableUpcomingFeature("InferIsolatedConformances"),
        .enableUpcomingFeature("ImmutableWeakCaptures"),
    ]
}

// For `cluster/build`: the tests spend their time in these targets, so optimizing them saves more than it costs.
if Context.environment["BUILD_OPTIMIZED_CORES"] != nil {
    let busiest = [
        "Bytes", "Raft", "RaftLog", "RaftTransport", "Ledger", "LedgerStore", "Replica",
        "AgentCore", "Doubles", "Histories", "Simulation",
    ]
    // A debug build's assertions stay. With threads a whole module makes the files that SwiftPM expects.
    let flags = [
        "-O", "-assert-config", "Debug", "-whole-module-optimization", "-num-threads", "2",
    ]
    for target in package.targets where busiest.contains(target.name) {
        target.swiftSettings?.append(.unsafeFlags(flags, .when(configuration: .debug)))
    }
}
