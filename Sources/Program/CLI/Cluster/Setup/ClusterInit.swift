import ArgumentParser
import CLIOutput
import ProcessSupport

struct ClusterInit: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "init",
        abstract: "Write the certificates and settings for all servers of a new cluster.",
        discussion: """
            Each server gets a folder to copy to /etc/estoque, which turns on TLS, roles, the archive and nightly \
            backups. Further folders are for the admin, for Prometheus and for the certificate authority. No server \
            is contacted, and nothing is overwritten.

            The nodes use the ports 7001 (between nodes), 7011 (gRPC) and 7021 (HTTP). A node with an IP address \
            listens on that address only; a node with a host name listens on all IPv4 addresses.

            Example: estoque cluster init n1=10.0.0.1 n2=10.0.0.2 n3=10.0.0.3 --admin ana --directory shops
            """
    )

    @Argument(
        help: ArgumentHelp(
            "Each node's name, and the host name or IP address of its server.",
            valueName: "id=host"
        )
    )
    var nodes: [String]

    @Option(
        help: ArgumentHelp(
            "The name of the first admin, who gets a client certificate.",
            valueName: "name"
        )
    )
    var admin: String

    @Option(help: "The directory to create.", completion: .directory)
    var directory: String

    func run() throws {
        let plan = try ClusterPlan(nodes: nodes, admin: admin)
        try plan.write(to: directory)
        var table = Table(("FOLDER", .left), ("WHAT TO DO WITH IT", .left))
        let folders =
            plan.servers.map { ($0.name, "Copy its contents to /etc/estoque on \($0.host).") } + [
                ("admin", "Source the file env in it to run commands as \(admin)."),
                (
                    "prometheus",
                    "Add a token and alerts.yml, and copy its contents to /etc/prometheus."
                ),
                ("authority", "Keep it safe and off the servers: its key issues certificates."),
            ]
        for (name, advice) in folders {
            table.add(Table.Cell("\(directory)/\(name)"), Table.Cell(advice))
        }
        Terminal.out(table.rendered(colour: Terminal.outHasColour))
        Terminal.out("\nThe next steps are in docs/production.md, \"Going to production\".")
    }
}
