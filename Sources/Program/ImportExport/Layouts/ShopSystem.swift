/// The layout in which a system exports its products or its stock; ``known`` lists them.
///
/// Column names are compared without case, accents and punctuation.
struct ShopSystem: Sendable {
    /// The names that one column may have, separated by `|`, most likely first.
    typealias Names = String
    /// The columns that a row must all match, each with its values in lower case and without accents.
    typealias Condition = [Names: Set<String>]

    /// The meaning of a column.
    ///
    /// Where a user can choose another column, the raw value is the standard name.
    enum Role: String, Sendable {
        case sku, title, price, location
        /// Of several columns, the first that has a value counts, also for ``cost`` and ``quantity``.
        case barcode = "barcodes"
        case cost = "unit_cost"
        /// The units on hand.
        case quantity = "opening"
        /// The units on hand that are for sale.
        case available
        /// The units on hand that are not for sale, as the sum of all such columns.
        case withheld
        /// The units on hand and the level's version at the time of the export, which make it a count where
        /// ``quantity`` was edited.
        case book, bookVersion
        /// The system's own id of a row, which gives a missing SKU.
        case id
        /// The text that all variants of a product share; only the first of them may have the title.
        case handle
        /// A variant's reference to the row of its product, by SKU or as `id:ID`.
        case parent
        /// A product's list of its variants, separated by `|`, each as pairs with its `sku` and options.
        case variants
        /// The display names of the options in ``variants``, as pairs.
        case optionLabels
        /// The name and the value of each option, with `#` for its number.
        case optionName, optionValue
        /// All options of a variant that has a ``parent``, as pairs.
        case optionList
        /// The name of a variant that has no options.
        case variantName
        /// Further fields as pairs, which may have the barcode and the cost.
        case extras
        /// The SKU of a part, in a further row of the bundle that contains it.
        case part
        /// The language of a row that only translates another.
        case translation
        /// The columns that appear once for each store, with `*` for its name.
        case storePrice, storeQuantity, storeSells
        /// The column after which each further one is a store's stock, if there is no ``location``.
        case lastBeforeStores
    }

    /// A property of a row that decides how it is imported.
    enum Trait: Sendable {
        /// The row groups other products, and is not itself on a shelf.
        case group
        /// The product is a draft or is disabled, and so are its variants.
        case draft
        /// The system doesn't count the item's own units, so its quantity is arbitrary.
        case untracked
        /// The system doesn't sell the row's units, whatever their number.
        case outOfStock
        case weighed
    }

    /// A kind of row whose quantity must not go on sale.
    enum UnmarkedRows: String, Sendable {
        case kits
        case disabled = "disabled products"
    }

    var name: String
    /// The columns by which the export is recognized, all of which it must have.
    var signature: [Names]
    var columns: [Role: Names]
    /// The conditions of each trait, of which a row must meet one.
    var traits: [Trait: [Condition]] = [:]
    /// The standard names of further columns; an empty one is for a column that only looks like a standard one.
    var meanings: [Names: String] = [:]
    /// The start of the SKU that is made from a row's ``Role/id``; it must never change.
    var idPrefix = ""
    /// The texts between pairs, and between a pair's name and its value.
    var pairSigns = (between: ",", within: "=")
    /// The option values that stand for none, unless the product has other variants.
    var noOption: Set<String> = []
    /// The texts, in lower case, that stand for no price or no quantity.
    var noNumber: Set<String> = []
    /// Whether a group's quantity is stock that its variants share, and not just their sum.
    var groupsHoldStock = false
    /// Whether a row may lack the last columns, as in an export that is written in pages.
    var hasShortRows = false
    /// Whether a row has all of its item's barcodes, which then replace the present ones.
    var hasAllBarcodes = false
    /// The rows that the export doesn't tell from the others, so that the user must rule them out.
    var unmarked: UnmarkedRows?
    /// A limit of the export that the user must know.
    var caveat: String?
}
