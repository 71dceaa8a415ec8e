import ArgumentParser
import CLIArguments
import CLIOutput
import Foundation
import ImportExport
import Ledger
import ProcessSupport
import Tabular

/// The options that all import commands share.
struct ImportOptions: ParsableArguments {
    @Argument(
        help:
            "The CSV file or workbook (.xlsx); CSV may be packed by gzip or xz; - is standard input.",
        completion: .file(extensions: ["csv", "xlsx"])
    )
    var file: String

    @Flag(help: "Check every line, show what the import would change, and change nothing.")
    var dryRun = false

    @Option(
        name: .customLong("rejects"),
        help: ArgumentHelp(
            "Name the lines that were not imported in this CSV file, not on standard error.",
            valueName: "file"
        ),
        completion: .file(extensions: ["csv"])
    )
    var rejects: String?

    @Option(
        help: ArgumentHelp(
            "Write refused rows into this CSV file as they are, with a column that says why, to be "
                + "mended and imported again.",
            valueName: "file"
        ),
        completion: .file(extensions: ["csv"])
    )
    var mend: String?

    /// A file to which the import writes its progress, for the progress bar of the staff page.
    @Option(
        help: ArgumentHelp(
            "Keep in this file how far the import is: bytes read, bytes in all, lines.",
            valueName: "file",
            visibility: .hidden
        )
    )
    var progress: String?

    @Flag(help: "Go at full speed also while others write, who then wait longer.")
    var hurry = false

    @Flag(help: "Exit with 0 even if lines were refused.")
    var acceptRefused = false

    @Option(
        name: .customLong("import-id"),
        help: ArgumentHelp(
            "Names the delivery: the same lines under another name are imported once more.",
            discussion: "Default: each line's document says which delivery it is.",
            valueName: "name"
        )
    )
    var chosenImportID: String?

    @Flag(
        name: .customLong("continue"),
        help: "Lines without a document are of a delivery that came in before, in part: finish it."
    )
    var isContinued = false

    @Flag(help: "Codes are of other items than those that differ by zeros in front.")
    var newCodes = false

    @Flag(
        help: ArgumentHelp(
            "Import stock although the node has less than 60 days of its journal.",
            discussion: "A delivery from before the journal's oldest row is then booked again."
        )
    )
    var acceptShortHistory = false

    @Option(
        name: .customLong("map"),
        help: ArgumentHelp(
            "Says what a column is, such as Qty=receive; may come several times.",
            valueName: "name=column"
        )
    )
    var map: [String] = []

    @Option(
        help: ArgumentHelp(
            "Remembers in this file what --map says, and what it said there before.",
            valueName: "file"
        ),
        completion: .file()
    )
    var mapFile: String?

    @Option(help: ArgumentHelp("Which sheet of a workbook; default: the first.", valueName: "name"))
    var sheet: String?

    @Option(help: "What stands before decimals: point or comma.")
    var decimal: DecimalSign?

    @Option(
        help: ArgumentHelp("Of prices that name none, such as EUR.", valueName: "code"),
        transform: Arguments.currency
    )
    var currency: String?

    @Flag(help: "An empty field empties what is there; without it, it leaves it.")
    var clearEmpty = false

    @OptionGroup var author: ActorOption

    @OptionGroup var connection: ConnectionOptions

    func validate() throws {
        if let chosenImportID, chosenImportID.isEmpty {
            throw ValidationError("--import-id must not be empty")
        }
        guard chosenImportID == nil || !isContinued else {
            throw ValidationError(
                "--import-id says which delivery is continued; leave out --continue"
            )
        }
        for text in map { _ = try ColumnMap.parsed(text) }
    }

    /// The import's name in its report: `--import-id`, or else the file's name.
    var importID: String { chosenImportID ?? URL(fileURLWithPath: file).lastPathComponent }

    var delivery: DeliveryName {
        DeliveryName(
            importID: chosenImportID,
            isContinued: isContinued,
            hasNewCodes: newCodes,
            acceptsShortHistory: acceptShortHistory,
            since: LogTime.now.earlier(by: DeliveryName.lookback)
        )
    }

    /// Builds the options for reading the file.
    ///
    /// Merges `--map` with the mappings in `--map-file`, and saves the result.
    func fileOptions() throws(FileError) -> FileOptions {
        var columns = ColumnMap()
        if let mapFile { columns = try ColumnMap(file: mapFile) }
        let remembered = columns
        for text in map {
            guard let (name, meaning) = try? ColumnMap.parsed(text) else { continue }
            columns.add(name, meaning)
        }
        if let mapFile, columns != remembered { try columns.write(to: mapFile) }
        return FileOptions(
            columns: columns,
            decimal: decimal,
            currency: currency,
            clearsEmpty: clearEmpty
        )
    }

    var limits: ImportLimits {
        var limits = ImportLimits()
        if let timeout = connection.chosenTimeout { limits.timeout = timeout }
        return limits
    }
}

extension DecimalSign: ExpressibleByArgument {}

extension ColumnMap {
    /// Parses a `--map` value such as `Qty=receive`.
    static func parsed(_ text: String) throws -> (name: String, meaning: String) {
        guard let equals = text.lastIndex(of: "="), equals != text.startIndex,
            text.index(after: equals) != text.endIndex
        else {
            throw ValidationError(
                "'\(Printable.text(text))' must be NAME=COLUMN, such as Qty=receive"
            )
        }
        return (String(text[..<equals]), String(text[text.index(after: equals)...]))
    }

    /// Reads a file with one `NAME=COLUMN` on each line.
    ///
    /// A missing file gives an empty map.
    init(file path: String) throws(FileError) {
        self.init()
        guard FileManager.default.fileExists(atPath: path) else { return }
        do {
            let text = try String(contentsOfFile: path, encoding: .utf8)
            for line in text.split(whereSeparator: \.isNewline) {
                let (name, meaning) = try Self.parsed(String(line))
                add(name, meaning)
            }
        } catch {
            throw FileError("\(path) can't be read as NAME=COLUMN lines: \(error)")
        }
    }

    func write(to path: String) throws(FileError) {
        let text = names.map { "\($0.column)=\($0.meaning)\n" }.joined()
        do {
            try text.write(toFile: path, atomically: true, encoding: .utf8)
        } catch {
            throw FileError("\(path) can't be written: \(error)")
        }
    }
}
