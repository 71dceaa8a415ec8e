import LedgerAPI

/// Whether all nodes hold the same: their digests at one position of the log.
package struct DigestComparison: Sendable {
    package var position: UInt64
    /// By node; nil for one that didn't tell.
    package var digests: [String?]
    /// Why some are missing.
    package var complaints: [String] = []

    var areEqual: Bool {
        guard let first = digests.first, let first else { return false }
        return digests.allSatisfy { $0 == first }
    }

    /// Asks the node `first` for a digest at a new position, then the others for theirs at that one.
    ///
    /// The others are everybody, unless they are named. With a `patience`, a node that is silent for so long
    /// isn't waited for any more.
    package static func take(
        _ probe: ClusterProbe,
        startingWith first: Int,
        among others: [Int]? = nil,
        within limit: Duration,
        patience: Duration? = nil
    ) async throws -> DigestComparison {
        func digest(_ index: Int, at position: UInt64?) async throws -> ProtoGetDigestResponse {
            guard let patience else {
                return try await probe.digest(index, at: position, within: limit)
            }
            return try await probe.attend(index, patience: patience, needsLeader: true) {
                try await probe.digest(index, at: position, within: limit)
            }
        }
        let answer = try await digest(first, at: nil)
        var comparison = DigestComparison(
            position: answer.position,
            digests: Array(repeating: nil, count: probe.addresses.count)
        )
        comparison.digests[first] = answer.digest
        for index in others ?? Array(probe.addresses.indices) where index != first {
            do {
                let other = try await digest(index, at: answer.position)
                comparison.digests[index] = other.digest
                if other.digest != answer.digest {
                    comparison.complaints.append(
                        "at position \(answer.position), \(probe.addresses[first]) has digest "
                            + "\(answer.digest) and \(probe.addresses[index]) \(other.digest)"
                    )
                }
            } catch {
                comparison.complaints.append(
                    "\(probe.addresses[index]) gave no digest at \(answer.position): \(error)"
                )
            }
        }
        return comparison
    }
}
