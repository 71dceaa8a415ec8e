/// The links from one part of a workbook to others, which say where those parts are stored.
struct PartRelationships {
    private var links: [(id: String, type: String, path: String)] = []

    /// The path of the file that lists the links of a part; the empty path stands for the whole workbook.
    static func path(for part: String) -> String {
        let steps = part.split(separator: "/").map(String.init)
        return (steps.dropLast() + ["_rels", "\(steps.last ?? "").rels"]).joined(separator: "/")
    }

    /// Takes an event from the file that lists the links of `part`.
    mutating func take(_ event: XMLScanner.Event, of part: String) {
        guard case .start("Relationship", let attributes) = event, let id = attributes["Id"],
            let target = attributes["Target"], attributes["TargetMode"] != "External"
        else { return }
        var steps = target.hasPrefix("/") ? [] : Array(part.split(separator: "/").dropLast())
        for step in target.split(separator: "/") where step != "." {
            if step == ".." { _ = steps.popLast() } else { steps.append(step) }
        }
        links.append((id, attributes["Type"] ?? "", steps.joined(separator: "/")))
    }

    func path(id: String) -> String? { links.first { $0.id == id }?.path }

    /// Finds a part by the last word of its type, which the strict and the transitional format share.
    func path(type: String) -> String? { links.first { $0.type.hasSuffix("/\(type)") }?.path }
}
