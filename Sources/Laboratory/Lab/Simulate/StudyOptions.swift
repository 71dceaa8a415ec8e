import ArgumentParser
import CLI
import CLIOutput

/// The options of the studies that replay an Online Retail file.
struct StudyOptions: ParsableArguments {
    @Option(
        name: .long,
        help: ArgumentHelp(
            "Replay the demand in this Online Retail file on a store that goes offline.",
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
        help: ArgumentHelp(
            "Route the baskets in this Online Retail file, and compare their parcels with an exhaustive search.",
            valueName: "file"
        ),
        completion: .file(extensions: ["csv", "xz", "gz"])
    )
    var parcels: String?

    @Option(
        name: .long,
        help: ArgumentHelp(
            "Replay this Online Retail file with suggested and with fixed minimums and maximums.",
            valueName: "file"
        ),
        completion: .file(extensions: ["csv", "xz", "gz"])
    )
    var reordering: String?

    @Option(
        name: .long,
        help: ArgumentHelp(
            "Replay this Online Retail file with unseen losses, and compare ways of choosing what to count.",
            valueName: "file"
        ),
        completion: .file(extensions: ["csv", "xz", "gz"])
    )
    var counts: String?

    @Option(
        name: .long,
        help: "The output format of the replays of a file: table or json."
    )
    var output: OutputFormat = .table

    @OptionGroup var text: EncodingOption

    func file(at path: String) -> RetailFile { RetailFile(path: path, encoding: text.encoding) }
}
