/// The error for a condition that a test waited for in vain.
package struct TimedOut: Error, CustomStringConvertible {
    package let description: String

    package init(_ what: String, after limit: Duration) {
        description = "not within \(limit): \(what)"
    }
}

/// Polls `value` until it returns something other than nil, and throws `TimedOut` after `limit`.
///
/// An error from `value` ends the wait at once. The default limit is long to allow for slow machines, since only a
/// failing test reaches it.
package func eventually<Value>(
    _ what: String = "the awaited condition",
    within limit: Duration = .seconds(120),
    fileID: String = #fileID,
    line: Int = #line,
    _ value: () async throws -> Value?
) async throws -> Value {
    let deadline = ContinuousClock.now + limit
    while true {
        if let value = try await value() { return value }
        guard ContinuousClock.now < deadline else {
            throw TimedOut("\(what), at \(fileID):\(line)", after: limit)
        }
        try await Task.sleep(for: .milliseconds(3))
    }
}

/// Polls until the condition is true, and throws `TimedOut` after `limit`.
package func eventually(
    _ what: String = "the awaited condition",
    within limit: Duration = .seconds(120),
    fileID: String = #fileID,
    line: Int = #line,
    _ isSo: () async throws -> Bool
) async throws {
    let _: Bool = try await eventually(what, within: limit, fileID: fileID, line: line) {
        try await isSo() ? true : nil
    }
}
