import Foundation

/// An import that staff have uploaded, as saved in its `order.json`.
struct StaffImportJob: Codable, Equatable, Sendable {
    /// How far it has come.
    enum Phase: String, Codable, Sendable {
        /// What it would do is being found out.
        case checking
        /// That is known, and a person decides.
        case checked
        /// Something has to be said about the file first.
        case needsInput = "asks"
        case importing
        case imported
        /// It broke off, and can go on.
        case stopped
    }

    /// The kinds of files, by the names of their commands.
    static let kinds = ["items", "locations", "offers", "stock", "reservations"]

    /// What can be said about a file, and the option that says it.
    private static let valueOptions = [
        "decimal": "--decimal", "currency": "--currency", "sheet": "--sheet",
        "columns": "--map", "delivery": "--import-id",
    ]
    private static let flags = [
        "continue": "--continue", "clearEmpty": "--clear-empty", "newCodes": "--new-codes",
        "acceptShortHistory": "--accept-short-history",
    ]

    var id: String
    /// What staff call the file.
    var name: String
    var kind: String
    /// Who brought it; nil where everybody may do everything.
    var owner: String?
    var phase = Phase.checking
    var options: [String: String] = [:]
    /// Seconds since 1970, by the node's clock.
    var takenAt: Int64

    /// The keys of `order.json`, which earlier releases have written too.
    private enum CodingKeys: String, CodingKey {
        case id, name, kind, owner, phase, takenAt
        case options = "wishes"
    }

    /// The file's name in the import's directory: its ending may say what it is.
    var file: String {
        let ending = name.split(separator: ".").last.map { $0.lowercased() } ?? ""
        let isPlain = ending.allSatisfy { $0.isASCII && $0.isLetter }
        return isPlain && ending.count < 6 && name.contains(".") ? "file.\(ending)" : "file"
    }

    /// The command line that does it, behind the program's name.
    func arguments(in directory: String, node: String, isResumed: Bool) -> [String] {
        var arguments = [
            "import", kind, "\(directory)/\(file)", "--node", node, "--actor", "staff",
            "--output", "json", "--accept-refused",
            "--rejects", "\(directory)/rejects.csv", "--mend", "\(directory)/refused.csv",
            "--progress", "\(directory)/progress",
        ]
        if phase == .checking { arguments.append("--dry-run") }
        for (name, value) in options.sorted(by: { $0.key < $1.key }) {
            if let option = Self.valueOptions[name] {
                // One argument, so that nothing that staff type is an option of its own.
                for line in value.split(whereSeparator: \.isNewline) {
                    arguments.append("\(option)=\(line)")
                }
            } else if let flag = Self.flags[name] {
                arguments.append(flag)
            }
        }
        if isResumed, options["continue"] == nil, options["delivery"] == nil {
            arguments.append("--continue")
        }
        return arguments
    }

    /// What is wrong with what was said about the file; nil: nothing.
    static func problem(about options: [String: String]) -> String? {
        for (name, value) in options.sorted(by: { $0.key < $1.key }) {
            if flags[name] != nil {
                guard value == "true" else { return "\(name) is true, or left out" }
            } else if Self.valueOptions[name] == nil {
                return "\(name.prefix(64)) is nothing that can be said about a file"
            } else if value.utf8.count > 4_096 || value.contains("\0") {
                return "\(name) is too long"
            }
        }
        return nil
    }
}
