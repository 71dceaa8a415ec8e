import CLinux

extension Array {
    /// Loads an element into the CPU cache ahead of its use.
    @inline(__always)
    func prefetch(_ index: Int) {
        withUnsafeBytes { bytes in
            let start = bytes.baseAddress?.advanced(by: index * MemoryLayout<Element>.stride)
            estoque_prefetch(start)
            // An element whose stride is not a power of two may span two cache lines.
            if MemoryLayout<Element>.stride.nonzeroBitCount > 1 {
                estoque_prefetch(start?.advanced(by: MemoryLayout<Element>.size - 1))
            }
        }
    }
}
