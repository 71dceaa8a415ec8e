extension String {
    /// Compares by UTF-8 bytes, because Swift's string order depends on Unicode tables that change between versions.
    func precedesByBytes(_ other: String) -> Bool {
        utf8.lexicographicallyPrecedes(other.utf8)
    }

    /// Whether the strings have identical UTF-8 bytes, ignoring Unicode equivalence.
    func sameBytes(as other: String) -> Bool {
        utf8.elementsEqual(other.utf8)
    }
}
