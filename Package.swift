// swift-tools-version: 6.2
import PackageDescription

// A module may import only what is listed here. docs/architecture.md says what each module does.

/// Code that knows nothing of stock or consensus.
let support: [Target] = [
    module("Barcodes", in: "Sources/Support"),
    module("Base64Text", in: "Sources/Support"),
    module("Bytes", in: "Sources/Support"),
    module("CSVText", in: "Sources/Support"),
    module("JSON", in: "Sources/Support"),
    module("NFe", in: "Sources/Support", imports: ["XML"]),
    module("Threads", in: "Sources/Support", imports: ["CLinux"]),
    module("XML", in: "Sources/Support", imports: ["CExpat"]),
    module(
        "SQLiteSupport",
        in: "Sources/Support",
        imports: ["CChecksum", "CLinux", "CSQLite", "Threads"]
    ),
]

/// Sockets, TLS, gRPC and HTTP.
let network: [Target] = [
    module("GRPCCodes", in: "Sources/Network"),
    module("NetSupport", in: "Sources/Network", imports: [.nioCore, .nioPosix]),
    module(
        "SecureWire",
        in: "Sources/Network",
        imports: [.asn1, .crypto, .nioCore, .nioEmbedded, .nioSSL, .nioTLS, .x509]
    ),
    module(
        "HTTPSupport",
        in: "Sources/Network",
        imports: ["CZlib", "JSON", "NetSupport", .nioCore, .nioHTTP1, .nioPosix, .serviceLifecycle]
    ),
    module(
        "GRPCWire",
        in: "Sources/Network",
        imports: [
            "Base64Text", "GRPCCodes", "NetSupport", .nioCore, .nioHPACK, .nioHTTP2, .nioPosix,
            .protobuf,
        ]
    ),
]

/// Raft, and a replica of any state machine.
let replication: [Target] = [
    module("Raft", in: "Sources/Replication", imports: ["Bytes"]),
    module("Replica", in: "Sources/Replication", imports: ["Bytes", "Raft", .deque]),
    module(
        "RaftLog",
        in: "Sources/Replication",
        imports: ["Bytes", "CChecksum", "Raft", "Threads"]
    ),
    module(
        "RaftTransport",
        in: "Sources/Replication",
        imports: ["CChecksum", "NetSupport", "Raft", .logging, .nioCore, .nioPosix]
    ),
]

/// The rules of the stock ledger, and its database.
let ledger: [Target] = [
    module(
        "Invoices",
        in: "Sources/Ledger",
        imports: ["JSON", "Ledger", "LedgerAPI", "NFe", "Shapes"]
    ),
    module("Ledger", in: "Sources/Ledger", imports: ["Barcodes", "Bytes"]),
    module(
        "LedgerDatabase",
        in: "Sources/Ledger",
        imports: ["Bytes", "CChecksum", "CLinux", "CZlib", "Ledger", "SQLiteSupport", "Threads"]
    ),
    module("Counting", in: "Sources/Ledger", imports: ["Bytes"]),
    module("Reordering", in: "Sources/Ledger"),
    module("LedgerMachine", in: "Sources/Ledger", imports: ["Ledger", "Raft", "Replica", .deque]),
    module(
        "LedgerQueries",
        in: "Sources/Ledger",
        imports: [
            "Barcodes", "Base64Text", "Bytes", "CChecksum", "Ledger", "LedgerDatabase",
            "SQLiteSupport",
        ]
    ),
    module(
        "LedgerVerify",
        in: "Sources/Ledger",
        imports: ["Ledger", "LedgerDatabase", "SQLiteSupport", "Threads"]
    ),
]

/// The gRPC messages, the records' other outside forms, and the Swift client.
let api: [Target] = [
    module(
        "LedgerAPI",
        in: "Sources/API",
        imports: ["Bytes", "Counting", "GRPCCodes", "Ledger", .crypto, .protobuf],
        exclude: ["Errors/generate", "Protos"]
    ),
    module(
        "Shapes",
        in: "Sources/API",
        imports: ["CSVText", "Counting", "JSON", "Ledger", "LedgerAPI"]
    ),
    module(
        "LedgerClient",
        in: "Sources/API",
        imports: ["GRPCWire", "Ledger", "LedgerAPI", "SecureWire", .nioCore, .nioPosix, .protobuf]
    ),
]

/// A node of the cluster, and the services that it offers.
let node: [Target] = [
    module(
        "NodeInterface",
        in: "Sources/Node",
        imports: [
            "Ledger", "LedgerDatabase", "LedgerQueries", "LedgerVerify", "Raft", "Replica",
            "SQLiteSupport", .nioCore,
        ]
    ),
    module("Access", in: "Sources/Node", imports: ["Ledger", "NodeInterface", .logging, .nioCore]),
    module(
        "JournalFeed",
        in: "Sources/Node",
        imports: [
            "Ledger", "LedgerDatabase", "LedgerQueries", "NodeInterface", "SQLiteSupport", .deque,
            .heap, .nioCore,
        ]
    ),
    module(
        "Reports",
        in: "Sources/Node",
        imports: [
            "Counting", "Ledger", "LedgerAPI", "LedgerDatabase", "LedgerQueries", "NodeInterface",
            "Reordering", "SQLiteSupport",
        ]
    ),
    module(
        "Carts",
        in: "Sources/Node",
        imports: ["Access", "Ledger", "NodeInterface", .logging, .nioCore]
    ),
    module(
        "Node",
        in: "Sources/Node",
        imports: [
            "Access", "Bytes", "CChecksum", "JournalFeed", "Ledger", "LedgerAPI", "LedgerDatabase",
            "LedgerMachine", "LedgerQueries", "LedgerVerify", "NetSupport", "NodeInterface", "Raft",
            "RaftLog", "RaftTransport", "Replica", "SQLiteSupport", "Threads", .logging, .nioCore,
            .nioPosix,
        ]
    ),
    module(
        "HTTPCommon",
        in: "Sources/Node",
        imports: [
            "Access", "Carts", "Counting", "HTTPSupport", "JSON", "Ledger", "LedgerAPI",
            "LedgerQueries",
            "NetSupport", "NodeInterface", "Raft", "Shapes", .nioCore, .nioHTTP1,
        ]
    ),
    module(
        "NodeRPC",
        in: "Sources/Node",
        imports: [
            "Access", "AgentCore", "Carts", "GRPCWire", "Ledger", "LedgerAPI", "LedgerDatabase",
            "LedgerQueries", "LedgerVerify", "NodeInterface", "Raft", "RaftTransport", "Replica",
            "Reports", "SQLiteSupport",
            .nioCore, .protobuf, .serviceLifecycle,
        ]
    ),
    .target(
        name: "WebAssets",
        dependencies: ["HTTPCommon", "HTTPSupport", "JSON", "Ledger", .nioCore, .nioHTTP1],
        path: "Sources/Node/WebAssets",
        exclude: ["Web"],
        plugins: ["EmbedPages"]
    ),
    .plugin(
        name: "EmbedPages",
        capability: .buildTool(),
        path: "Sources/Node/EmbedPages",
        exclude: ["embed"]
    ),
    module(
        "ChangeFeed",
        in: "Sources/Node",
        imports: [
            "HTTPCommon", "HTTPSupport", "JSON", "JournalFeed", "Ledger", "LedgerAPI",
            "LedgerQueries", "NetSupport", "NodeInterface", .logging, .nioCore,
        ]
    ),
    module(
        "NodeRoutes",
        in: "Sources/Node",
        imports: [
            "Carts", "ChangeFeed", "HTTPCommon", "HTTPSupport", "JSON", "Ledger", "LedgerAPI",
            "LedgerQueries", "NetSupport", "NodeInterface", "Shapes", "WebAssets", .nioCore,
            .nioHTTP1,
        ]
    ),
    module(
        "StaffHTTP",
        in: "Sources/Node",
        imports: [
            "Access", "Base64Text", "CSVText", "Counting", "HTTPCommon", "HTTPSupport", "Invoices",
            "JSON",
            "Ledger", "LedgerAPI", "LedgerQueries", "NFe", "NodeInterface", "NodeRoutes", "Reports",
            "SQLiteSupport", "Shapes", .nioCore, .nioHTTP1,
        ]
    ),
    module(
        "NodeHTTP",
        in: "Sources/Node",
        imports: [
            "Access", "Carts", "ChangeFeed", "HTTPCommon", "HTTPSupport", "JSON", "Ledger",
            "LedgerAPI", "LedgerQueries", "NetSupport", "NodeInterface", "NodeRoutes", "Raft",
            "Replica", "Shapes", "StaffHTTP", "WebAssets", .logging, .nioCore, .nioHTTP1, .nioPosix,
            .serviceLifecycle,
        ]
    ),
]

/// The agent that runs in a shop, and its API for tills.
let store: [Target] = [
    module("AgentCore", in: "Sources/Store", imports: ["Barcodes", "Bytes", "Ledger", .deque]),
    module(
        "StoreAgent",
        in: "Sources/Store",
        imports: [
            "AgentCore", "GRPCCodes", "Ledger", "LedgerAPI", "LedgerClient", "RaftLog",
            "SQLiteSupport", "Threads", .serviceLifecycle,
        ]
    ),
    module(
        "TillHTTP",
        in: "Sources/Store",
        imports: [
            "Access", "AgentCore", "Barcodes", "HTTPCommon", "HTTPSupport", "JSON", "Ledger",
            "LedgerAPI", "LedgerQueries", "NodeInterface", "Shapes", "WebAssets", .nioCore,
            .nioHTTP1, .serviceLifecycle,
        ]
    ),
]

/// The `estoque` program.
let program: [Target] = [
    module(
        "ProcessSupport",
        in: "Sources/Program",
        imports: ["CProgram", "JSON", .logging, .nioCore, .system]
    ),
    module(
        "Tabular",
        in: "Sources/Program",
        imports: ["CArchive", "CSVText", "CZlib", "ProcessSupport", "Threads", "XML", .system]
    ),
    module(
        "CLIOutput",
        in: "Sources/Program",
        imports: [
            "CSVText", "JSON", "Ledger", "LedgerAPI", "LedgerClient", "ProcessSupport", "Shapes",
            .argumentParser,
        ]
    ),
    module(
        "CLIArguments",
        in: "Sources/Program",
        imports: [
            "CLIOutput", "Ledger", "LedgerAPI", "LedgerClient", "ProcessSupport", .argumentParser,
        ]
    ),
    module(
        "ImportExport",
        in: "Sources/Program",
        imports: [
            "CLIArguments", "CLIOutput", "JSON", "Ledger", "LedgerAPI", "LedgerClient",
            "ProcessSupport", "Tabular", .nioPosix, .system,
        ]
    ),
    module(
        "Backup",
        in: "Sources/Program",
        imports: [
            "CChecksum", "CLIOutput", "CZlib", "JSON", "Ledger", "LedgerAPI", "LedgerDatabase",
            "LedgerVerify", "Node", "NodeInterface", "ProcessSupport", "Raft", "RaftLog",
            "SQLiteSupport", "Threads", .logging, .serviceLifecycle, .system,
        ]
    ),
    module(
        "Server",
        in: "Sources/Program",
        imports: [
            "Access", "AgentCore", "Backup", "CLIArguments", "CProgram", "Carts", "ChangeFeed",
            "GRPCWire", "HTTPCommon", "HTTPSupport", "JSON", "Ledger", "LedgerAPI", "LedgerClient",
            "LedgerDatabase", "Node", "NodeHTTP", "NodeRoutes", "StaffHTTP", "NodeInterface",
            "NodeRPC", "ProcessSupport",
            "Raft", "RaftLog", "RaftTransport", "Replica", "Reports", "SQLiteSupport", "SecureWire",
            "StoreAgent", "Tabular", "Threads", "TillHTTP", "WebAssets", .argumentParser, .logging,
            .nioCore, .nioHTTP1, .nioPosix, .protobuf, .serviceLifecycle, .system, .unixSignals,
        ]
    ),
    module(
        "CLI",
        in: "Sources/Program",
        imports: [
            "Backup", "CLIArguments", "CLIOutput", "CProgram", "CSVText", "ImportExport",
            "Invoices", "JSON", "Ledger", "LedgerAPI", "LedgerClient", "LedgerDatabase",
            "LedgerVerify", "NFe", "Node", "ProcessSupport", "Raft", "RaftTransport",
            "SQLiteSupport", "SecureWire", "Server", "Shapes", "StoreAgent", "Tabular", "Threads",
            .argumentParser, .logging, .nioPosix, .system,
        ]
    ),
    executable("estoque", in: "Sources/Program", imports: ["CLI"]),
]

/// The `estoque-connect` program, which links other systems to a cluster, and its tests.
let connector: [Target] = [
    module(
        "ConnectSupport",
        in: "Sources/Connect",
        imports: [
            "CLIArguments", "HTTPSupport", "Ledger", "LedgerAPI", "LedgerClient", "ProcessSupport",
            .logging, .nioCore, .nioHTTP1, .serviceLifecycle, .toml,
        ]
    ),
    .systemLibrary(
        name: "CODBC",
        path: "Sources/Connect/CODBC",
        providers: [.apt(["unixodbc-dev"])]
    ),
    module("ODBC", in: "Sources/Connect", imports: ["CODBC", "Threads"]),
    module("Debezium", in: "Sources/Connect"),
    module(
        "StoreSources",
        in: "Sources/Connect",
        imports: [
            "AgentCore", "Barcodes", "CLIOutput", "ConnectSupport", "Debezium", "HTTPSupport",
            "JSON", "Ledger",
            "LedgerAPI", "LedgerClient", "ODBC", "ProcessSupport", "SQLiteSupport", "StoreAgent",
            .logging, .nioCore, .nioHTTP1, .serviceLifecycle,
        ]
    ),
    tests(
        "StoreSourcesTests",
        imports: [
            "AgentCore", "CODBC", "ConnectSupport", "Debezium", "Ledger", "ODBC", "StoreSources",
            "TestSupport",
        ],
        exclude: ["Recorded"]
    ),
    module(
        "Webhooks",
        in: "Sources/Connect",
        imports: [
            "CLIOutput", "ConnectSupport", "JSON", "Ledger", "LedgerAPI", "LedgerClient",
            "ProcessSupport", "SQLiteSupport", .crypto, .deque, .httpClient, .logging, .nioCore,
            .nioHTTP1, .nioPosix, .serviceLifecycle,
        ]
    ),
    module("ShopCore", in: "Sources/Connect", imports: ["Ledger"]),
    module(
        "Shops",
        in: "Sources/Connect",
        imports: [
            "CLIOutput", "ConnectSupport", "CSVText", "Ledger", "LedgerAPI", "LedgerClient", "ODBC",
            "ProcessSupport", "ShopCore", "SQLiteSupport", .logging, .serviceLifecycle,
        ]
    ),
    module(
        "WooCommerce",
        in: "Sources/Connect",
        imports: [
            "ConnectSupport", "ProcessSupport", "ShopCore", "Shops", .crypto, .httpClient, .nioCore,
            .nioHTTP1, .nioPosix,
        ]
    ),
    module(
        "Feeds",
        in: "Sources/Connect",
        imports: [
            "CLIOutput", "ConnectSupport", "HTTPSupport", "JSON", "Ledger", "LedgerAPI",
            "LedgerClient", .logging, .nioCore, .nioHTTP1, .serviceLifecycle,
        ]
    ),
    module(
        "Connect",
        in: "Sources/Connect",
        imports: [
            "CLIArguments", "CLIOutput", "ConnectSupport", "Feeds", "HTTPCommon", "HTTPSupport",
            "JSON", "Ledger", "LedgerClient", "NodeInterface", "ODBC", "ProcessSupport", "Shops",
            "StoreSources", "Webhooks", "WooCommerce",
            .argumentParser, .logging, .nioCore, .nioPosix, .serviceLifecycle, .system,
            .unixSignals,
        ]
    ),
    executable("EstoqueConnect", in: "Sources/Connect", imports: ["Connect"]),
    tests("ShopCoreTests", imports: ["Ledger", "ShopCore", "TestSupport"]),
    tests(
        "ShopsTests",
        imports: ["ConnectSupport", "Ledger", "ODBC", "ShopCore", "Shops", "TestSupport"]
    ),
    tests("WooCommerceTests", imports: ["ShopCore", "TestSupport", "WooCommerce"]),
    tests(
        "WebhooksTests",
        imports: ["ConnectSupport", "JSON", "Ledger", "TestSupport", "Webhooks"]
    ),
]

/// The simulator, load generators and the demo, which no product module imports.
let laboratory: [Target] = [
    module("Backtest", in: "Sources/Laboratory", imports: ["Bytes", "Counting", "Reordering"]),
    module("FreePorts", in: "Sources/Laboratory"),
    module("Histories", in: "Sources/Laboratory", imports: ["Ledger"]),
    module("LedgerModel", in: "Sources/Laboratory", imports: ["Bytes", "Ledger"]),
    module(
        "Doubles",
        in: "Sources/Laboratory",
        imports: ["AgentCore", "Bytes", "Ledger", "RaftLog", "Threads"]
    ),
    module(
        "Simulation",
        in: "Sources/Laboratory",
        imports: [
            "AgentCore", "Bytes", "Doubles", "Histories", "Ledger", "LedgerDatabase",
            "LedgerMachine", "LedgerModel", "Node", "NodeInterface", "Raft", "RaftLog", "Replica",
            "SQLiteSupport",
        ]
    ),
    executable(
        "Lab",
        in: "Sources/Laboratory",
        imports: [
            "AgentCore", "Backtest", "Bytes", "CLI", "CLIArguments", "CLIOutput", "FreePorts",
            "GRPCWire", "Reordering",
            "ImportExport", "JSON", "Ledger", "LedgerAPI", "LedgerClient", "LedgerModel", "Node",
            "ProcessSupport",
            "Raft", "RaftLog", "RaftTransport", "SecureWire", "Server", "Simulation", "StoreAgent",
            "Tabular", .argumentParser, .histogram, .nioCore, .nioHTTP1, .nioPosix, .system,
            .unixSignals,
        ]
    ),
]

/// The test targets and their shared helpers.
let testing: [Target] = [
    module("TestSupport", in: "Tests", imports: ["Bytes"]),
    executable("WireEcho", in: "Tests", imports: ["GRPCWire", .nioCore, .nioPosix]),
    module("AgentTesting", in: "Tests", imports: ["AgentCore", "Doubles", "Ledger"]),
    tests(
        "AgentCoreTests",
        imports: ["AgentCore", "AgentTesting", "Doubles", "Ledger", "TestSupport"]
    ),
    tests("ArchitectureTests"),
    tests("BarcodesTests", imports: ["Barcodes", "TestSupport"]),
    tests(
        "ClusterTests",
        imports: [
            "Histories", "Ledger", "LedgerAPI", "LedgerClient", "LedgerDatabase", "LedgerModel",
            "Node", "Raft",
            "RaftLog", "Replica", "TestSupport",
        ]
    ),
    tests(
        "EstoqueTests",
        imports: [
            "AgentCore", "Backup", "CLI", "CLIArguments", "CLIOutput", "CSVText", "FreePorts",
            "GRPCWire", "HTTPSupport",
            "HTTPCommon", "ImportExport", "JSON", "Lab", "Ledger", "LedgerAPI", "LedgerClient",
            "LedgerDatabase", "NodeHTTP", "NodeRoutes", "StaffHTTP", "ProcessSupport", "Raft",
            "SecureWire", "Server",
            "Tabular", "TestSupport", .argumentParser, .nioCore, .nioPosix, .protobuf, .system,
        ]
    ),
    tests(
        "GRPCWireTests",
        imports: [
            "Base64Text", "Bytes", "GRPCWire", "NetSupport", "TestSupport", "Threads", .nioCore,
            .nioEmbedded, .nioHPACK, .nioPosix, .protobuf,
        ]
    ),
    tests(
        "HTTPTests",
        imports: [
            "Access", "AgentCore", "Bytes", "CZlib", "Carts", "ChangeFeed", "Counting", "Doubles",
            "HTTPCommon",
            "HTTPSupport", "JSON", "Ledger", "LedgerAPI", "LedgerDatabase", "LedgerQueries",
            "LedgerVerify", "NetSupport", "Node", "NodeHTTP", "NodeInterface", "NodeRoutes", "Raft",
            "Replica", "Shapes", "StaffHTTP", "TestSupport", "TillHTTP", "WebAssets", .logging,
            .nioCore, .nioHTTP1, .nioPosix, .serviceLifecycle,
        ]
    ),
    tests("HistoriesTests", imports: ["Histories", "Ledger", "TestSupport"]),
    tests("InvoicesTests", imports: ["Invoices", "Ledger", "NFe", "TestSupport"]),
    tests("LedgerAPITests", imports: ["Ledger", "LedgerAPI", "TestSupport", .protobuf]),
    tests(
        "LedgerClientTests",
        imports: [
            "GRPCWire", "Ledger", "LedgerAPI", "LedgerClient", "TestSupport", .nioCore, .nioPosix,
            .protobuf,
        ]
    ),
    tests(
        "LedgerDatabaseTests",
        imports: [
            "CSQLite", "Ledger", "LedgerDatabase", "LedgerModel", "LedgerQueries", "LedgerVerify",
            "SQLiteSupport", "TestSupport", "Threads",
        ]
    ),
    tests("LedgerTests", imports: ["Ledger", "LedgerModel", "TestSupport"]),
    tests(
        "NetSupportTests",
        imports: ["NetSupport", "TestSupport", .nioCore, .nioEmbedded, .nioPosix]
    ),
    tests(
        "NodeRPCTests",
        imports: [
            "AgentCore", "Doubles", "GRPCWire", "JournalFeed", "Ledger", "LedgerAPI",
            "LedgerClient", "LedgerDatabase", "LedgerQueries", "LedgerVerify", "Node",
            "NodeInterface", "NodeRPC", "Raft", "Replica", .nioCore, .nioPosix, .protobuf,
        ]
    ),
    tests(
        "NodeTests",
        imports: [
            "Access", "Carts", "ChangeFeed", "Doubles", "FreePorts", "JournalFeed", "Ledger",
            "LedgerDatabase",
            "LedgerMachine", "LedgerQueries", "LedgerVerify", "NetSupport", "Node", "NodeHTTP",
            "NodeRoutes", "StaffHTTP",
            "NodeInterface", "Raft", "RaftLog", "RaftTransport", "Replica", "SQLiteSupport",
            "TestSupport", .logging, .nioCore, .nioPosix, .serviceLifecycle,
        ]
    ),
    tests("RaftLogTests", imports: ["Doubles", "Raft", "RaftLog", "TestSupport", "Threads"]),
    tests("CountingTests", imports: ["Backtest", "Bytes", "Counting"]),
    tests("ReorderingTests", imports: ["Backtest", "Reordering", "TestSupport"]),
    tests("RaftTests", imports: ["Bytes", "Raft"]),
    tests(
        "RaftTransportTests",
        imports: ["Raft", "RaftTransport", "TestSupport", .logging, .nioCore, .nioPosix]
    ),
    tests(
        "ReplicaTests",
        imports: [
            "Access", "Bytes", "JournalFeed", "Ledger", "LedgerDatabase", "LedgerMachine",
            "LedgerQueries", "Node", "NodeInterface", "Raft", "RaftTransport", "Replica",
            "SQLiteSupport", "TestSupport", .nioCore, .nioPosix,
        ]
    ),
    tests(
        "ReportsTests",
        imports: [
            "Counting", "Ledger", "LedgerAPI", "LedgerDatabase", "LedgerVerify", "NodeInterface",
            "Reports", "SQLiteSupport", "TestSupport",
        ]
    ),
    tests(
        "SecureWireTests",
        imports: [
            "GRPCWire", "Raft", "RaftTransport", "SecureWire", "TestSupport", .logging, .nioCore,
            .nioPosix, .nioSSL,
        ]
    ),
    tests(
        "SimulationTests",
        imports: ["AgentCore", "Bytes", "Ledger", "LedgerModel", "Raft", "Simulation"],
        exclude: ["Scripts/Scenarios"]
    ),
    tests(
        "StoredBytesTests",
        imports: [
            "AgentCore", "Backup", "Bytes", "Ledger", "LedgerAPI", "LedgerDatabase", "Node", "Raft",
            "RaftLog", "Replica", "TestSupport",
        ],
        exclude: ["Pinned"]
    ),
    tests(
        "StoreAgentTests",
        imports: [
            "AgentCore", "AgentTesting", "Doubles", "GRPCWire", "Ledger", "LedgerAPI",
            "LedgerClient", "RaftLog", "SQLiteSupport", "StoreAgent", "TestSupport", .nioCore,
            .nioPosix, .protobuf,
        ]
    ),
]

/// Load generators for `Benchmarks/run`.
let benchmarks: [Target] = [
    executable(
        "DatabaseBench",
        in: "Benchmarks",
        imports: ["Ledger", "LedgerDatabase", "LedgerVerify"]
    ),
    module("BenchSupport", in: "Benchmarks", imports: ["Ledger", "LedgerClient", .nioCore]),
    executable(
        "FactBench",
        in: "Benchmarks",
        imports: [
            "BenchSupport", "Ledger", "LedgerAPI", "LedgerClient", .argumentParser, .nioCore,
            .nioPosix,
        ]
    ),
    executable(
        "SaleBench",
        in: "Benchmarks",
        imports: ["BenchSupport", "Ledger", "LedgerClient", .argumentParser]
    ),
]

/// C code and system libraries.
let cModules: [Target] = [
    module("CChecksum", in: "Sources/Support"),
    module("CLinux", in: "Sources/Support"),
    // The version is in a module of its own, so that changing it recompiles one small file.
    .target(
        name: "CProgram",
        path: "Sources/Support/CProgram",
        cSettings: Context.environment["ESTOQUE_VERSION"].map {
            [.define("ESTOQUE_VERSION", to: "\"\($0)\"")]
        }
    ),
    .systemLibrary(
        name: "CArchive",
        path: "Sources/Support/CArchive",
        providers: [.apt(["libarchive-dev"])]
    ),
    .systemLibrary(
        name: "CExpat",
        path: "Sources/Support/CExpat",
        providers: [.apt(["libexpat1-dev"])]
    ),
    .systemLibrary(
        name: "CSQLite",
        path: "Sources/Support/CSQLite",
        providers: [.apt(["libsqlite3-dev"])]
    ),
    .systemLibrary(name: "CZlib", path: "Sources/Support/CZlib", providers: [.apt(["zlib1g-dev"])]),
]

/// The Swift example, which is a package of its own when a user copies it.
let example: Target = .executableTarget(
    name: "StockExample",
    dependencies: ["LedgerClient"],
    path: "cluster/examples/swift/Sources/stock"
)

let package = Package(
    name: "estoque",
    platforms: [.macOS(.v15)],
    products: [
        .executable(name: "estoque", targets: ["estoque"]),
        .executable(name: "estoque-lab", targets: ["Lab"]),
        .library(name: "LedgerClient", targets: ["LedgerClient"]),
    ],
    traits: [
        .trait(
            name: "Program",
            description:
                "The dependencies that the `estoque` program needs and `LedgerClient` doesn't."
        ),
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
        cModules, support, network, replication, ledger, api, node, store, program, laboratory,
        testing, benchmarks, [example],
    ].flatMap { $0 }
)

// The connector needs unixODBC and more packages, which nobody should have to fetch to build a node or a client.
if Context.environment["BUILD_CONNECTOR"] != nil {
    package.targets += connector
    package.products.append(.executable(name: "estoque-connect", targets: ["EstoqueConnect"]))
    package.dependencies += [
        .package(url: "https://github.com/LebJe/TOMLKit", from: "0.6.0"),
        .package(url: "https://github.com/swift-server/async-http-client", from: "1.37.0"),
    ]
}

// For `cluster/test --quick`: keep only the targets that need no package but swift-collections.
if Context.environment["BUILD_CORES_ONLY"] != nil {
    let cores = ["Raft", "RaftLog", "Ledger", "LedgerDatabase", "AgentCore"]
    let helpers = [
        "Barcodes", "Base64Text", "Bytes", "Threads", "CChecksum", "CLinux", "CSQLite", "CZlib",
        "Doubles", "LedgerModel",
        "AgentTesting", "TestSupport", "SQLiteSupport", "LedgerQueries", "LedgerVerify",
    ]
    let kept = cores + cores.map { $0 + "Tests" } + helpers
    package.targets.removeAll { !kept.contains($0.name) }
    package.products = []
    package.dependencies.removeAll {
        guard case .sourceControl(_, let location, _) = $0.kind else { return true }
        return !location.hasSuffix("/swift-collections")
    }
}

/// The only packages, with their own dependencies, that a user fetches who depends on this one with `traits: []`.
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
        // Enables the bugs that tests can switch on, which are compiled out of release builds.
        .define("KNOWN_BUGS", .when(configuration: .debug)),
        // Specializes generic code from other modules; without it the ledger's rules access rows through witness
        // tables. The optimizer skips a function that uses a key path to an internal property, so the rules use
        // closures instead.
        .unsafeFlags(["-cross-module-optimization"], .when(configuration: .release)),
        .swiftLanguageMode(.v6),
        .treatAllWarnings(as: .error),
        .enableUpcomingFeature("ExistentialAny"),
        .enableUpcomingFeature("MemberImportVisibility"),
        .enableUpcomingFeature("NonisolatedNonsendingByDefault"),
        .enableUpcomingFeature("InferIsolatedConformances"),
        .enableUpcomingFeature("ImmutableWeakCaptures"),
    ]
    // `ReplicaCore` must be specialized for the node. The compiler does that only for public functions, and only if the
    // modules that they use are imported publicly.
    guard !["Replica", "LedgerMachine"].contains(target.name) else { continue }
    target.swiftSettings?.append(.enableUpcomingFeature("InternalImportsByDefault"))
}

// Generated messages and byte buffers keep their contents in classes, and checking each access costs a tenth of an
// import, or half of encoding a response. Debug builds, and so all tests, keep the checks.
let encoders = ["LedgerAPI", "HTTPSupport", "HTTPCommon", "NodeRoutes", "NodeHTTP"]
for target in package.targets where encoders.contains(target.name) {
    target.swiftSettings?.append(
        .unsafeFlags(["-enforce-exclusivity=unchecked"], .when(configuration: .release))
    )
}

func module(
    _ name: String,
    in folder: String,
    imports: [Target.Dependency] = [],
    exclude: [String] = []
) -> Target {
    .target(name: name, dependencies: imports, path: "\(folder)/\(name)", exclude: exclude)
}

func executable(_ name: String, in folder: String, imports: [Target.Dependency]) -> Target {
    .executableTarget(name: name, dependencies: imports, path: "\(folder)/\(name)")
}

func tests(_ name: String, imports: [Target.Dependency] = [], exclude: [String] = []) -> Target {
    .testTarget(name: name, dependencies: imports, exclude: exclude)
}

extension Target.Dependency {
    static var argumentParser: Self {
        .product(name: "ArgumentParser", package: "swift-argument-parser")
    }
    static var asn1: Self { .product(name: "SwiftASN1", package: "swift-asn1") }
    static var crypto: Self { .product(name: "Crypto", package: "swift-crypto") }
    static var deque: Self { .product(name: "DequeModule", package: "swift-collections") }
    static var heap: Self { .product(name: "HeapModule", package: "swift-collections") }
    static var histogram: Self { .product(name: "Histogram", package: "hdrhistogram-swift") }
    static var httpClient: Self { .product(name: "AsyncHTTPClient", package: "async-http-client") }
    static var logging: Self { .product(name: "Logging", package: "swift-log") }
    static var nioCore: Self { .product(name: "NIOCore", package: "swift-nio") }
    static var nioEmbedded: Self { .product(name: "NIOEmbedded", package: "swift-nio") }
    static var nioHPACK: Self { .product(name: "NIOHPACK", package: "swift-nio-http2") }
    static var nioHTTP1: Self { .product(name: "NIOHTTP1", package: "swift-nio") }
    static var nioHTTP2: Self { .product(name: "NIOHTTP2", package: "swift-nio-http2") }
    static var nioPosix: Self { .product(name: "NIOPosix", package: "swift-nio") }
    static var nioSSL: Self { .product(name: "NIOSSL", package: "swift-nio-ssl") }
    static var nioTLS: Self { .product(name: "NIOTLS", package: "swift-nio") }
    static var protobuf: Self { .product(name: "SwiftProtobuf", package: "swift-protobuf") }
    static var serviceLifecycle: Self {
        .product(name: "ServiceLifecycle", package: "swift-service-lifecycle")
    }
    static var system: Self { .product(name: "SystemPackage", package: "swift-system") }
    static var toml: Self { .product(name: "TOMLKit", package: "TOMLKit") }
    static var unixSignals: Self {
        .product(name: "UnixSignals", package: "swift-service-lifecycle")
    }
    static var x509: Self { .product(name: "X509", package: "swift-certificates") }
}
