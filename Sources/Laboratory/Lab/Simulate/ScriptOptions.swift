import ArgumentParser

/// The command-line options for running scenario scripts.
struct ScriptOptions: ParsableArguments {
    @Option(
        name: .long,
        parsing: .upToNextOption,
        help: ArgumentHelp("Scenario scripts to run, in this order.", valueName: "file")
    )
    var script: [String] = []

    @Option(
        name: .long,
        help: ArgumentHelp(
            "Compare the output of the scripts' 'show' commands with this file.",
            valueName: "file"
        )
    )
    var golden: String?

    @Flag(name: .long, help: "Rewrite the --golden file if all scenarios pass.")
    var update = false

    @Flag(
        name: .long,
        help:
            "Print every input and effect of the simulated nodes, and the faults and recalls of stores."
    )
    var trace = false

    /// Whether the user asked to run scripts.
    var isSelected: Bool { !script.isEmpty }

    /// Throws if the options contradict each other.
    func validateTogether() throws {
        if update, golden == nil {
            throw ValidationError("--update requires --golden, which names the file to write.")
        }
    }
}
