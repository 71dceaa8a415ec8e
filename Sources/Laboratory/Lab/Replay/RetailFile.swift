import Tabular

/// An Online Retail file, as the user has named it.
struct RetailFile {
    var path: String
    var encoding = TextEncoding.utf8

    /// Returns a new reader that starts at the first row.
    func reader() throws(ByteSourceError) -> CSVReader<FileSource> {
        CSVReader(try FileSource(path), encoding: encoding)
    }
}
