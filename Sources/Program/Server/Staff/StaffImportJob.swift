import Foundation
import JSON
import NodeHTTP
import StaffHTTP

/// An import that staff have uploaded, as saved in its `order.json`.
struct StaffImportJob: Codable, Equatable, Sendable {
    /// The stage that an import has reached.
    enum Phase: String, Codable, Sendable {
        /// A dry run is finding out what the import would change.
        case checking
        /// The dry run has finished, and the user decides whether to import.
        case checked
        /// The check failed, and the user must supply options or another file.
        case needsInput = "asks"
        case importing
        case imported
        /// The import was interrupted, and can be resumed.
        case stopped
    }

    /// A request about this import, with the idempotency key that identifies its retries.
    struct KeyedRequest: Codable, Equatable, Sendable {
        enum Action: String, Codable, Sendable {
            case upload
            case check
            case run
        }

        var key: String
        var action: Action
        var options: [String: String] = [:]
    }

    /// The maximum number of keyed requests that an import remembers.
    private static let requestsMax = 100

    /// The kinds of file that staff can import, named like the subcommands of `estoque import`.
    static let kinds = [
        "products", "items", "locations", "offers", "stock", "reservations", "suppliers",
        "supplier-items",
        "minmax", "purchase-orders", "opening-costs",
    ]

    /// The options with a value that the page can send, mapped to their command-line flags.
    private static let valueOptions = [
        "decimal": "--decimal", "currency": "--currency", "sheet": "--sheet",
        "columns": "--map", "delivery": "--import-id", "at": "--at", "perStore": "--per-store",
        "perSize": "--per-size", "encoding": "--encoding", "supplier": "--supplier",
    ]
    private static let flags = [
        "continue": "--continue", "clearEmpty": "--clear-empty", "newCodes": "--new-codes",
        "acceptShortHistory": "--accept-short-history", "place": "--place",
        "makeSKUs": "--make-skus", "allForSale": "--all-for-sale",
    ]

    var id: String
    /// The file's name as it was uploaded.
    var name: String
    var kind: String
    /// The user who uploaded the file, or nil if roles are off.
    var owner: String?
    /// The uploader's time zone, in which the import runs.
    var timeZone: String?
    var phase = Phase.checking
    var options: [String: String] = [:]
    /// The time of the upload in seconds since 1970, by the node's clock.
    var takenAt: Int64
    /// The latest requests that had an idempotency key, oldest first.
    var requests: [KeyedRequest]?

    /// The keys of `order.json`.
    ///
    /// They must not change, because earlier releases wrote the same file.
    private enum CodingKeys: String, CodingKey {
        case id, name, kind, owner, timeZone, phase, takenAt, requests
        case options = "wishes"
    }

    /// The name under which the upload is saved.
    ///
    /// It keeps the extension, which may indicate the format.
    var file: String {
        let ending = name.split(separator: ".").last.map { $0.lowercased() } ?? ""
        let isPlain = ending.allSatisfy { $0.isASCII && $0.isLetter }
        return isPlain && ending.count < 6 && name.contains(".") ? "file.\(ending)" : "file"
    }

    mutating func remember(_ request: KeyedRequest?) {
        guard let request else { return }
        requests = ((requests ?? []) + [request]).suffix(Self.requestsMax)
    }

    /// Whether the request has been carried out before; it throws if the request's key was used for another one.
    func hasSeen(_ request: KeyedRequest?) throws(ImportRefusal) -> Bool {
        guard let earlier = requests?.first(where: { $0.key == request?.key }) else { return false }
        guard earlier == request else { throw .keyReused }
        return true
    }

    /// Returns the arguments of the `estoque import` command that runs this job.
    func arguments(in directory: String, node: String, isResumed: Bool) -> [String] {
        var arguments = [
            "import", kind, "\(directory)/\(file)", "--node", node, "--actor", "staff",
            "--output", "json", "--accept-refused", "--exit-with-parent",
            "--rejects", "\(directory)/rejects.csv", "--mend", "\(directory)/refused.csv",
            "--progress", "\(directory)/progress",
        ]
        if phase == .checking { arguments += ["--preview", "\(directory)/preview", "--dry-run"] }
        for (name, value) in options.sorted(by: { $0.key < $1.key }) {
            if let option = Self.valueOptions[name] {
                // Join flag and value into one argument, so that user input can't be taken for another flag.
                for line in value.split(whereSeparator: \.isNewline) {
                    arguments.append("\(option)=\(line)")
                }
            } else if let flag = Self.flags[name], name != "makeSKUs" || kind == "products" {
                arguments.append(flag)
            }
        }
        if isResumed, options["continue"] == nil, options["delivery"] == nil {
            arguments.append("--continue")
        }
        return arguments
    }

    /// Validates the options that the page sent.
    ///
    /// Returns an error message, or nil if they are valid.
    static func problem(about options: [String: String]) -> String? {
        for (name, value) in options.sorted(by: { $0.key < $1.key }) {
            if flags[name] != nil {
                guard value == "true" else { return "\(name) must be true, or left out" }
            } else if Self.valueOptions[name] == nil {
                return "\(name.prefix(64)) is not a known import option"
            } else if value.utf8.count > 4_096 || value.contains("\0") {
                return "\(name) is too long"
            }
        }
        return nil
    }
}

extension StaffImportJob {
    /// Returns whether the caller may see this job.
    ///
    /// Users see their own jobs and admins see all. Without roles, everyone sees all.
    func isSeen(by caller: ImportCaller?) -> Bool {
        guard let caller else { return true }
        return caller.isAdmin || owner == caller.name
    }

    /// The job's basic fields as JSON, which both the list and the detail replies include.
    var json: JSONValue {
        let options = options.sorted { $0.key < $1.key }
            .map { JSONValue.Member(name: $0.key, value: .string($0.value)) }
        let json: JSONValue = [
            "id": .string(id),
            "name": .string(name),
            "kind": .string(kind),
            "phase": .string(phase.rawValue),
            "takenAt": .integer(takenAt),
            "wishes": .object(options),
        ]
        return owner.map { json + ["owner": .string($0)] } ?? json
    }
}
