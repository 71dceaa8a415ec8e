import Foundation
import Glibc
import Ledger
import LedgerClient
import ProcessSupport
import SystemPackage

/// The agent's on-disk cache of the store's access grants, which it uses while it can't reach the cluster.
struct AccessFile {
    /// The reason why the file can't be used.
    ///
    /// The agent then waits for the cluster to send the grants.
    struct Unusable: Error, CustomStringConvertible {
        let description: String
    }

    private struct Contents: Codable {
        struct Grant: Codable {
            var name: String
            var role: String
            /// The SHA-256 digest of each token.
            var tokens: [Data]
        }

        var version: Int
        var location: String
        var grants: [Grant]
        /// True if the cluster doesn't enforce the grants; absent otherwise.
        var isOpen: Bool?
    }

    private struct Form: Decodable {
        var version: Int
    }

    private static let version = 1

    let path: String
    let location: LocationID

    init(in directory: String, of location: LocationID) {
        path = "\(directory)/access.json"
        self.location = location
    }

    /// Reads the cached grants.
    ///
    /// Returns nil if the file doesn't exist.
    func read() throws(Unusable) -> StoreGrants? {
        guard FileManager.default.fileExists(atPath: path) else { return nil }
        do {
            let data = try Data(contentsOf: URL(filePath: path))
            let version = try JSONDecoder().decode(Form.self, from: data).version
            guard version == Self.version else {
                throw Unusable(
                    description:
                        "\(path) has version \(version), but this program reads only version \(Self.version)"
                )
            }
            let contents = try JSONDecoder().decode(Contents.self, from: data)
            guard contents.location == location.text else {
                throw Unusable(
                    description: "\(path) belongs to another store, \(contents.location)"
                )
            }
            return StoreGrants(
                grants: try contents.grants.map(grant),
                areEnforced: contents.isOpen != true
            )
        } catch let problem as Unusable {
            throw problem
        } catch is DecodingError {
            throw Unusable(description: "\(path) is damaged")
        } catch {
            throw Unusable(description: "\(path) can't be read: \(error.localizedDescription)")
        }
    }

    private func grant(_ saved: Contents.Grant) throws(Unusable) -> AccessGrant {
        let tokens = saved.tokens.compactMap { TokenDigest(bytes: $0) }
        guard let name = Ledger.Actor(saved.name), tokens.count == saved.tokens.count,
            let role = NamedRole(name: saved.role)
        else { throw Unusable(description: "\(path) is damaged") }
        return AccessGrant(
            name: name,
            as: role,
            atTillOf: location,
            tokens: tokens
        )
    }

    /// Replaces the file atomically, so that it has either all of the new grants or all of the old ones.
    func write(_ answer: StoreGrants) throws {
        let contents = Contents(
            version: Self.version,
            location: location.text,
            grants: answer.grants.map { grant in
                Contents.Grant(
                    name: grant.name.text,
                    role: "\(grant.namedRole)",
                    tokens: grant.tokens.map { Data($0.bytes) }
                )
            },
            isOpen: answer.areEnforced ? nil : true
        )
        let file = try AtomicFile(path)
        guard fchmod(file.descriptor.rawValue, 0o600) == 0 else { throw Errno(rawValue: errno) }
        try file.descriptor.writeAll(JSONEncoder().encode(contents))
        try file.finish()
    }
}
