import ArgumentParser
import CLIArguments
import Foundation

/// A node's settings as text, by their names in the settings file.
///
/// A flag overrides the environment, and the environment overrides the file. An empty value unsets a setting.
struct Settings {
    private let values: [String: String]

    /// Merges the three sources of settings.
    ///
    /// `flags` must have a key for every known setting, because any other name in the environment or the file is an
    /// error.
    init(flags: [String: String?], environment: [String: String], file: String?) throws {
        let names = Set(flags.keys)
        let fromEnvironment = try Self.read(environment: environment, names)
        let fromFile = try file.map { try Self.read(file: $0, names) } ?? [:]
        values = fromFile.merging(fromEnvironment) { $1 }.merging(flags.compactMapValues { $0 }) {
            $1
        }
    }

    func text(_ name: String) -> String? { values[name].flatMap { $0.isEmpty ? nil : $0 } }

    /// Returns a Boolean setting, which is false if it isn't set.
    func flag(_ name: String) throws -> Bool {
        switch text(name) {
        case nil, "false": return false
        case "true": return true
        case let other?: throw ValidationError("'\(name)' is \(other), and must be true or false")
        }
    }

    /// Returns a numeric setting, or nil if it isn't set.
    ///
    /// Throws if it is outside `bounds`.
    func number(_ name: String, in bounds: ClosedRange<Int>) throws -> Int? {
        guard let text = text(name) else { return nil }
        guard let number = Int(text), bounds.contains(number) else {
            throw ValidationError(
                "\(Self.flagName(of: name)) is \(text), and must be \(bounds.lowerBound) to \(bounds.upperBound)"
            )
        }
        return number
    }

    /// Returns a limit within `bounds`, nil if the setting is `none`, or `usual` if it isn't set.
    func limit(_ name: String, in bounds: ClosedRange<Int>, usual: Int?) throws -> Int? {
        guard let text = text(name) else { return usual }
        if text == "none" { return nil }
        guard let number = Int(text), bounds.contains(number) else {
            throw ValidationError(
                "\(Self.flagName(of: name)) is \(text), and must be \(bounds.lowerBound) to \(bounds.upperBound), or none"
            )
        }
        return number
    }

    func required(_ name: String) throws -> String {
        guard let value = text(name) else {
            throw ValidationError(
                """
                \(Self.flagName(of: name)) is missing: give the flag, its ESTOQUE_ environment variable, or '\(name)' \
                in the --config file
                """
            )
        }
        return value
    }
}

extension Settings {
    private static func read(
        environment: [String: String],
        _ names: Set<String>
    ) throws -> [String: String] {
        let known = Dictionary(uniqueKeysWithValues: names.map { (variableName(of: $0), $0) })
        let ofClients = [ConnectionOptions.nodeVariable, TokenOptions.variable]
        var values: [String: String] = [:]
        for (variable, value) in environment.sorted(by: <)
        where variable.hasPrefix("ESTOQUE_") && !ofClients.contains(variable) {
            guard let name = known[variable] else {
                throw ValidationError(
                    "the environment variable \(variable) is not a known setting; the known ones are "
                        + known.keys.sorted().joined(separator: ", ")
                )
            }
            values[name] = value
        }
        return values
    }

    private static func read(file path: String, _ names: Set<String>) throws -> [String: String] {
        let object: Any
        do {
            let data = try Data(contentsOf: URL(fileURLWithPath: path))
            object = try JSONSerialization.jsonObject(with: data)
        } catch {
            throw ValidationError("--config \(path): \(error.localizedDescription)")
        }
        guard let settings = object as? [String: Any] else {
            throw ValidationError("--config \(path): must be one JSON object")
        }
        var values: [String: String] = [:]
        for (key, value) in settings.sorted(by: { $0.key < $1.key }) {
            guard names.contains(key) else {
                throw ValidationError(
                    "--config \(path): '\(key)' is not a known setting; the known ones are "
                        + names.sorted().joined(separator: ", ")
                )
            }
            guard let text = value as? String else {
                throw ValidationError("--config \(path): '\(key)' must be a string")
            }
            values[key] = text
        }
        return values
    }

    /// Converts a setting's name to its environment variable, such as `peerAddress` to `ESTOQUE_PEER_ADDRESS`.
    private static func variableName(of name: String) -> String {
        "ESTOQUE_" + separatingWords(of: name, by: "_").uppercased()
    }

    /// Converts a setting's name to its flag, such as `peerAddress` to `--peer-address`.
    private static func flagName(of name: String) -> String {
        "--" + separatingWords(of: name, by: "-").lowercased()
    }

    private static func separatingWords(of name: String, by separator: Character) -> String {
        var result = ""
        for character in name {
            if character.isUppercase, result.last?.isLowercase == true { result.append(separator) }
            result.append(character)
        }
        return result
    }
}
