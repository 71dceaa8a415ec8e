import CLIArguments
import Foundation
package import LedgerAPI
import ProcessSupport

/// The token of a node's or an agent's own machine: whoever can read its file is an admin there.
///
/// So the first admin comes in, and one who has lost every other way.
package enum AdminToken {
    package static func path(in directory: String) -> String { "\(directory)/admin.token" }

    /// The one in a data directory, which is made where there is none.
    package static func prepare(in directory: String) throws -> BearerToken {
        let path = path(in: directory)
        if !FileManager.default.fileExists(atPath: path) {
            try save(BearerToken(), in: directory)
        }
        do {
            return try TokenOptions.token(try String(contentsOfFile: path, encoding: .utf8), path)
        } catch {
            throw CommandFailure("failed: \(path): \(error); remove it, and a new one is made")
        }
    }

    /// Puts one into a node's data directory, where it is found at the start.
    package static func save(_ token: BearerToken, in directory: String) throws {
        let path = path(in: directory)
        let made = FileManager.default.createFile(
            atPath: path,
            contents: Data((token.text + "\n").utf8),
            attributes: [.posixPermissions: 0o600]
        )
        guard made else { throw CommandFailure("failed: \(path) can't be written") }
    }
}
