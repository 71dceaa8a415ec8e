import XML

/// The links from one part of a workbook to others, which say where those parts are stored.
struct PartRelationships {
    private var links: [(id: String, type: String, path: String)] = []

    /// Returns the path of the `.rels` file that lists a part's links.
    ///
    /// The empty path stands for the whole workbook.
    static func path(for part: String) -> String {
        let steps = part.split(separator: "/").map(String.init)
        return (steps.dropLast() + ["_rels", "\(steps.last ?? "").rels"]).joined(separator: "/")
    }

    /// Processes an XML event from the `.rels` file of `part`.
    mutating func take(_ event: XMLReader.Event, of part: String) {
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
