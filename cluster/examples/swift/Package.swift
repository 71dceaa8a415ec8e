// swift-tools-version: 6.2
import PackageDescription

let package = Package(
    name: "stock",
    platforms: [.macOS(.v15)],
    // In your own project, use .package(url: "…", branch: "main", traits: []) with the repository's URL.
    dependencies: [.package(name: "estoque", path: "../../..", traits: [])],
    targets: [
        .executableTarget(
            name: "stock",
            dependencies: [.product(name: "LedgerClient", package: "estoque")]
        )
    ]
)
