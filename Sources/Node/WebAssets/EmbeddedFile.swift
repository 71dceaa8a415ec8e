/// A file of the `Web` folder, which the plugin `EmbedPages` has put into the program.
struct EmbeddedFile: Sendable {
    /// The file's path within `Web`.
    let name: StaticString
    let text: StaticString

    static let all = embeddedFiles()
}

/// Returns all files; the plugin generates the body.
///
/// Only the linker needs that body, so tools can type-check this module without a build.
@_silgen_name("estoque_embedded_files") func embeddedFiles() -> [EmbeddedFile]
