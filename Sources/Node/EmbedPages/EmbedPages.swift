import Foundation
import PackagePlugin

/// Embeds the files of a target's `Web` folder in the program, as string literals.
///
/// A shell script writes the Swift file, because a tool in Swift would have to be compiled first.
@main struct EmbedPages: BuildToolPlugin {
    func createBuildCommands(context: PluginContext, target: any Target) throws -> [Command] {
        let web = target.directoryURL.appending(path: "Web")
        let script = context.package.directoryURL.appending(path: "Sources/Node/EmbedPages/embed")
        let output = context.pluginWorkDirectoryURL.appending(path: "EmbeddedFiles.swift")
        // The pattern leaves out folders, and the hidden files and backups of editors.
        let names = try FileManager.default.subpathsOfDirectory(atPath: web.path).sorted()
            .filter { $0.wholeMatch(of: #/[\w/-]+\.\w+/#) != nil }
        return [
            .buildCommand(
                displayName: "Embedding the web pages",
                executable: URL(filePath: "/bin/sh"),
                arguments: [script.path, output.path, web.path] + names,
                inputFiles: [script] + names.map { web.appending(path: $0) },
                outputFiles: [output]
            )
        ]
    }
}
