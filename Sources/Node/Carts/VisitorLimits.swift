/// The limits on the holds of anonymous callers; nil means no limit.
package struct VisitorLimits: Equatable, Sendable {
    /// The maximum number of open holds for one client address.
    package var holdsPerClientMax: Int?
    /// The maximum percentage of an item's stock that visitors may hold together.
    package var sharePercentMax: Int?
    /// The maximum number of visitors' open holds taken through one node.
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

    /// The default limits for a node with access control.
    package static let standard = VisitorLimits(
        holdsPerClientMax: 20,
        sharePercentMax: 50,
        holdsMax: 10_000
    )

    /// The maximum number of holds that a node tracks, whatever the limits are, to bound its memory.
    package static let countedMax = 100_000
}
