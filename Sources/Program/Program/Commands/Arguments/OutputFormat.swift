import ArgumentParser

/// For people, or for programs.
package enum OutputFormat: String, CaseIterable, ExpressibleByArgument, Sendable {
    case table
    case json
}
