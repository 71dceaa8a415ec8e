import ArgumentParser
import ProcessSupport

/// The value of `--output`: tables for people, or JSON for programs.
package enum OutputFormat: String, CaseIterable, ExpressibleByArgument, Sendable {
    case table
    case json
}

extension OutputFormat {
    /// Runs `body`, and marks any `CommandFailure` from it to be printed as JSON if this format is JSON.
    package func reportingFailures<Value>(_ body: () async throws -> Value) async throws -> Value {
        do {
            return try await body()
        } catch var failure as CommandFailure {
            failure.printsJSON = self == .json
            throw failure
        }
    }
}
