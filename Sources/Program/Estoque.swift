package import ArgumentParser
import CProgram
import Foundation
import LedgerStore

/// The command line of Estoque: a subcommand for each noun.
package struct Estoque: AsyncParsableCommand {
    package static let version = String(cString: estoque_version())

    package static let configuration = CommandConfiguration(
        commandName: "estoque",
        abstract: "A strongly consistent stock ledger for retail networks.",
        discussion: """
            Three to five nodes replicate every reservation and sale by Raft. Start with \
            'estoque demo' to see it work, or with 'estoque node start --help' to run a node.

            demo, bench, simulate and replay are the laboratory's: they run estoque-lab, a program beside this one.

            Exit codes: 0 done, 1 refused or failed, 2 wrong use, 69 unavailable, 70 a node has halted \
            and is not to be started again before somebody has looked. With --output json a command that \
            fails prints an object with the outcome, the reason and the message, too.

            Completions: estoque --generate-completion-script bash (or zsh, fish).
            """,
        version:
            "estoque \(version), with SQLite \(Connection.libraryVersion)",
        subcommands: [
            NodeCommand.self, ClusterCommand.self, ItemCommand.self, LocationCommand.self,
            OfferCommand.self, TransferCommand.self, SaleCommand.self, HistoryCommand.self,
            SearchCommand.self, WatchCommand.self,
            StockCommand.self, ReservationCommand.self, StoreCommand.self, ConflictCommand.self,
            ImportCommand.self, ExportCommand.self, BackupCommand.self, RestoreCommand.self,
            CertificateCommand.self, AccessCommand.self, RetentionCommand.self,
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

    /// Runs the command; exit codes are those of the help text, whatever went wrong.
    package static func start(_ root: any AsyncParsableCommand.Type = Estoque.self) async {
        SharedThreads.limit()
        do {
            let arguments = Array(startArguments.dropFirst())
            if root == Estoque.self { try Sibling.handOverToLaboratory(arguments) }
            var command = try root.parseAsRoot(arguments)
            if var command = command as? any AsyncParsableCommand {
                try await command.run()
            } else {
                try command.run()
            }
        } catch let failure as CommandFailure {
            if failure.isForPrograms { Terminal.out(failure.json.rendered) }
            Terminal.err("estoque: \(failure.description)")
            Foundation.exit(failure.status.rawValue)
        } catch {
            let code = exitCode(for: error)
            guard code == .validationFailure else { root.exit(withError: error) }
            Terminal.err(root.fullMessage(for: error))
            Foundation.exit(2)
        }
    }
}
