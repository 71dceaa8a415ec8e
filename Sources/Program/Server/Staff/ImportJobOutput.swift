import Foundation
import JSON
import ProcessSupport

/// Reads what the child process of an import job has written to the job's directory.
struct ImportJobOutput {
    /// The part of a failure's JSON that the child's error message doesn't cover.
    private struct Failure: Decodable {
        var questions: [FileQuestion]
    }

    let job: StaffImportJob
    let directory: String
    /// The folder of the node's certificates, which no message may reveal.
    let certificates: String?

    /// Returns the job's state as JSON, with its progress and, once it has ended, its report or its message.
    func state(isRunning: Bool) -> String {
        var json = job.json
        let progress = (text("progress") ?? "").split(separator: " ").compactMap { Int64($0) }
        if progress.count == 3 {
            json += [
                "bytes": .integer(progress[0]),
                "bytesTotal": .integer(progress[1]),
                "lines": .integer(progress[2]),
            ]
        }
        guard !isRunning else { return json.rendered }
        if let errors = text("errors"), !errors.isEmpty {
            json += ["message": .string(message(errors))]
        }
        guard let report = text("said")?.split(separator: "\n").first, report.hasPrefix("{") else {
            return json.rendered
        }
        guard report.hasPrefix(#"{"outcome":"#) else {
            // The child's report is already one line of JSON, and may be long.
            return json.rendered.dropLast() + ",\"report\":\(report)}"
        }
        if let failure = try? JSONDecoder().decode(Failure.self, from: Data(report.utf8)) {
            json += ["questions": .array(failure.questions.map(\.json))]
        }
        return json.rendered
    }

    func text(_ name: String) -> String? {
        FileManager.default.contents(atPath: "\(directory)/\(name)")
            .map { String(decoding: $0, as: UTF8.self) }
    }

    /// Returns the last 4,000 characters of the child's error output, without `estoque: ` and the server's paths.
    private func message(_ errors: String) -> String {
        var text = errors.trimmingCharacters(in: .whitespacesAndNewlines)
            .replacingOccurrences(of: "estoque: ", with: "")
            .replacingOccurrences(of: "\(directory)/\(job.file)", with: job.name)
            .replacingOccurrences(of: "\(directory)/", with: "")
        if let certificates, certificates.contains("/") {
            text = text.replacingOccurrences(of: certificates, with: "certificates")
        }
        return String(text.suffix(4_000))
    }
}
