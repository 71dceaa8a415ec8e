/// A file can't be read, understood or written at all.
package struct FileError: Error, CustomStringConvertible {
    package var description: String

    package init(_ description: String) { self.description = description }
}
