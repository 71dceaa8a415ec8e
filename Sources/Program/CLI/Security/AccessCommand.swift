import ArgumentParser
import CLIArguments
import CLIOutput
import JSON
import Ledger
import LedgerAPI
import LedgerClient
import ProcessSupport

struct AccessCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "access",
        abstract: "Manage roles and tokens, for nodes and agents that run with --access roles.",
        discussion: """
            A caller is identified by the common name of its certificate, or by a token. Each node that runs with \
            --access roles keeps an admin token in its data directory. Use it to grant the first admin, or if you \
            have lost all other access:

            estoque access list --token-file /var/lib/estoque/admin.token
            """,
        subcommands: [AccessGrantCommand.self, AccessRevoke.self, AccessList.self]
    )
}

struct AccessGrantCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "grant",
        abstract: "Grant a role to a name, replacing any role that it had.",
        discussion: """
            admin     can do everything
            manager   can run the catalogue, stock and orders at all locations, but not the cluster or access
            operator  can read everything, and change nothing
            store     can sell, count, receive and ship at its own locations (--location)
            channel   can read what customers may see, and create holds for carts
            reader    can read what customers may see

            The name 'anonymous' stands for all callers without a certificate or token. It can be a channel or a \
            reader. With --token, a new token is created and printed only once. The previous token stays valid until \
            you create yet another one.

            Example: estoque access grant lisbon-till --role store --location lisbon --token
            """
    )

    @Argument(help: "The common name of a certificate, or any name for a token.")
    var name: Ledger.Actor

    @Option(
        help: ArgumentHelp("The role to grant.", valueName: "role"),
        transform: { text in
            guard let role = NamedRole(name: text) else {
                let known = NamedRole.allCases.map { "\($0)" }.joined(separator: ", ")
                throw ValidationError("'\(Printable.text(text))' must be one of \(known)")
            }
            return role
        }
    )
    var role: NamedRole

    @Option(
        name: .customLong("location"),
        help: ArgumentHelp(
            "A location at which the role store may act; repeat the option for several.",
            valueName: "id"
        )
    )
    var locations: [LocationID] = []

    @Flag(name: .customLong("token"), help: "Create a token for this name, and print it.")
    var makesToken = false

    @OptionGroup var write: WriteOptions

    func run() async throws {
        let token = makesToken && !write.validateOnly ? BearerToken() : nil
        try await write.run(
            .setAccess(
                SetAccess(name: name, as: role, locations: locations, token: token?.digest)
            ),
            alsoPrinting: token.map { ("token", $0.text) }
        )
    }
}

struct AccessRevoke: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "revoke",
        abstract: "Revoke a name's role and tokens, on all nodes.",
        discussion: """
            If the name has no access, the command prints a warning and still exits with 0, so it is safe to repeat.

            Example: estoque access revoke lisbon-till
            """
    )

    @Argument(help: "The name whose access to revoke.")
    var name: Ledger.Actor

    @OptionGroup var write: WriteOptions

    func run() async throws {
        let request = try write.request { _ in .setAccess(SetAccess(name: name, role: nil)) }
        let (hadAccess, answer) = try await write.connection.withClient(actor: request.actor) {
            client in
            // Send the revocation whatever the lookup returns, so that a failed lookup can't leave access in place.
            let hadAccess = try? await hasAccess(before: request, client)
            return (hadAccess, try await write.send(request, to: client))
        }
        var report = Report(answer, to: request)
        if let hadAccess, !answer.replayed {
            report.json = report.json + ["hadAccess": .bool(hadAccess)]
            if !hadAccess {
                report.notes = ["Nothing was revoked."]
                Terminal.err(
                    "estoque: warning: '\(name)' has no access. It is misspelt, or was revoked before; "
                        + "'estoque access list' shows the names."
                )
            }
        }
        report.print(as: write.connection.output)
    }

    private func hasAccess(before request: Request, _ client: EstoqueClient) async throws -> Bool {
        // A dry run is linearizable, so the node has applied every earlier grant when it lists them.
        _ = try await client.validate(request)
        return try await client.accessGrants().contains { $0.name == name.text }
    }
}

struct AccessList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List all names that have access, with their roles.",
        discussion: "Example: estoque access list"
    )

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let grants = try await connection.withClient { try await $0.accessGrants() }
        let table = Table(
            of: grants,
            .left("NAME") { Table.Cell($0.name) },
            .left("ROLE") { Table.Cell($0.roleName ?? "unknown here") },
            .right("TOKENS") { "\($0.tokens)" },
            .left("LOCATIONS") { Table.Cell($0.locations.joined(separator: " ")) }
        )
        Report(json: ["grants": .array(grants.map(\.json))], tables: [table])
            .print(as: connection.output)
    }
}

extension AccessEntry {
    fileprivate var roleName: String? { role.map { "\(NamedRole($0, isManager: isManager))" } }

    fileprivate var json: JSONValue {
        [
            "name": .string(name),
            "role": .text(roleName),
            "locations": .array(locations.map { .string($0) }),
            "tokens": .number(UInt64(tokens)),
        ]
    }
}
