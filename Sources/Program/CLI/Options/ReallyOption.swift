import ArgumentParser
import Foundation
import Ledger
import ProcessSupport

/// "Yes, really", for a quantity that looks like a slip of the hand.
struct ReallyOption: ParsableArguments {
    /// Beyond it a person is asked, whatever the location's bound is.
    private static let absurd: Int32 = 99_999

    @Flag(help: "The quantities are meant, also beyond the location's bound.")
    var really = false

    /// Asks whoever sits at a terminal; nobody is asked where input or output is redirected.
    func confirm(_ command: Command) throws -> Command {
        let request = Request(
            id: RequestID(unchecked: "-"),
            actor: Ledger.Actor(unchecked: "-"),
            command: command
        )
        guard isatty(STDIN_FILENO) == 1, isatty(STDOUT_FILENO) == 1, isatty(STDERR_FILENO) == 1,
            request.validate().isEmpty,
            case .quantityUnusual(let sku, let location, _)? = command.unusualQuantity({ _ in
                Self.absurd
            })
        else { return command }
        let prompt =
            "The stock of \(sku) at \(location) would change by more than \(Self.absurd). Really? [y/N] "
        FileHandle.standardError.write(Data(prompt.utf8))
        guard ["y", "yes"].contains(readLine()?.lowercased()) else {
            throw CommandFailure("nothing was changed; --really does it without asking")
        }
        return command
    }
}
