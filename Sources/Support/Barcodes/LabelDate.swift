/// A date on a label, which has only two digits for the year.
package struct LabelDate: Equatable, Sendable {
    private let yearInCentury: Int
    private let month: Int
    /// The day, or 0 for the last day of the month.
    private let day: Int

    /// Reads six digits in the order year, month, day.
    init?(_ digits: ASCII) {
        guard digits.count == 6, let number = digits.number.map(Int.init) else { return nil }
        (yearInCentury, month, day) = (number / 10_000, number / 100 % 100, number % 100)
        guard (1...12).contains(month), day <= lastDay else { return nil }
    }

    private var lastDay: Int {
        switch month {
        case 2: yearInCentury.isMultiple(of: 4) ? 29 : 28
        case 4, 6, 9, 11: 30
        default: 31
        }
    }

    /// Returns the date as `YYYY-MM-DD`, at most 49 years before and 50 years after the current year, as GS1 defines.
    package func text(inYear current: Int) -> String {
        let earliest = current - 49
        let year = earliest + (yearInCentury + 100 - earliest % 100) % 100
        let twoDigits = { (number: Int) in number < 10 ? "0\(number)" : "\(number)" }
        return "\(year)-\(twoDigits(month))-\(twoDigits(day == 0 ? lastDay : day))"
    }
}
