import CLIOutput
package import Ledger
import ProcessSupport
package import Tabular

/// The items and locations that occur in the order lines of the Online Retail data set.
///
/// An item's title is its first usable description, preferably from a line with a price, because lines without one say
/// things like "damaged?". Its price is the first one at which it was sold.
package struct OnlineRetailCatalogue: Sendable {
    private struct Entry {
        var sku: SKU
        var title: String?
        /// Whether the title came from a line with a price.
        var isSold = false
        var price: Money?
    }

    private var items: [Entry] = []
    private var indexes: [SKU: Int] = [:]
    private var locations: [UpsertLocation] = []
    private var known: Set<LocationID> = []

    /// The maximum number of items in a file, because the whole catalogue is held in memory.
    static let itemsMax = 1_000_000

    /// Reads a whole file.
    ///
    /// Lines that can't be imported are ignored.
    package static func read(
        _ input: some TableInput,
        _ analysis: FileAnalysis<OnlineRetailRows>
    ) throws -> OnlineRetailCatalogue {
        var catalogue = OnlineRetailCatalogue()
        var reader = try analysis.lines(of: input)
        let rows = try analysis.rows(LocationNames(), Measures())
        var row = TableRow()
        while try reader.next(&row) {
            // Skip invalid lines here; they are reported later, when the lines are imported.
            guard (try? analysis.checkCells(of: row)) != nil,
                let line = try? rows.line(of: row)
            else { continue }
            try catalogue.add(line)
        }
        return catalogue
    }

    mutating func add(_ line: OnlineRetailRows.Line) throws(FileError) {
        if known.insert(line.location).inserted {
            locations.append(UpsertLocation(id: line.location, name: line.country, fields: .name))
        }
        let index: Int
        if let present = indexes[line.sku] {
            index = present
        } else {
            index = items.count
            guard index < Self.itemsMax else {
                throw FileError("more than \(Self.itemsMax) stock codes")
            }
            indexes[line.sku] = index
            items.append(Entry(sku: line.sku))
        }
        let isBetter = items[index].title == nil || (!items[index].isSold && line.price != nil)
        if isBetter, Self.isGood(line.description) {
            items[index].title = line.description
            items[index].isSold = line.price != nil
        }
        if items[index].price == nil { items[index].price = line.price }
    }

    /// The upserts for all locations and then all items, in file order.
    ///
    /// Each replaces the whole entity.
    package var commands: [Command] {
        edits.map { edit in
            switch edit {
            case .upsertItem(var item):
                item.fields = []
                return .upsertItem(item)
            case .upsertLocation(var location):
                location.fields = []
                return .upsertLocation(location)
            default: return edit
            }
        }
    }

    /// The upserts for all locations and then all items, limited to the fields that the file provides.
    package var edits: [Command] {
        locations.map(Command.upsertLocation)
            + items.map { item in
                .upsertItem(
                    UpsertItem(
                        sku: item.sku,
                        title: item.title ?? item.sku.text,
                        price: item.price?.amount ?? 0,
                        currency: item.price?.currency ?? "",
                        fields: item.price == nil ? .title : [.title, .price]
                    )
                )
            }
    }

    /// Returns whether a description is a usable title: it has a letter, no control characters, and isn't too long.
    private static func isGood(_ description: String) -> Bool {
        description.utf8.count <= LedgerLimits.titleBytesMax
            && !description.utf8.contains { $0 < 0x20 || $0 == 0x7F }
            && description.contains(where: \.isLetter)
    }
}

extension OnlineRetailCatalogue {
    package static func read(_ path: String, _ encoding: TextEncoding) throws -> Self {
        let file = try TableFile(path, encoding: encoding)
        return try read(file.input, FileAnalysis<OnlineRetailRows>(of: file.input))
    }
}
