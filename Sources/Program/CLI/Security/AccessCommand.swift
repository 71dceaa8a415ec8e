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
        abstract: "Manage roles and tokens. The first grant turns roles on.",
        discussion: """
            A caller is identified by the common name of its certificate, or by a token. Each node also keeps an admin \
            token in its data directory. Use it for the first grant at a node that runs with --access roles, or if \
            you have lost all other access:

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
            cashier   can use the tills of its own locations (--location), but sees no costs and sets no prices
            channel   can read what customers may see, and create holds for carts
            reader    can read what customers may see

            The name 'anonymous' stands for all callers without a certificate or token. It can be a channel or a \
            reader. With --token, a new token is created and printed only once. It ends the name's other \
            tokens, unless you add --rotate.

            The ledger's first grant turns roles on, so it must be your own: --role admin --token.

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
                throw ValidationError(text, mustBe: "one of \(known)")
            }
            return role
        }
    )
    var role: NamedRole

    @Option(
        name: .customLong("location"),
        help: ArgumentHelp(
            "A location at which a store or a cashier may act; repeat the option for several.",
            valueName: "id"
        )
    )
    var locations: [LocationID] = []

    @Flag(name: .customLong("token"), help: "Create a token for this name, and print it.")
    var makesToken = false

    @Flag(help: "With --token: keep the previous token valid too, until you create the next one.")
    var rotate = false

    func validate() throws {
        if rotate, !makesToken { throw ValidationError("--rotate works only with --token") }
    }

    @OptionGroup var write: WriteOptions

    func run() async throws {
        let made = makesToken ? BearerToken() : nil
        let token = write.validateOnly ? nil : made
        let change = SetAccess(
            name: name,
            as: role,
            locations: locations,
            token: made?.digest,
            rotates: rotate
        )
        let request = try write.request { _ in .setAccess(change) }
        let (isFirst, answer) = try await write.connection.withClient(actor: request.actor) {
            client in
            let grants = role == .admin ? try? await client.accessGrants() : nil
            // Tills may have grants in an open ledger.
            let isFirst = grants?.allSatisfy { $0.name.hasPrefix(Ledger.Actor.tillPrefix) } == true
            do {
                return (isFirst, try await write.send(request, to: client))
            } catch let error as EstoqueError where isFirst && error.mayHideAGrant {
                if let token {
                    Terminal.err("estoque: if the grant was applied, its token is \(token.text)")
                }
                throw error
            }
        }
        var report = Report(answer, to: request)
        if let token {
            report.json += ["token": .string(token.text)]
            report.notes.append("token: \(token.text)")
        }
        report.print(as: write.connection.output)
        if isFirst, !write.validateOnly { Terminal.err(Self.firstGrantAdvice) }
    }

    private static let firstGrantAdvice = """
        Roles are now enforced, except by nodes and agents that run with --access open.
          You:       put your token into $ESTOQUE_TOKEN or --token-file, or use your certificate
          Shoppers:  estoque access grant anonymous --role channel
          Cashiers:  estoque access grant NAME --role cashier --location ID --token
          Agents:    one that was started without --code refuses its tills until you run:
                     estoque access grant NAME --role store --location ID --token
                     and restart it with --token-file
        """
}

extension EstoqueError {
    /// Whether a first grant may have been applied: if its answer is lost, that grant makes the node refuse the retry.
    fileprivate var mayHideAGrant: Bool { isOutcomeUnknown || code == .unauthenticated }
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
            report.json += ["hadAccess": .bool(hadAccess)]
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
    fileprivate var roleName: String? {
        role.map { "\(NamedRole($0, isManager: isManager, isCashier: isCashier))" }
    }

    fileprivate var json: JSONValue {
        [
            "name": .string(name),
            "role": .text(roleName),
            "locations": .array(locations.map { .string($0) }),
            "tokens": .number(UInt64(tokens)),
        ]
    }
}
