/// A web asset that `WebAssets/generate` has embedded in the program.
struct EmbeddedFile: Sendable {
    /// The file's name in the `Web` folder.
    let name: StaticString
    let text: StaticString
}
