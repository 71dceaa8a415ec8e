import ArgumentParser
import ProcessSupport
import SecureWire
import Server

struct CertificateCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "certificate",
        abstract: "Create TLS certificates, if you have no certificate authority of your own.",
        discussion: """
            Create one folder for each machine, and copy it there over a channel that you trust:

            estoque certificate authority ca
            estoque certificate node n1 --host 10.0.0.1 --host n1.example --authority ca --to n1-certificates
            estoque certificate client lisbon --authority ca --to lisbon-certificates

            Pass the folder to a process with --certificates. The process picks up new files in it within ten \
            seconds. Certificates from your company's own authority work too, if you name them authority.pem, \
            certificate.pem and key.pem. For a new cluster, 'estoque cluster init' creates all folders at once.
            """,
        subcommands: [
            CertificateForAuthority.self, CertificateForNode.self, CertificateForClient.self,
        ]
    )
}

struct CertificateForAuthority: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "authority",
        abstract: "Create a certificate authority. Keep its key.pem in a safe place.",
        discussion: """
            To replace an authority, create the new one in a new folder. Put both authorities' certificates, one \
            after the other, into each machine's authority.pem. Then issue new certificates, and finally remove the \
            old authority from each authority.pem.
            """
    )

    static let defaultName = "Estoque authority"
    static let defaultDays = 3_650

    @Argument(help: "The folder to create.")
    var folder: String

    @Option(help: "The authority's name.")
    var name = defaultName

    @Option(help: "The number of days for which the authority is valid, 1 to 7300.")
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
        abstract: "Create the certificate folder for a node."
    )

    @Argument(help: "The node's name, such as n1.")
    var node: String

    @Option(
        parsing: .singleValue,
        help:
            "A host name or IP address at which others reach the node; repeat the option for several."
    )
    var host: [String] = []

    @OptionGroup var order: CertificateOrder

    func validate() throws {
        _ = try NodeConfiguration.nodeID(node, "the node's name")
        guard !host.isEmpty else {
            throw ValidationError(
                "--host is missing: give a host name or IP address at which others reach the node"
            )
        }
    }

    func run() throws { try order.issue(to: .node(node, hosts: CertificateOrder.local + host)) }
}

struct CertificateForClient: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "client",
        abstract:
            "Create the certificate folder for a store's agent, an admin, or one of your programs."
    )

    @Argument(help: "The client's name, such as that of its store.")
    var client: String

    @Option(
        parsing: .singleValue,
        help:
            "A host name or IP address at which tills on other machines reach the agent; repeat the option for several."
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

    @Option(name: .customLong("to"), help: "The folder to create.")
    var folder: String

    @Option(help: "The number of days for which the certificate is valid, 1 to 3650.")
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
            """
            Created \(folder) with \(CertificateFolder.authority), \(CertificateFolder.certificate) and \
            \(CertificateFolder.key). Keep the key secret.
            """
        )
    }
}
