extension Validation {
    /// Validates the form of a time zone's name, which may be empty.
    mutating func check(timeZone name: String) {
        require(
            name.isEmpty || name.isTimeZoneName,
            "time_zone",
            "must be a name from the IANA time zone database, such as Europe/Lisbon or UTC"
        )
    }
}

extension String {
    private static let timeZoneAreas: Set<Substring> = [
        "Africa", "America", "Antarctica", "Arctic", "Asia", "Atlantic", "Australia", "Etc",
        "Europe", "Indian",
        "Pacific",
    ]

    /// Whether the string has the form of an IANA time zone name.
    ///
    /// The list of zones is not consulted, because it differs between machines and all nodes must decide alike.
    package var isTimeZoneName: Bool {
        guard self != "UTC" else { return true }
        guard NameRule.plain.accepts(self) else { return false }
        let parts = split(separator: "/", omittingEmptySubsequences: false)
        return (2...3).contains(parts.count) && Self.timeZoneAreas.contains(parts[0])
            && parts.allSatisfy { part in
                part.first?.isUppercase == true
                    && part.allSatisfy { $0.isLetter || $0.isNumber || "_-+".contains($0) }
            }
    }
}
