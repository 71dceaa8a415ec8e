/// A file of the `Web` folder; the plugin `EmbedPages` generates `all`, the list of them.
struct EmbeddedFile: Sendable {
    /// The file's path within `Web`.
    let name: StaticString
    let text: StaticString
}
