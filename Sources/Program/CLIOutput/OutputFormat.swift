import ArgumentParser
import ProcessSupport

/// For people, or for programs.
package enum OutputFormat: String, CaseIterable, ExpressibleByArgument, Sendable {
    case table
    case json
}

extension OutputFormat {
    /// Does what ends with one report; for programs, a failure is one too.
    package func reportingFailures<Value>(_ body: () async throws -> Value) async throws -> Value {
        do {
            return try await body()
        } catch var failure as CommandFailure {
            failure.printsJSON = self == .json
            throw failure
        }
    }
}
