import ArgumentParser
import CLIOutput

/// The options of the studies that replay an Online Retail file.
struct StudyOptions: ParsableArguments {
    @Option(
        name: .long,
        help: ArgumentHelp(
            "Play the demand of this Online Retail file on a store that is cut off.",
            valueName: "file"
        ),
        completion: .file(extensions: ["csv", "xz", "gz"])
    )
    var disconnections: String?

    @Option(
        name: .long,
        help: ArgumentHelp(
            "Replay this Online Retail file over ten stores, and compare online stock with the shelves.",
            valueName: "file"
        ),
        completion: .file(extensions: ["csv", "xz", "gz"])
    )
    var shelfAccuracy: String?

    @Option(
        name: .long,
        help: "With --disconnections or --shelf-accuracy: table for people, json for programs."
    )
    var output: OutputFormat = .table
}
