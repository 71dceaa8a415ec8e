import ArgumentParser
import CLIArguments
import CLIOutput
import Foundation
import JSON
import LedgerClient
import ProcessSupport
import RaftTransport
import Server

/// Shows the status that an agent reports about itself, without contacting the cluster.
struct StoreStatus: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "status",
        abstract: "Show the status of a running store agent, without contacting the cluster.",
        discussion: "Example: estoque store status --http 127.0.0.1:8090"
    )

    @Option(help: ArgumentHelp("The agent's HTTP address.", valueName: "host:port"))
    var http = "127.0.0.1:8090"

    @OptionGroup var token: TokenOptions

    @Option(help: "The output format: table for people, json for programs.")
    var output: OutputFormat = .table

    func validate() throws {
        _ = try NodeConfiguration.address(http, "--http")
        _ = try token.read()
    }

    func run() async throws { try await output.reportingFailures(show) }

    private func show() async throws {
        let address = try NodeConfiguration.address(http, "--http")
        let answer: HTTPExchange.Answer
        do {
            let target = NodeAddress(host: address.host, port: address.port)
            answer = try await HTTPExchange(address: target, token: try token.read())
                .get("/v1/status")
        } catch {
            throw (error as? HTTPExchange.Failure) == .tooLong
                ? CommandFailure(
                    "failed: the reply from \(address) is too long for an agent's status; check --http"
                )
                : CommandFailure(
                    "unavailable: no agent answers at \(address)",
                    isUnavailable: true
                )
        }
        guard ![401, 403].contains(answer.status) else {
            throw CommandFailure(
                """
                refused: the agent at \(address) requires a token: pass --token-file with an operator's token, the \
                store's token, or admin.token from the agent's data directory
                """
            )
        }
        guard ![400, 404].contains(answer.status) else {
            throw CommandFailure(
                "unavailable: the server at \(address) is not a store's agent; set --http to the agent's --http-address",
                isUnavailable: true
            )
        }
        guard answer.status == 200 else {
            throw CommandFailure(
                "unavailable: the agent at \(address) answered with HTTP status \(answer.status)",
                isUnavailable: true
            )
        }
        switch output {
        case .json:
            let line = answer.body.prefix { $0 != UInt8(ascii: "\n") }
            Terminal.out(String(decoding: line, as: UTF8.self))
        case .table: try show(answer.body)
        }
    }

    private func show(_ body: [UInt8]) throws {
        let status: AgentReport
        do {
            status = try JSONDecoder().decode(AgentReport.self, from: Data(body))
        } catch {
            throw CommandFailure(
                "failed: the reply from \(http) is not an agent's status; check --http"
            )
        }
        var table = Table(("STORE", .left), (status.location, .left))
        for (name, value) in status.lines { table.add(.init(name), value) }
        Report(json: .null, tables: [table]).print(as: .table)
    }
}
