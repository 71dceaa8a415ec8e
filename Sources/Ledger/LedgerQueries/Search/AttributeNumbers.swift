import Ledger

/// Assigns a number to each distinct `name:value` attribute, and stores the text of those that can be facets.
struct AttributeNumbers {
    /// The maximum number of characters of a value that is offered as a facet.
    private static let lengthMax = 60
    /// The maximum number of distinct values that an attribute may have to be offered as a facet.
    private static let choicesMax = 100
    private static let namesMax = 64
    private static let notOffered: Int32 = -1

    /// The numbers, keyed by a randomly seeded 64-bit hash so that long values such as descriptions aren't stored.
    private var numbers: [Int: UInt32] = [:]
    private var nameNumbers: [[UInt8]: Int32] = [:]
    private var names = Runs<UInt8>()
    private var nameOfNumber: [Int32] = []
    private var values = Runs<UInt8>()

    var count: Int { nameOfNumber.count }

    /// Returns the number of a `name:value` attribute, or nil if no item has it.
    func number(of text: String) -> UInt32? { numbers[Self.hash(Array(text.utf8))] }

    /// Returns the number of a `name:value` attribute, assigning one if it is new; the name is `nameBytes` long.
    mutating func add(_ text: [UInt8], nameBytes: Int) -> UInt32 {
        let hash = Self.hash(text)
        if let known = numbers[hash] { return known }
        let (number, value) = (count, text[(nameBytes + 1)...])
        numbers[hash] = UInt32(number)
        if (1...Self.lengthMax).contains(value.count { !UTF8.isContinuation($0) }) {
            values.set(Array(value), at: number)
            nameOfNumber.append(add(name: Array(text[..<nameBytes])))
        } else {
            nameOfNumber.append(Self.notOffered)
        }
        return UInt32(number)
    }

    /// Returns the marked attributes that qualify as facets, having few and short values, sorted by name and value.
    func choices(among isMarked: [Bool]) -> [UInt32] {
        var byName = [[Int]](repeating: [], count: nameNumbers.count)
        for number in isMarked.indices where isMarked[number] {
            let name = nameOfNumber[number]
            guard name != Self.notOffered, byName[Int(name)].count <= Self.choicesMax
            else { continue }
            byName[Int(name)].append(number)
        }
        return byName.indices.filter { (1...Self.choicesMax).contains(byName[$0].count) }
            .sorted(by: names.precedes).prefix(Self.namesMax)
            .flatMap { byName[$0].sorted(by: values.precedes).map(UInt32.init) }
    }

    func attribute(_ choice: UInt32) -> Attribute {
        Attribute(
            name: names.text(at: Int(nameOfNumber[Int(choice)])),
            value: values.text(at: Int(choice))
        )
    }

    private mutating func add(name: [UInt8]) -> Int32 {
        if let known = nameNumbers[name] { return known }
        let number = nameNumbers.count
        names.set(name, at: number)
        nameNumbers[name] = Int32(number)
        return Int32(number)
    }

    private static func hash(_ text: [UInt8]) -> Int {
        var hasher = Hasher()
        text.withUnsafeBytes { hasher.combine(bytes: $0) }
        return hasher.finalize()
    }
}
