import ArgumentParser
import Foundation
import Ledger
import ProcessSupport

/// The `--really` flag, which confirms a quantity so large that it looks like a typing error.
struct ReallyOption: ParsableArguments {
    /// The quantity above which an interactive user must confirm, whatever the location's own limit is.
    private static let absurd: Int32 = 99_999

    @Flag(
        help:
            "Confirm that the quantities are intended, even above the location's --quantity-bound."
    )
    var really = false

    /// Asks the user to confirm a huge quantity, and throws if they decline.
    ///
    /// Asks nothing if input or output is redirected.
    func confirm(_ command: Command, _ measures: Measures) throws {
        guard isatty(STDIN_FILENO) == 1, isatty(STDOUT_FILENO) == 1, isatty(STDERR_FILENO) == 1,
            case .quantityUnusual(let sku, let location, _)? = command.unusualQuantity(
                measure: { measures[$0] },
                { _ in Self.absurd }
            )
        else { return }
        let prompt =
            "The stock of \(sku) at \(location) would change by more than \(Self.absurd). Really? [y/N] "
        FileHandle.standardError.write(Data(prompt.utf8))
        guard ["y", "yes"].contains(readLine()?.lowercased()) else {
            throw CommandFailure("nothing was changed; use --really to skip the question")
        }
    }
}
