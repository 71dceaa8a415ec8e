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
        abstract: "Show how it stands with the store's agent that runs here.",
        discussion: "Example: estoque store status --http 127.0.0.1:8090"
    )

    @Option(help: ArgumentHelp("Where the agent serves HTTP.", valueName: "host:port"))
    var http = "127.0.0.1:8090"

    @OptionGroup var token: TokenOptions

    @Option(help: "table for people, json for programs.")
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
                ? CommandFailure("failed: \(address) says too much")
                : CommandFailure(
                    "unavailable: no agent answers at \(address)",
                    isUnavailable: true
                )
        }
        guard ![401, 403].contains(answer.status) else {
            throw CommandFailure(
                "refused: the agent at \(address) wants to know who asks: --token-file names an "
                    + "operator's token, the store's, or admin.token in its own directory"
            )
        }
        guard ![400, 404].contains(answer.status) else {
            throw CommandFailure(
                "unavailable: what answers at \(address) is no agent's --http-address",
                isUnavailable: true
            )
        }
        guard answer.status == 200 else {
            throw CommandFailure(
                "unavailable: the agent at \(address) answered \(answer.status)",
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
            throw CommandFailure("failed: \(http) doesn't answer as a store's agent does")
        }
        var table = Table(("STORE", .left), (status.location, .left))
        for (name, value) in status.lines { table.add(.init(name), value) }
        Report(json: .null, tables: [table]).print(as: .table)
    }
}
