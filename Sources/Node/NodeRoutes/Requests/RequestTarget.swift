import WebAssets

/// A request target split into its route, path parameters and query, which are still percent-encoded.
package struct RequestTarget: Sendable {
    package let route: Route
    /// The values of the path's `{parameters}`, or the name of a page.
    package let segments: [ArraySlice<UInt8>]
    /// The text after the `?`, or empty if there is none.
    package let query: ArraySlice<UInt8>

    /// Whether the target is a page of the back office.
    package var isOffice: Bool {
        route == .page && segments.first?.elementsEqual(PageFiles.office.utf8) == true
    }

    /// Whether the target is the operations page.
    package var isOperationsPage: Bool {
        route == .page && segments.first?.elementsEqual(PageFiles.operations.utf8) == true
    }
}
