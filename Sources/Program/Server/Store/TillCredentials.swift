import CLIArguments
import Foundation
import Glibc
import Ledger
import LedgerAPI
import LedgerClient
import ProcessSupport
import SecureWire
import StoreAgent
import SystemPackage

/// The credentials that an agent has got for a one-time code, and keeps in its data directory.
struct TillCredentials {
    let directory: String

    private var tokenPath: String { "\(directory)/till.token" }
    /// The file with the digest of the code that was accepted last.
    ///
    /// It is written last, and so marks the rest as valid.
    private var codePath: String { "\(directory)/till.code" }

    /// The file with the agent's token, once a code has been accepted.
    var tokenFile: String? { FileManager.default.fileExists(atPath: codePath) ? tokenPath : nil }

    /// The folder with the authorities that came with the code, if it had any.
    var certificates: String? {
        let exists = FileManager.default.fileExists(
            atPath: "\(directory)/\(CertificateFolder.authority)"
        )
        return exists && tokenFile != nil ? directory : nil
    }

    /// Exchanges the code for the role `store`, unless this directory has done so before.
    ///
    /// So the same command starts the agent again, also while the store is offline.
    func redeem(_ code: TillCode, for configuration: StoreConfiguration) async throws {
        let digest = code.secret.digest.bytes.hexadecimal
        guard (try? String(contentsOfFile: codePath, encoding: .utf8)) != digest else { return }
        let locked = try AgentDirectory(directory).take()
        defer { locked.release() }
        // This fails for another store's directory, whose token must not get a second role.
        _ = try locked.open(configuration.location)

        // The token is saved first, so that a retry after a crash presents the same one.
        if !FileManager.default.fileExists(atPath: tokenPath) {
            try write(BearerToken().text, to: tokenPath)
        }
        let token = try TokenOptions.token(
            try String(contentsOfFile: tokenPath, encoding: .utf8),
            tokenPath
        )
        var options = ClientOptions()
        options.token = token
        options.certificates = try trusting(code)
        let grants = try await exchange(code, for: token, configuration, options)

        if !code.authorities.isEmpty {
            try CertificateFolder(path: directory).trust(code.authorities)
        }
        // Without these, the agent would refuse its tills until its first poll.
        try AccessFile(in: directory, of: configuration.location).write(grants)
        try write(digest, to: codePath)
    }

    /// Loads the code's authorities, without replacing those of an earlier code before this one is accepted.
    private func trusting(_ code: TillCode) throws -> ClientCertificates? {
        guard !code.authorities.isEmpty else { return nil }
        let folder = CertificateFolder(path: "\(directory)/code-authority")
        defer { try? FileManager.default.removeItem(atPath: folder.path) }
        try folder.trust(code.authorities)
        guard let certificates = try? ClientCertificates(folder: folder.path) else {
            throw CommandFailure("--code is incomplete; copy the whole command again")
        }
        return certificates
    }

    /// Tries each node in turn, because only one of them knows the code.
    private func exchange(
        _ code: TillCode,
        for token: BearerToken,
        _ configuration: StoreConfiguration,
        _ options: ClientOptions
    ) async throws -> StoreGrants {
        let location = configuration.location
        var problems: [String] = []
        for node in configuration.nodes {
            let client = EstoqueClient(
                nodes: [node],
                actor: Ledger.Actor(unchecked: location.text),
                options: options
            )
            do throws(EstoqueError) {
                try await client.connectTill(at: location, code: code.secret, token: token.digest)
                let grants = try await client.storeAccess(at: location)
                await client.close()
                return grants
            } catch {
                await client.close()
                if error.code != .unauthenticated { problems.append("\(node): \(error)") }
            }
        }
        guard problems.isEmpty else {
            throw CommandFailure(
                "the till can't connect; check the network and --node, and run this command again\n  "
                    + problems.joined(separator: "\n  ")
            )
        }
        throw CommandFailure(
            """
            the till can't connect: this code is used, has expired, or is not for \(location). Get a new one in the \
            back office, under Stores
            """
        )
    }

    private func write(_ text: String, to path: String) throws {
        let file = try AtomicFile(path)
        guard fchmod(file.descriptor.rawValue, 0o600) == 0 else { throw Errno(rawValue: errno) }
        try file.descriptor.writeAll(text.utf8)
        try file.finish()
    }
}
