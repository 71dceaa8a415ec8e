import Ledger

/// A number for each `name:value` that some item has, and the texts of those that people can choose from.
struct AttributeNumbers {
    /// Characters of a value that is offered.
    private static let lengthMax = 60
    /// Values of an attribute that is offered.
    private static let choicesMax = 100
    private static let namesMax = 64
    private static let notOffered: Int32 = -1

    /// By a hash of 64 bits with this process's secret seed: descriptions would else be here whole.
    private var numbers: [Int: UInt32] = [:]
    private var nameNumbers: [[UInt8]: Int32] = [:]
    private var names = Runs<UInt8>()
    private var nameOfNumber: [Int32] = []
    private var values = Runs<UInt8>()

    var count: Int { nameOfNumber.count }

    /// Nil where no item has that `name:value`.
    func number(of text: String) -> UInt32? { numbers[Self.hash(Array(text.utf8))] }

    /// The number of a `name:value` whose name has so many bytes.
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

    /// Of the numbers that are marked, those of attributes with few and short values, by name and value.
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
