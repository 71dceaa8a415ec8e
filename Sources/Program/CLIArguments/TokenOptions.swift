import ArgumentParser
import Foundation
package import LedgerAPI

/// The `--token-file` option, which supplies the bearer token that identifies the caller.
///
/// The token itself is never an argument, because every user of the machine can read a process's arguments.
package struct TokenOptions: ParsableArguments {
    /// The environment variable that holds the token if `--token-file` is not given.
    package static let variable = "ESTOQUE_TOKEN"

    static var help: ArgumentHelp {
        ArgumentHelp(
            "A file with your access token.",
            discussion: "Default: the token in $ESTOQUE_TOKEN, or none.",
            valueName: "file"
        )
    }

    @Option(help: Self.help) var tokenFile: String?

    /// Reads the token; the file `saved` comes before the environment, but after the option.
    package func read(saved: String? = nil) throws -> BearerToken? {
        try Self.read(tokenFile ?? saved)
    }

    /// Reads the token from the file or the environment.
    ///
    /// Returns nil if neither is set.
    static func read(_ file: String?) throws -> BearerToken? {
        guard let file else {
            let text = ProcessInfo.processInfo.environment[Self.variable] ?? ""
            guard !text.isEmpty else { return nil }
            return try Self.token(text, "$\(Self.variable)")
        }
        do {
            let text = try String(contentsOfFile: file, encoding: .utf8)
            return try Self.token(text, "--token-file \(file)")
        } catch let error as ValidationError {
            throw error
        } catch {
            throw ValidationError("--token-file \(file): \(error.localizedDescription)")
        }
    }

    package static func token(_ text: String, _ source: String) throws -> BearerToken {
        guard let token = BearerToken(text.trimmingCharacters(in: .whitespacesAndNewlines)) else {
            throw ValidationError("\(source) must contain one token of 16 to 256 characters")
        }
        return token
    }

    package init() {}
}
