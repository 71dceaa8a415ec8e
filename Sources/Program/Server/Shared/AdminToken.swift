import CLIArguments
import Foundation
package import LedgerAPI
import Logging
import ProcessSupport

/// The token in the data directory of a node or agent.
///
/// Anyone who can read its file is an admin of that process.
/// This is how the first admin gets access, and how an admin who has lost all other credentials gets it back.
package enum AdminToken {
    package static func path(in directory: String) -> String { "\(directory)/admin.token" }

    /// Reads the admin token from a data directory, and creates it first if it is missing.
    package static func prepare(in directory: String) throws -> BearerToken {
        let path = path(in: directory)
        if !FileManager.default.fileExists(atPath: path) {
            try save(BearerToken(), in: directory)
        }
        do {
            return try TokenOptions.token(try String(contentsOfFile: path, encoding: .utf8), path)
        } catch {
            throw CommandFailure(
                "failed: \(path): \(error); delete the file, and the next start creates a new one"
            )
        }
    }

    /// Prepares the token at the start of a node or agent, which only `--access roles` can't do without.
    ///
    /// A full disk must not keep any other process from starting.
    static func prepare(
        in directory: String,
        for access: AccessMode?,
        _ logger: Logger
    ) throws -> BearerToken? {
        do {
            return try prepare(in: directory)
        } catch  where access != .roles {
            logger.warning("starting without an admin token", metadata: ["reason": "\(error)"])
            return nil
        }
    }

    /// Writes a token to `admin.token` in a data directory, readable only by its owner.
    package static func save(_ token: BearerToken, in directory: String) throws {
        let path = path(in: directory)
        let made = FileManager.default.createFile(
            atPath: path,
            contents: Data((token.text + "\n").utf8),
            attributes: [.posixPermissions: 0o600]
        )
        guard made else { throw CommandFailure("failed: could not write \(path)") }
    }
}
