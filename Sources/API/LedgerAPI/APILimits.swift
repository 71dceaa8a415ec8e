/// Size limits on clients' messages.
///
/// `LedgerLimits` limits the contents of each command.
package enum APILimits {
    /// The maximum number of commands in one Session or Batch message.
    package static let commandsPerMessageMax = 16_384
    /// The maximum number of SKUs in one availability or item query.
    package static let skusPerReadMax = 100
    /// The maximum total size of the payloads in one submission of facts.
    package static let factBytesPerSubmissionMax = 1 << 20
    /// The gRPC metadata key that exempts a Batch from being slowed down in favour of other writers.
    package static let hurryMetadataName = "estoque-hurry"
    /// The gRPC metadata key with which a store's agent asks for each item's first SKU in place of its present one.
    package static let firstSKUsMetadataName = "estoque-first-skus"
    /// The gRPC metadata key that every client since release 0.3.0 sends, with the value `true`.
    ///
    /// A node refuses an agent that lacks it, because that agent would take grams for pieces. And during an upgrade,
    /// a node that still runs 0.3.0 would leave measured items out of its answers without it.
    package static let measuredMetadataName = "estoque-measured"
    /// The maximum number of SKUs in one query for measures.
    package static let skusPerMeasuresQueryMax = 10_000
}
