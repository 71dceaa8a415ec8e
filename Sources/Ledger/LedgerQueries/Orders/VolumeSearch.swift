import SQLiteSupport

/// Tries several lookups until one has a result, so that a missing volume fails only a search that may need it.
struct VolumeSearch<Value> {
    private var found: Value?
    private var missingVolume: DatabaseError?

    /// Runs a lookup, unless an earlier one has found something.
    mutating func attempt(_ lookup: () throws -> Value?) throws {
        guard found == nil else { return }
        do {
            found = try lookup()
        } catch let error as DatabaseError where error.code == .volumeMissing {
            missingVolume = missingVolume ?? error
        }
    }

    /// Returns the result, or throws if there is none and a missing volume might have it.
    func result() throws(DatabaseError) -> Value? {
        if found == nil, let missingVolume { throw missingVolume }
        return found
    }
}
