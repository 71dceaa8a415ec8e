/// How much may be in the carts of callers without a name; nil is no limit.
package struct VisitorLimits: Equatable, Sendable {
    /// Open holds of one client's address.
    package var holdsPerClientMax: Int?
    /// Percent of what there is of an item.
    package var sharePercentMax: Int?
    /// Open holds that one node takes for all of them.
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

    /// For nodes that ask who calls.
    package static let standard = VisitorLimits(
        holdsPerClientMax: 20,
        sharePercentMax: 50,
        holdsMax: 10_000
    )

    /// Holds that a node keeps account of, whatever the limits are: memory has an end.
    package static let countedMax = 100_000
}
