import ArgumentParser
package import Tabular

/// The option `--encoding` of every command that reads a table.
package struct EncodingOption: ParsableArguments {
    @Option(help: "The encoding of a text file. Excel saves its plain CSV as Windows-1252.")
    package var encoding = TextEncoding.utf8

    package init() {}
}

extension TextEncoding: ExpressibleByArgument {
    package init?(argument: String) {
        let known = Self.allCases.first { $0.rawValue.lowercased() == argument.lowercased() }
        guard let known else { return nil }
        self = known
    }
}
