import Foundation
package import Ledger

extension OpeningHours {
    /// Returns opening hours in the ledger's notation, from English, Portuguese or Spanish such as `Seg a Sex 9h-19h`.
    ///
    /// A text that is unclear is returned unchanged, for the ledger's validation to refuse.
    package static func notation(of text: String) -> String {
        guard text.utf8.count <= LedgerLimits.titleBytesMax, OpeningHours(text) == nil,
            var tokens = HoursToken.all(in: text)?[...]
        else { return text }
        var rules: [(days: String, times: String)] = []
        while !tokens.isEmpty {
            let days = tokens.takeDays()
            // In the notation, a second rule for the same days would replace the first, which a person hardly means.
            guard let times = tokens.takeTimes(), !rules.contains(where: { $0.days == days })
            else { return text }
            rules.append((days, times))
        }
        let notation = rules.map { $0.days.isEmpty ? $0.times : "\($0.days) \($0.times)" }
            .joined(separator: "; ")
        return OpeningHours(notation) == nil ? text : notation
    }
}

/// A meaningful part of opening hours as a person writes them.
private enum HoursToken: Equatable {
    case day(String)
    case time(Time)
    case until
    case closed

    struct Time: Equatable {
        var hour: Int
        var minute: Int
        /// Whether the time says `am` or `pm`.
        var hasHalfOfDay = false
        /// Whether the time is only a number, as in `9-17`.
        var isBare = false

        var text: String { "\(100 + hour)".dropFirst() + ":" + "\(100 + minute)".dropFirst() }
    }

    private static let days = [
        "Mo": "mo mon monday seg segunda lu lun lunes",
        "Tu": "tu tue tues tuesday ter terca ma mar martes",
        "We": "we wed wednesday qua quarta mi mie miercoles",
        "Th": "th thu thur thurs thursday qui quinta ju jue jueves",
        "Fr": "fr fri friday sex sexta vi vie viernes",
        "Sa": "sa sat saturday sab sabado",
        "Su": "su sun sunday dom domingo do",
    ]

    /// The tokens of each word, which are none for a word that only joins others.
    private static let words: [String: [HoursToken]] = {
        var words: [String: [HoursToken]] = [:]
        func add(_ list: String, _ tokens: [HoursToken]) {
            for word in list.split(separator: " ") { words[String(word)] = tokens }
        }
        for (day, names) in days {
            add(names, [.day(day)])
            for name in names.split(separator: " ") where name.count > 4 {
                words[name + "s"] = [.day(day)]
            }
        }
        add("- – — a as ao ate al hasta to until till through", [.until])
        add("off closed fechado fechada encerrado cerrado cerrada", [.closed])
        add(", ; : . | / & e y and de das from la las feira feiras", [])
        add("daily diariamente", [.day("Mo"), .until, .day("Su")])
        return words
    }()

    /// Returns the tokens of a text, or nil if it has anything else, such as a rule for holidays.
    static func all(in text: String) -> [HoursToken]? {
        var text = text.lowercased()
        for (number, day) in zip(2..., ["seg", "ter", "qua", "qui", "sex"]) {
            text.replace("\(number)ª", with: day)
        }
        text = text.folding(options: [.diacriticInsensitive, .widthInsensitive], locale: nil)
            .replacing("-feira", with: " feira")
            .replacing(/todos os dias|todos los dias|every ?day/, with: "daily")
        let time =
            /([0-9]{1,2})(?:[:h.]([0-9]{2}))?(?: ?(am|pm|horas|hours|hrs|hs|h)(?![a-z]))?(?![0-9])/
        var tokens: [HoursToken] = []
        var rest = text.drop(while: \.isWhitespace)
        while !rest.isEmpty {
            if let match = rest.prefixMatch(of: time), let hour = Int(match.1) {
                var time = Time(hour: hour, minute: match.2.flatMap { Int($0) } ?? 0)
                time.isBare = match.2 == nil && match.3 == nil
                if match.3 == "am" || match.3 == "pm" {
                    guard 1...12 ~= hour else { return nil }
                    (time.hour, time.hasHalfOfDay) = (hour % 12 + (match.3 == "pm" ? 12 : 0), true)
                }
                tokens.append(.time(time))
                rest = rest[match.range.upperBound...]
            } else {
                let word = rest.prefix(max(1, rest.prefix(while: \.isLetter).count))
                guard let known = words[String(word)] else { return nil }
                tokens += known
                rest = rest.dropFirst(word.count)
            }
            rest = rest.drop(while: \.isWhitespace)
        }
        return tokens
    }
}

extension ArraySlice<HoursToken> {
    /// Removes a rule's days from the start, and returns them in the notation.
    fileprivate mutating func takeDays() -> String {
        var spans: [String] = []
        while case .day(let day)? = first {
            removeFirst()
            spans.append(day)
            guard first == .until else { continue }
            removeFirst()
            guard case .day(let last)? = first else { break }
            removeFirst()
            spans[spans.count - 1] += "-" + last
        }
        if first == .until, !spans.isEmpty { removeFirst() }
        return spans.joined(separator: ",")
    }

    /// Removes a rule's times from the start, and returns them in the notation, or nil if they are unclear.
    fileprivate mutating func takeTimes() -> String? {
        if first == .closed {
            removeFirst()
            return "off"
        }
        var periods: [String] = []
        while case .time(let start)? = first {
            removeFirst()
            if start == HoursToken.Time(hour: 24, minute: 0), periods.isEmpty, first != .until {
                return "00:00-24:00"
            }
            guard popFirst() == .until, case .time(let end)? = popFirst(),
                start.hasHalfOfDay == end.hasHalfOfDay
            else { return nil }
            // `9:00-5:00` and `1-5` may end in the afternoon or at night.
            let endsEarlier = start.hour <= 12 && end.hour > 0 && end.text <= start.text
            let isEarly = start.isBare && start.hour < 6 && end.hour <= 12
            guard start.hasHalfOfDay || !endsEarlier && !isEarly else { return nil }
            periods.append(start.text + "-" + end.text)
        }
        return periods.isEmpty ? nil : periods.joined(separator: ",")
    }
}
