package import ArgumentParser
import CProgram
import Foundation
import JSON
import ProcessSupport
import SQLiteSupport

/// The root of the `estoque` command line.
package struct Estoque: AsyncParsableCommand {

    package static let configuration = CommandConfiguration(
        commandName: "estoque",
        abstract: "A strongly consistent stock ledger for retail networks.",
        discussion: """
            Three to five nodes replicate every reservation and sale with Raft. Run 'estoque demo' to see it work, or \
            'estoque node start --help' to learn how to run a node.

            The commands demo, bench, simulate and replay run estoque-lab, a separate program that must be installed \
            beside this one.

            Exit codes: 0 done, 1 refused or failed, 2 invalid usage or settings, 69 unavailable, 70 the node has \
            halted and must not be restarted until somebody has investigated. With --output json, a command that \
            fails also prints an object with the outcome, the reason and the message, except for exit code 2.

            Shell completions: estoque --generate-completion-script bash (or zsh, fish).
            """,
        version:
            "estoque \(ProgramVersion.text), with SQLite \(Connection.libraryVersion)",
        subcommands: [
            NodeCommand.self, ClusterCommand.self, ItemCommand.self, LocationCommand.self,
            OfferCommand.self, TransferCommand.self, SaleCommand.self, HistoryCommand.self,
            SearchCommand.self, WatchCommand.self,
            StockCommand.self, ReservationCommand.self, OrderCommand.self, CustomerCommand.self,
            StoreCommand.self, ConflictCommand.self,
            SupplierCommand.self, PurchaseCommand.self, MinMaxCommand.self, CostCommand.self,
            ReorderCommand.self,
            ImportCommand.self, ExportCommand.self, BackupCommand.self, RestoreCommand.self,
            ResendCommand.self, CompareCommand.self,
            CertificateCommand.self, AccessCommand.self, RetentionCommand.self,
            SettingsCommand.self,
        ]
    )

    package init() {}
}

extension Estoque {
    private static var startArguments: [String] {
        guard var next = estoque_arguments() else { return [] }
        var arguments: [String] = []
        while let argument = next.pointee {
            arguments.append(String(cString: argument))
            next += 1
        }
        return arguments
    }

    /// Parses the arguments and runs the command.
    ///
    /// Every failure is mapped to an exit code that the help text lists.
    package static func start(_ root: any AsyncParsableCommand.Type = Estoque.self) async {
        if root == Estoque.self { estoque_exit_at_once_on_crash() }
        let arguments = Array(startArguments.dropFirst())
        // This can't wait for the command's `run`, because parsing the arguments is a part of the start.
        if [["node", "start"], ["store", "run"]].contains(Array(arguments.prefix(2))) {
            EarlyStop.allow()
        }
        SharedThreads.limit()
        do {
            if root == Estoque.self {
                try SiblingProgram.execLaboratoryIfNeeded(arguments)
                // Without this, a closed pipe (as in `estoque … | head`) would kill a command halfway through.
                signal(SIGPIPE, SIG_IGN)
            }
            var command = try root.parseAsRoot(ImportInvoice.completing(arguments))
            if var command = command as? any AsyncParsableCommand {
                try await command.run()
            } else {
                try command.run()
            }
        } catch let failure as CommandFailure {
            exit(with: failure, arguments: arguments)
        } catch {
            switch exitCode(for: error) {
            case .success:
                Terminal.out(root.fullMessage(for: error))
            case .validationFailure:
                Terminal.err(root.fullMessage(for: error))
                Foundation.exit(2)
            default:
                if error is ExitCode { root.exit(withError: error) }
                exit(with: CommandFailure(root.message(for: error)), arguments: arguments)
            }
        }
        exitIfOutputFailed()
    }

    /// Ends the program with exit code 1 if a part of its result could not be written.
    static func exitIfOutputFailed() {
        guard case .failed(let code) = Terminal.outputState else { return }
        Terminal.err(
            """
            estoque: could not write to standard output: \(String(cString: strerror(code))). Any change that the \
            command made remains in effect.
            """
        )
        Foundation.exit(ExitStatus.failed.rawValue)
    }

    private static func exit(with failure: CommandFailure, arguments: [String]) -> Never {
        let owesJSON = Terminal.outputState == .unused && expectsJSONReport(arguments)
        if failure.printsJSON || owesJSON { Terminal.out(failure.json.rendered) }
        Terminal.err("estoque: \(failure.description)")
        Foundation.exit(failure.status.rawValue)
    }

    /// Whether the arguments select JSON, and standard output is not the target of a backup or export.
    private static func expectsJSONReport(_ arguments: [String]) -> Bool {
        guard !arguments.contains("-"), !arguments.contains("/dev/stdout") else { return false }
        return arguments.contains("--output=json") || arguments.contains(["--output", "json"])
    }
}
