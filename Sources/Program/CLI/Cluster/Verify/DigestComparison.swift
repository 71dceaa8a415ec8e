import CLIOutput
import LedgerAPI
import LedgerClient
import ProcessSupport

/// The digests of all nodes at one log position, which show whether the nodes have the same state.
package struct DigestComparison: Sendable {
    package var position: UInt64
    /// Each node's digest, or nil for a node that did not return one.
    package var digests: [String?]
    /// Messages about digests that are missing or differ.
    package var problems: [String] = []
    /// Whether a digest is missing for a reason other than its node being unavailable.
    var hasLastingFailure = false
    /// The index of a node that has no digest for this position, but may have one for a later position.
    private var lacking: Int?

    private static let positionsMax = 3

    private var differ: Bool { Set(digests.compactMap { $0 }).count > 1 }

    /// Requests a digest at a new position from the node `first`, then from the other nodes at that same position.
    ///
    /// `others` defaults to all nodes. A node that does not respond for `timeout` is skipped. If a node has no digest
    /// for the position, the comparison is repeated with that node first, because a node picks a position only when it
    /// is free to compute the digest.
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

    /// Compares the nodes' digests once, at a new position that the node `first` picks.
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
                        """
                        at position \(position), \(addresses[first]) has digest \(answer.digest) but \
                        \(addresses[index]) has \(other.digest)
                        """
                    )
                }
            } catch {
                problems.append(
                    "\(addresses[index]) returned no digest at position \(position): \(error)"
                )
                if !CommandFailure.isUnavailability(error) { hasLastingFailure = true }
                if Self.isLack(error) { lacking = index }
            }
        }
    }

    private static func isLack(_ error: any Error) -> Bool {
        (error as? EstoqueError)?.reason == .notKept
    }
}
