import CSVText
import Foundation
import HTTPCommon
import JSON
import Ledger
import LedgerAPI
import NodeInterface
import NodeRoutes
import Reports
import Shapes

/// The language of the person for whom a file is exported.
enum ExportLanguage: String, CaseIterable, Sendable {
    case english = "en"
    case portuguese = "pt-BR"

    /// The separator that Excel expects where the language is spoken.
    var separator: UInt8 { UInt8(ascii: self == .english ? "," : ";") }
}

extension RouteParameter {
    /// The parameter that every route with ``format`` has.
    static let language = RouteParameter(
        "language",
        "Writes the CSV file for a person: with headings, words and numbers in this language, and local times.",
        OpenAPI.oneOf(ExportLanguage.allCases.map(\.rawValue))
    )
}

/// Writes the records of an export for a person: headings and words in their language, and times as stores saw them.
actor ReadableExport {
    /// The file's first line.
    let header: [UInt8]
    private let language: ExportLanguage
    private let call: StaffCall
    /// The file's columns, each with the position of its cell in a record.
    private let columns: [(source: Int, kind: ExportHeading.Kind)]
    /// The position of the location whose time zone a record's times are in.
    private let location: Int?
    private let hasTimes: Bool
    /// The cached zones by the id of their location, which is empty for the ledger's own.
    private var zones: [String: TimeZone] = [:]

    /// Returns nil if the call names no language, because it is a program's.
    init?(named name: String, headings: [String], _ call: StaffCall) {
        guard let language = call.query.others["language"].flatMap(ExportLanguage.init) else {
            return nil
        }
        let shown = ExportHeading.columns(of: name, headings)
        var header: [UInt8] = []
        let texts = shown.map { $0.heading.text(in: language) }
        CSVRecord.append(texts, separator: language.separator, to: &header)
        self.header = header
        columns = shown.map { ($0.source, $0.heading.kind) }
        hasTimes = shown.contains { $0.heading.kind == .time }
        location = headings.firstIndex(of: "location") ?? headings.firstIndex(of: "from")
        (self.language, self.call) = (language, call)
    }

    func lines(of records: [[String]]) async throws(HTTPProblem) -> [UInt8] {
        var bytes: [UInt8] = []
        for record in records {
            let place = location.map { record[$0] } ?? call.query.location?.text ?? ""
            let zone = hasTimes ? try await zone(of: place) : .gmt
            let cells = columns.map { cell(record[$0.source], $0.kind, zone) }
            CSVRecord.append(cells, separator: language.separator, to: &bytes)
        }
        return bytes
    }

    private func zone(of place: String) async throws(HTTPProblem) -> TimeZone {
        if let zone = zones[place] { return zone }
        var location: Location?
        if let id = LocationID(place) { location = try await call.find(.location(id), .stale) }
        let settings = try await call.find(.settings, .stale) ?? LedgerSettings()
        let zone = TimeZones.zone(named: TimeZones.name(of: location, settings))
        zones[place] = zone
        return zone
    }

    private func cell(_ text: String, _ kind: ExportHeading.Kind, _ zone: TimeZone) -> String {
        switch kind {
        case .text: return text
        case .code: return Self.wouldBeConverted(text) ? "=\"\(text)\"" : text
        case .word: return ExportWords.text(of: text, in: language)
        case .number:
            // A negative total is escaped like a formula, and a spreadsheet wouldn't add it up.
            let number =
                text.hasPrefix("'-") && !text.contains("|") ? String(text.dropFirst()) : text
            return language == .english ? number : String(number.map { $0 == "." ? "," : $0 })
        case .time:
            guard let time = LogTime(rfc3339: text) else { return text }
            let offset = zone.secondsFromGMT(for: Date(timeIntervalSince1970: Double(time.seconds)))
            let local = LogTime(seconds: max(0, time.seconds + Int64(offset))).rfc3339
            return "\(local.prefix(10)) \(local.dropFirst(11).prefix(8))"
        }
    }

    /// Returns whether a spreadsheet would change a code by reading it as a number or a date, as with `0071` or `3-4`.
    private static func wouldBeConverted(_ code: String) -> Bool {
        func isDigit(_ byte: UInt8) -> Bool { UInt8(ascii: "0")...UInt8(ascii: "9") ~= byte }
        let bytes = code.utf8
        guard bytes.first.map(isDigit) == true,
            bytes.allSatisfy({ isDigit($0) || "-./:Ee".utf8.contains($0) })
        else { return false }
        return !bytes.allSatisfy(isDigit) || code.hasPrefix("0") || bytes.count > 11
    }
}
