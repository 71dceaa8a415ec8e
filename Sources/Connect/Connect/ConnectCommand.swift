package import ArgumentParser
import CLIOutput
import Foundation
import LedgerClient
import ODBC
import ProcessSupport

/// The root of the `estoque-connect` command line.
package struct ConnectCommand: AsyncParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "estoque-connect",
        abstract: "Connects stores' existing databases, web shops and other systems to Estoque.",
        discussion:
            "Exit codes: 0 done, 1 failed, 2 invalid usage or settings, 69 the cluster is unavailable.",
        version: "estoque-connect \(ProgramVersion.text)",
        subcommands: [
            RunCommand.self,
            ShopCommand.self,
            WebhookCommand.self,
            FeedCommand.self,
            CheckCommand.self,
            InitCommand.self,
            DryRunCommand.self,
            RecountCommand.self,
            QuarantineCommand.self,
        ]
    )

    package init() {}

    /// Parses the arguments, runs the command, and maps each failure to its exit code.
    package static func start() async {
        if CommandLine.arguments.dropFirst().first == "run" { EarlyStop.allow() }
        signal(SIGPIPE, SIG_IGN)
        do {
            defer { ODBCDatabase.disconnectAll() }
            var command = try parseAsRoot()
            if var command = command as? any AsyncParsableCommand {
                try await command.run()
            } else {
                try command.run()
            }
        } catch let error as InvalidSettings {
            fail(error.description, code: 2)
        } catch let failure as CommandFailure {
            fail(failure.description, code: failure.status.rawValue)
        } catch let error as EstoqueError {
            let failure = CommandFailure(error)
            fail(failure.description, code: failure.status.rawValue)
        } catch {
            guard exitCode(for: error) == .validationFailure else { exit(withError: error) }
            Terminal.err(fullMessage(for: error))
            Foundation.exit(2)
        }
    }

    private static func fail(_ message: String, code: Int32) -> Never {
        Terminal.err("estoque-connect: \(message)")
        Foundation.exit(code)
    }
}
