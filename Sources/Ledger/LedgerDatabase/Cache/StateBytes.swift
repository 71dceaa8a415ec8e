/// Caches the state of each item or location in one byte, so that a command can check it without loading the row.
///
/// A non-zero byte is always the newest state, and 0 means that the state has not been loaded yet.
struct StateBytes {
    private var bytes: [UInt8] = []

    subscript(key: UInt32) -> UInt8 {
        get { Int(key) < bytes.count ? bytes[Int(key)] : 0 }
        set {
            if Int(key) >= bytes.count {
                let missing = Int(key) + 1 - bytes.count
                bytes.append(contentsOf: repeatElement(0, count: missing))
            }
            bytes[Int(key)] = newValue
        }
    }
}
