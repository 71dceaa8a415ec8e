/// The columns that one kind of file may have.
package protocol TableKind: Sendable {
    /// The name of this kind of file.
    ///
    /// It is hashed into the lines' request ids, so it must not change.
    static var kind: String { get }
    static var columns: [TableColumn] { get }
    /// The prefix of the names of an item's or an offer's properties, `attribute:`, or nil if there are none.
    static var prefix: String? { get }
    /// The prefixes of all columns with free names.
    static var prefixes: [String] { get }
}

/// How well a heading names a column; a smaller value is a better fit.
struct HeadingFit: Comparable {
    /// Whether the heading often means something else, as `Description` does for a title.
    var isVague = false
    /// Whether the heading is a synonym, and not the standard name.
    var isSynonym = false
    /// Whether the heading also names another column of the same kind of file.
    var isShared = false
    /// Whether the heading fits only without the currency at its end, as in `Preço (R$)`.
    var hasCurrency = false

    static func < (left: Self, right: Self) -> Bool { left.rank < right.rank }

    private var rank: Int {
        [isVague, isSynonym, isShared, hasCurrency].reduce(0) { $0 * 2 + ($1 ? 1 : 0) }
    }
}

extension TableKind {
    package static var prefix: String? { nil }
    package static var prefixes: [String] { prefix.map { [$0] } ?? [] }

    /// Returns how well a heading names one of this kind's columns, or nil if it doesn't.
    static func fit(of text: String, to column: TableColumn) -> HeadingFit? {
        fit(of: ColumnName.forms(of: text), to: column)
    }

    /// Returns the fit of a heading that `ColumnName.forms(of:)` has simplified.
    static func fit(of forms: [String], to column: TableColumn) -> HeadingFit? {
        let ways = column.ways
        guard let name = forms.first(where: ways.contains) else { return nil }
        var fit = HeadingFit(hasCurrency: name != forms[0])
        guard name != ways[0] else { return fit }
        fit.isSynonym = true
        fit.isVague = TableColumn.vagueNames[column.name]?.contains(name) == true
        fit.isShared = columns.contains { $0.name != column.name && $0.ways.contains(name) }
        return fit
    }

    /// Returns whether `name` is a valid column for this kind of file.
    static func hasColumn(_ name: String) -> Bool {
        columns.contains { $0.name == name }
            || prefixes.contains { name.hasPrefix($0) && name.count > $0.count }
    }
}
