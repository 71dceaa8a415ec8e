import Ledger
import SQLiteSupport
import TestSupport
import Testing

@testable import LedgerDatabase
@testable import LedgerQueries

/// Tests that searches find variants by their options and their product's title.
struct OptionSearchTests {
    private let directory: TemporaryDirectory
    private var twin: Twin

    init() throws {
        directory = try TemporaryDirectory()
        twin = try Twin(directory.database())
        try put("cam-1", "Camiseta básica", "Cor=Branca|Tamanho=M", of: "Camiseta básica")
        try put("cam-2", "Camiseta básica", "Cor=Preta|Tamanho=M", of: "Camiseta básica")
        try put("cal-1", "Reta", "Cor=Preto|Tamanho=38", of: "Calça jeans")
        try put("cal-2", "Reta", #"Cor="Índigo"\|Tamanho=40"#, of: "Calça jeans")
        try put("bolo", "Bolo de milho", "", of: "")
    }

    private mutating func put(
        _ sku: String,
        _ title: String,
        _ options: String,
        of productTitle: String
    ) throws {
        var edit = UpsertItem(sku: SKU(unchecked: sku), title: title)
        // Only an edit with a mask clears fields, and it creates no item.
        if twin.memory.itemKey(edit.sku) != nil {
            edit.fields = [.title, .product, .productTitle, .options]
        }
        edit.product = productTitle.isEmpty ? "" : String(sku.prefix(3))
        edit.productTitle = productTitle
        edit.options = try #require([Attribute](optionsText: options))
        try twin.run(edit.command)
        try twin.settle()
    }

    private func skus(
        _ text: String,
        _ change: (inout ItemSearch) -> Void = { _ in }
    ) throws -> [String] {
        var query = ItemSearch(text: text)
        change(&query)
        return try ItemSearcher(twin.file.openReader()).search(query).page.items.map(\.sku.text)
    }

    @Test(arguments: [
        ("camiseta preta", ["cam-2"]), ("jeans 40", ["cal-2"]), ("indigo reta calc", ["cal-2"]),
        ("camiseta 40", []), ("tamanho", []),
    ])
    func `plain, sorted and grouped searches match options and product titles`(
        text: String,
        expected: [String]
    ) throws {
        #expect(try skus(text) == expected)
        #expect(try skus(text) { $0.sort = .price } == expected)
        #expect(try skus(text) { ($0.groupsProducts, $0.isForgiving) = (true, true) } == expected)
    }

    @Test(arguments: [
        ("calças pretas", ["cal-1"]), ("camiseta branco", ["cam-1"]), ("camiseta brnca", ["cam-1"]),
    ])
    func `a forgiving search matches an option in the other gender, or with a typo`(
        text: String,
        expected: [String]
    ) throws {
        #expect(try skus(text) { $0.isForgiving = true } == expected)
    }

    @Test mutating func `a title is not matched in the other gender`() throws {
        try put("bola", "Bola de praia", "", of: "")
        #expect(try skus("bola") { $0.isForgiving = true } == ["bola"])
    }

    @Test mutating func `the index follows edits that leave the title alone`() throws {
        try put("cam-2", "Camiseta básica", "Cor=Verde|Tamanho=M", of: "Camiseta básica")
        try put("cal-1", "Reta", "", of: "")
        #expect(try skus("camiseta verde") == ["cam-2"])
        #expect(try skus("pret") == [])
        #expect(try skus("jeans") == ["cal-2"])
    }

    @Test func `an index of titles alone is replaced when the database is opened`() throws {
        try twin.writer.connection.execute(
            """
            DROP TRIGGER item_search_insert; DROP TRIGGER item_search_update;
            DROP TABLE item_search; DROP VIEW item_words;
            CREATE VIRTUAL TABLE item_search USING fts5(title, content = 'item', content_rowid = 'key');
            CREATE TRIGGER item_search_insert AFTER INSERT ON item BEGIN SELECT 1; END;
            CREATE TRIGGER item_search_update AFTER UPDATE OF title ON item BEGIN SELECT 1; END;
            INSERT INTO item_search (item_search) VALUES ('rebuild');
            """
        )
        #expect(try skus("jeans 40") == [])
        try twin.file.prepare(verifying: true)
        #expect(try skus("jeans 40") == ["cal-2"])
        #expect(try skus("bolo") == ["bolo"])
    }

    @Test func `options that an older release wrote are indexed when the database is opened`()
        throws
    {
        // Such a release writes the fields after the item, and doesn't maintain `indexed_requests`.
        try twin.writer.connection.execute(
            """
            UPDATE item_field SET value = 'Cor=Verde' WHERE item = 1 AND name = 'options';
            DELETE FROM indexed_requests;
            """
        )
        try twin.file.prepare()
        #expect(try skus("camiseta verde") == ["cam-1"])
        #expect(try skus("branca") == [])
    }
}
