import CLinux

/// Spreads the disk writes of a long file over the time that it takes to produce the file.
///
/// A disk serves requests in order. If hundreds of megabytes were left for one final sync, the syncs of the Raft log
/// would wait behind them, and so would every sale.
package enum Writeback {
    /// Starts writing the file's dirty pages without waiting for them; call it after each chunk.
    package static func begin(_ descriptor: CInt) { estoque_begin_writeback(descriptor) }
}
