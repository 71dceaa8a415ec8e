/// An error that prevents a whole file from being read, parsed or written.
package struct FileError: Error, CustomStringConvertible {
    package var description: String

    package init(_ description: String) { self.description = description }
}
