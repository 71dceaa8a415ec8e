import ArgumentParser
import CLIArguments
import Ledger

/// The actor that the journal records for a write or an import.
struct ActorOption: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "The name that the journal records as the author of the change.",
            discussion: "Default: $USER, or cli.",
            valueName: "name"
        )
    )
    var actor: Ledger.Actor?

    /// The given actor, or else the current user.
    var resolved: Ledger.Actor { actor ?? CommandLineActor.current() }
}
