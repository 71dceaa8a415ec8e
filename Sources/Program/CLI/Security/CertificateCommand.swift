import ArgumentParser
import ProcessSupport
import SecureWire
import Server

struct CertificateCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "certificate",
        abstract: "Make certificates for a cluster that has no other authority.",
        discussion: """
            One folder for each machine, to be copied there by a way that you trust:

            estoque certificate authority ca
            estoque certificate node n1 --host 10.0.0.1 --host n1.example --authority ca --to n1-certificates
            estoque certificate client lisbon --authority ca --to lisbon-certificates

            A process takes its folder with --certificates, and new files in it within ten seconds. Certificates of \
            your company's own authority do as well: authority.pem, certificate.pem and key.pem. For a new cluster, \
            'estoque cluster init' makes all folders at once.
            """,
        subcommands: [
            CertificateForAuthority.self, CertificateForNode.self, CertificateForClient.self,
        ]
    )
}

struct CertificateForAuthority: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "authority",
        abstract: "Make an authority, whose key.pem belongs in a safe place.",
        discussion: """
            To put a new authority in an old one's place: make it in a new folder; write the authority.pem of both, \
            one after the other, into each machine's authority.pem; then make new certificates; and last take the \
            old authority out again.
            """
    )

    static let defaultName = "Estoque authority"
    static let defaultDays = 3_650

    @Argument(help: "The folder to make.")
    var folder: String

    @Option(help: "What the authority is called.")
    var name = defaultName

    @Option(help: "For how many days it is valid, 1 to 7300.")
    var days = defaultDays

    func validate() throws { try Days.check(days, max: 7_300) }

    func run() throws {
        try Days.made(folder) {
            try CertificateAuthority.make(named: name, in: folder, days: days)
        }
    }
}

struct CertificateForNode: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "node",
        abstract: "Make the folder of a node."
    )

    @Argument(help: "The node's name, such as n1.")
    var node: String

    @Option(
        parsing: .singleValue,
        help: "A host name or an address by which others reach the node; can be repeated."
    )
    var host: [String] = []

    @OptionGroup var order: CertificateOrder

    func validate() throws {
        _ = try NodeConfiguration.nodeID(node, "the node's name")
        guard !host.isEmpty else {
            throw ValidationError("--host is missing: how do others reach the node?")
        }
    }

    func run() throws { try order.issue(to: .node(node, hosts: CertificateOrder.local + host)) }
}

struct CertificateForClient: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "client",
        abstract: "Make the folder of a store's agent, of an admin, or of a program of yours."
    )

    @Argument(help: "The client's name, such as that of its store.")
    var client: String

    @Option(
        parsing: .singleValue,
        help: "A host name or an address by which tills on other machines reach an agent."
    )
    var host: [String] = []

    @OptionGroup var order: CertificateOrder

    func run() throws {
        let hosts = host.isEmpty ? [] : CertificateOrder.local + host
        try order.issue(to: .client(client, hosts: hosts))
    }
}

/// The options for issuing a certificate: the authority, the output folder and the validity period.
package struct CertificateOrder: ParsableArguments {
    /// The loopback names that every server certificate includes, for clients on the same machine.
    package static let local = ["localhost", "127.0.0.1", "::1"]
    static let defaultDays = 730

    @Option(help: "The authority's folder.")
    var authority: String

    @Option(name: .customLong("to"), help: "The folder to make.")
    var folder: String

    @Option(help: "For how many days it is valid, 1 to 3650.")
    var days = defaultDays

    package func validate() throws { try Days.check(days, max: 3_650) }

    func issue(to holder: CertificateAuthority.Holder) throws {
        try Days.made(folder) {
            try CertificateAuthority(in: authority).issue(to: holder, in: folder, days: days)
        }
    }

    package init() {}
}

/// Helpers for the certificate commands: checking `--days`, and reporting the folder that was created.
private enum Days {
    static func check(_ days: Int, max: Int) throws {
        guard 1...max ~= days else { throw ValidationError("--days must be 1 to \(max)") }
    }

    static func made(_ folder: String, _ make: () throws -> Void) throws {
        do {
            try make()
        } catch {
            throw CommandFailure("failed: \(error)")
        }
        Terminal.out(
            "\(folder) has \(CertificateFolder.authority), \(CertificateFolder.certificate) and "
                + "\(CertificateFolder.key), which is secret."
        )
    }
}
