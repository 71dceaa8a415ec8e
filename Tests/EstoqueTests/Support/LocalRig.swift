import Foundation

@testable import Lab
@testable import ProcessSupport

/// Helpers for tests that run the built program, alone or as a local cluster.
enum LocalRig {
    /// The path of the built `estoque`, which is beside the test executable.
    static var program: String {
        URL(fileURLWithPath: "/proc/self/exe").resolvingSymlinksInPath()
            .deletingLastPathComponent().appendingPathComponent("estoque").path
    }

    /// Runs `body` with a temporary directory, and removes the directory afterwards.
    static func withDirectory<Value>(
        _ body: (WorkDirectory) async throws -> Value
    ) async throws -> Value {
        let directory = try WorkDirectory(named: nil)
        defer { directory.removeIfTemporary() }
        return try await body(directory)
    }

    /// Runs `body` with a local cluster, and stops the cluster afterwards even if `body` throws.
    static func withCluster<Value>(
        nodes: Int,
        _ body: (LocalCluster) async throws -> Value
    ) async throws -> Value {
        let cluster = try await LocalCluster.start(nodes: nodes, executable: program)
        do {
            let value = try await body(cluster)
            await cluster.stop()
            return value
        } catch {
            await cluster.stop()
            throw error
        }
    }

    /// Polls a condition, and returns whether it became true within `limit`.
    static func eventually(
        within limit: Duration = .seconds(10),
        _ isTrue: () async -> Bool
    ) async -> Bool {
        let deadline = ContinuousClock.now + limit
        while ContinuousClock.now < deadline {
            if await isTrue() { return true }
            await Uncancelled.sleep(for: .milliseconds(10))
        }
        return await isTrue()
    }
}

/// A fake random number generator that returns the given numbers, and then zeros.
struct Scripted: RandomNumberGenerator {
    var numbers: [UInt64]

    mutating func next() -> UInt64 { numbers.isEmpty ? 0 : numbers.removeFirst() }
}
