import CLIOutput
import LedgerAPI
import LedgerClient
import ProcessSupport

/// Whether all nodes hold the same: their digests at one position of the log.
package struct DigestComparison: Sendable {
    package var position: UInt64
    /// By node; nil for one that didn't tell.
    package var digests: [String?]
    /// Why some are missing.
    package var problems: [String] = []
    /// Whether a digest is missing for another reason than that its node was unavailable.
    var hasLastingFailure = false
    /// A node that has no digest of this position, and may well have one of a later.
    private var lacking: Int?

    private static let positionsMax = 3

    var areEqual: Bool {
        guard let first = digests.first, let first else { return false }
        return digests.allSatisfy { $0 == first }
    }

    private var differ: Bool { Set(digests.compactMap { $0 }).count > 1 }

    /// Asks the node `first` for a digest at a new position, then the others for theirs at that one.
    ///
    /// The others are everybody, unless they are named. A node that is silent for `timeout` isn't waited for
    /// any more. One that has no digest of the position names the next, since it does so only when it is free.
    package static func take(
        _ probe: ClusterProbe,
        startingWith first: Int,
        among others: [Int]? = nil,
        within limit: Duration,
        timeout: Duration = .seconds(10)
    ) async throws -> DigestComparison {
        func compare(startingWith first: Int) async throws -> DigestComparison {
            try await DigestComparison(
                of: probe.addresses,
                first: first,
                others: others ?? Array(probe.addresses.indices)
            ) { index, position in
                try await probe.attend(index, timeout: timeout, needsLeader: true) {
                    try await probe.digest(index, at: position, within: limit)
                }
            }
        }
        var earlier: DigestComparison?
        var positions = 0
        while true {
            positions += 1
            let isLast = positions == positionsMax
            do {
                let comparison = try await compare(startingWith: earlier?.lacking ?? first)
                if comparison.lacking == nil || comparison.differ || isLast { return comparison }
                earlier = comparison
            } catch {
                if isLack(error), !isLast { continue }
                guard let earlier else { throw error }
                return earlier
            }
        }
    }

    /// At one new position.
    private init(
        of addresses: [NodeAddress],
        first: Int,
        others: [Int],
        digest: (_ node: Int, _ position: UInt64?) async throws -> ProtoGetDigestResponse
    ) async throws {
        let answer = try await digest(first, nil)
        position = answer.position
        digests = Array(repeating: nil, count: addresses.count)
        digests[first] = answer.digest
        for index in others where index != first {
            do {
                let other = try await digest(index, position)
                digests[index] = other.digest
                if other.digest != answer.digest {
                    problems.append(
                        "at position \(position), \(addresses[first]) has digest "
                            + "\(answer.digest) and \(addresses[index]) \(other.digest)"
                    )
                }
            } catch {
                problems.append("\(addresses[index]) gave no digest at \(position): \(error)")
                if !CommandFailure.isUnavailability(error) { hasLastingFailure = true }
                if Self.isLack(error) { lacking = index }
            }
        }
    }

    private static func isLack(_ error: any Error) -> Bool {
        (error as? EstoqueError)?.reason == .notKept
    }
}
