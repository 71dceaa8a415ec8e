extension Array {
    /// Converts every element, or returns nil if one of them can't be converted.
    package func mapAll<Value>(_ convert: (Element) -> Value?) -> [Value]? {
        let values = compactMap(convert)
        return values.count == count ? values : nil
    }
}
