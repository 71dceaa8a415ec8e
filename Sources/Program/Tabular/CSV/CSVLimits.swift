/// Size limits for CSV files, which keep the reader's memory bounded whatever a file contains.
package struct CSVLimits: Sendable {
    /// The maximum bytes of one record, including its quotes and line ends.
    var recordBytesMax = 1_024 * 1_024
    /// The maximum bytes of one field, after unquoting.
    var fieldBytesMax = 64 * 1_024
    /// The maximum number of fields in one record.
    var fieldsMax = 256
    /// The number of bytes to read from the file at a time.
    var chunkBytes = 256 * 1_024

    package init() {}
}
