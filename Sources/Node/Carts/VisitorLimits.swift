/// The limits on the holds and unpaid orders of anonymous callers; nil means no limit.
package struct VisitorLimits: Equatable, Sendable {
    /// The maximum number of open holds and unpaid orders for one client address.
    package var holdsPerClientMax: Int?
    /// The maximum percentage of an item's stock that visitors may hold together.
    ///
    /// No single address can keep the others from buying the item: its unpaid orders count only against itself, and so
    /// do its holds if it has the most.
    package var sharePercentMax: Int?
    /// The maximum number of visitors' open holds and unpaid orders taken through one node.
    package var holdsMax: Int?

    package init(
        holdsPerClientMax: Int? = nil,
        sharePercentMax: Int? = nil,
        holdsMax: Int? = nil
    ) {
        self.holdsPerClientMax = holdsPerClientMax
        self.sharePercentMax = sharePercentMax
        self.holdsMax = holdsMax
    }

    /// A node's default limits.
    package static let standard = VisitorLimits(
        holdsPerClientMax: 20,
        sharePercentMax: 50,
        holdsMax: 10_000
    )

    /// The maximum number of holds that a node tracks, whatever the limits are, to bound its memory.
    package static let countedMax = 100_000
}
