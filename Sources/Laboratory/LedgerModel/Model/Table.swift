/// A dictionary that remembers the order in which its keys were added, so that nothing depends on hashing.
struct Table<Key: Hashable & Sendable, Value: Sendable>: Sendable {
    private(set) var keys: [Key] = []
    private var byKey: [Key: Value] = [:]

    var values: [Value] { keys.compactMap { byKey[$0] } }

    subscript(key: Key) -> Value? {
        get { byKey[key] }
        set {
            if newValue == nil {
                keys.removeAll { $0 == key }
            } else if byKey[key] == nil {
                keys.append(key)
            }
            byKey[key] = newValue
        }
    }
}
