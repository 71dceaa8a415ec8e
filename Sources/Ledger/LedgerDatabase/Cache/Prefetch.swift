import CLinux

extension Array {
    /// Has the processor fetch an element that will be needed soon.
    @inline(__always)
    func prefetch(_ index: Int) {
        withUnsafeBytes { bytes in
            let start = bytes.baseAddress?.advanced(by: index * MemoryLayout<Element>.stride)
            estoque_prefetch(start)
            // One that is no power of two may lie in two lines of the cache.
            if MemoryLayout<Element>.stride.nonzeroBitCount > 1 {
                estoque_prefetch(start?.advanced(by: MemoryLayout<Element>.size - 1))
            }
        }
    }
}
