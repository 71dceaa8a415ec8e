/// The column names with which another system exports its products or its stock.
///
/// Each list has the names of one column in the form of `ColumnName.simplified`, most likely first. In the names of
/// options, `#` stands for the option's number.
struct ShopSystem: Sendable {
    /// The way in which a file connects a product's variants.
    enum Grouping: Sendable {
        /// The variants share a handle, and only the first row has the title and the names of the options.
        case handle
        /// A product has a row of its own, to which its variants refer by id or SKU.
        case parent
        /// A product has a row of its own, which lists its variants and their options.
        case list
    }

    var name: String
    /// The columns by which the export is recognized, all of which it must have.
    var signature: [[String]]
    var grouping = Grouping.handle
    /// The product's handle or id.
    var key: [String] = []
    var sku = ["sku"]
    var title: [String] = []
    var price: [String] = []
    var barcode: [String] = []
    var optionName = ["option#name"]
    var optionValue = ["option#value"]
    /// The columns with the stock on hand, of which the first that has a value counts.
    var quantity: [String] = []
    var location: [String] = []
    var type: [String] = []
    /// The column with a variant's product, or with a product's variants, according to `grouping`.
    var relatives: [String] = []
    /// The column with the display names of a product's options, as `code=name` pairs.
    var optionLabels: [String] = []
    /// The column that says whether a product is sold by weight.
    var isWeighed: [String] = []
    /// The column that marks a row as a translation of another.
    var view: [String] = []
    /// The column with further fields, as `name=value` pairs.
    var extras: [String] = []
    /// The column that says whether a product is on sale, and its values that say no.
    var status: (column: [String], inactive: Set<String>) = ([], [])
    /// The columns that appear once for each store, as `Price [Store]`.
    var storePrice: [String] = []
    var storeQuantity: [String] = []
    /// The column after which each further one is a location's stock, if there is no location column.
    var lastBeforeStores: [String] = []

    /// The systems that are recognized, in the order in which they are tried.
    static let all = [
        ShopSystem(
            name: "Loyverse's item export",
            signature: [["handle"], ["sku", "ref"], ["soldbyweight", "vendidoporpeso"]],
            key: ["handle"],
            sku: ["sku", "ref"],
            title: ["name", "nombre", "nome"],
            price: [
                "defaultprice", "preciopordefecto", "preciopredeterminado", "precopadrao", "price",
                "precio", "preco",
            ],
            barcode: ["barcode", "codigodebarras"],
            optionName: ["option#name", "opcion#nombre", "opcao#nome"],
            optionValue: ["option#value", "opcion#valor", "opcao#valor"],
            isWeighed: ["soldbyweight", "vendidoporpeso"],
            storePrice: ["price", "precio", "preco"],
            storeQuantity: ["instock", "eninventario", "enstock", "emestoque", "emstock"]
        ),
        ShopSystem(
            name: "Shopify's product export",
            signature: [
                ["handle", "urlhandle"], ["option1value"],
                ["variantsku", "variantprice", "urlhandle"],
            ],
            key: ["handle", "urlhandle"],
            sku: ["variantsku", "sku"],
            title: ["title"],
            price: ["variantprice", "price"],
            barcode: ["variantbarcode", "variantbarcodes", "barcode", "barcodes"],
            quantity: ["variantinventoryqty", "inventoryquantity"],
            status: (["status"], ["draft", "archived"])
        ),
        ShopSystem(
            name: "Shopify's inventory export",
            signature: [
                ["handle"], ["option1value"], ["sku"], ["coo", "onhand", "onhandcurrent"],
            ],
            key: ["handle"],
            title: ["title"],
            quantity: ["onhandnew", "onhandcurrent", "onhand", "available"],
            location: ["location"],
            lastBeforeStores: ["coo"]
        ),
        ShopSystem(
            name: "WooCommerce's product export",
            signature: [
                ["id"], ["type", "tipo"], ["sku", "ref"], ["published", "publicado", "parent"],
                ["regularprice", "precionormal", "preconormal", "precopromocional"],
            ],
            grouping: .parent,
            key: ["id"],
            sku: ["sku", "ref"],
            title: ["name", "nombre", "nome"],
            price: ["regularprice", "precionormal", "preconormal", "preco"],
            barcode: ["gtinupceanorisbn", "gtinupceanoisbn", "gtinupceanouisbn"],
            optionName: ["attribute#name", "nombredelatributo#", "nomedoatributo#"],
            optionValue: ["attribute#values", "valoresdelatributo#", "valoresdoatributo#"],
            quantity: ["stock", "inventario", "estoque"],
            type: ["type", "tipo"],
            relatives: ["parent", "superior", "ascendente", "produtoascendente", "pai"],
            status: (["published", "publicado"], ["0", "-1"])
        ),
        ShopSystem(
            name: "Magento's product export",
            signature: [["sku"], ["producttype"], ["storeviewcode", "attributesetcode"]],
            grouping: .list,
            title: ["name"],
            price: ["price"],
            quantity: ["qty"],
            type: ["producttype"],
            relatives: ["configurablevariations"],
            optionLabels: ["configurablevariationlabels"],
            view: ["storeviewcode"],
            extras: ["additionalattributes"],
            status: (["productonline"], ["0", "2"])
        ),
        ShopSystem(
            name: "Magento's stock source export",
            signature: [["sourcecode"], ["sku"], ["quantity"]],
            grouping: .list,
            quantity: ["quantity"],
            location: ["sourcecode"]
        ),
    ]
}
