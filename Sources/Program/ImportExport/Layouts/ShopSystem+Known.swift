extension ShopSystem {
    /// The systems that are recognized, in the order in which they are tried.
    static let known = [
        loyverse, lightspeedX, shopifyProducts, shopifyInventory, wooCommerce, magentoProducts,
        magentoSources, square, lightspeedR, nuvemshop, tiny, bling, prestaShopList, prestaShopFile,
        ownStock, ownProducts,
    ]

    private static let ownStock = ShopSystem(
        name: "Estoque's stock export",
        signature: ["SKU", "On hand|Físico", "On hand when exported|Físico na exportação"],
        columns: [
            .sku: "SKU", .location: "Location|Local", .quantity: "On hand|Físico",
            .book: "On hand when exported|Físico na exportação", .bookVersion: "Version|Versão",
            .withheld: "Reserved|Reservado|Damaged|Avariado",
        ]
    )

    private static let ownProducts = ShopSystem(
        name: "Estoque's product export",
        signature: [
            "SKU", "Name|Nome", "Name without options|Nome sem opções", "State|Situação",
        ],
        columns: [
            .sku: "SKU", .title: "Name|Nome", .price: "Price|Preço",
            .barcode: "Barcodes|Códigos de barras",
        ],
        meanings: [
            "Situação": "state", "Picture URL|URL da imagem": "image_url",
            "Pack barcodes|Códigos das caixas": "case_codes", "Variant of|Variante de": "product",
            "Name without options|Nome sem opções": "product_title",
        ],
        hasAllBarcodes: true,
        caveat: "its quantities, properties and former SKUs are not read"
    )

    private static let loyverse = ShopSystem(
        name: "Loyverse's item export",
        signature: ["Handle", "SKU|REF", "Sold by weight|Vendido por peso"],
        columns: [
            .handle: "Handle", .sku: "SKU|REF", .title: "Name|Nombre|Nome",
            .price:
                "Default price|Precio por defecto|Precio predeterminado|Preço padrão|Price|Precio|Preço",
            .cost: "Cost|Coste|Costo|Custo", .barcode: "Barcode|Código de barras",
            .optionName: "Option # name|Opción # nombre|Opção # nome",
            .optionValue: "Option # value|Opción # valor|Opção # valor",
            .storePrice: "Price [*]|Precio [*]|Preço [*]",
            .storeQuantity:
                "In stock [*]|En inventario [*]|En stock [*]|Em estoque [*]|Em stock [*]",
            .storeSells: "Available for sale [*]",
        ],
        traits: [
            .weighed: [["Sold by weight|Vendido por peso": ["y", "yes", "s", "si", "sim"]]],
            .untracked: [["Track stock": ["n"]]],
        ],
        noNumber: ["variable", "variável"]
    )

    private static let shopifyProducts = ShopSystem(
        name: "Shopify's product export",
        signature: ["Handle|URL handle", "Option1 Value", "Variant SKU|Variant Price|URL handle"],
        columns: [
            .handle: "Handle|URL handle", .sku: "Variant SKU|SKU", .title: "Title",
            .price: "Variant Price|Price", .cost: "Cost per item",
            .barcode: "Variant Barcode|Variant Barcodes|Barcode|Barcodes",
            .optionName: "Option# Name", .optionValue: "Option# Value",
            .quantity: "Variant Inventory Qty|Inventory quantity",
        ],
        traits: [
            // Only an export without `Status` marks its drafts in `Published`.
            .draft: [["Status|Published": ["draft", "archived", "unlisted", "false"]]],
            .untracked: [["Variant Inventory Tracker|Inventory tracker": [""]]],
        ],
        noOption: ["Default Title"]
    )

    private static let shopifyInventory = ShopSystem(
        name: "Shopify's inventory export",
        signature: ["Handle", "Option1 Value", "SKU", "COO|On hand|On hand (current)"],
        columns: [
            .handle: "Handle", .sku: "SKU", .title: "Title", .location: "Location",
            .optionName: "Option# Name", .optionValue: "Option# Value",
            .quantity: "On hand (new)|On hand (current)|On hand",
            .available: "Available (not editable)|Available",
            .withheld: "Committed (not editable)|Committed|Unavailable (not editable)|Unavailable",
            .lastBeforeStores: "COO",
        ],
        noOption: ["Default Title"],
        noNumber: ["not stocked"]
    )

    private static let wooCommerce = ShopSystem(
        name: "WooCommerce's product export",
        signature: [
            "ID", "Type|Tipo", "SKU|REF", "Published|Publicado|Parent",
            "Regular price|Precio normal|Preço normal|Preço promocional",
        ],
        columns: [
            .id: "ID", .sku: "SKU|REF", .title: "Name|Nombre|Nome",
            .price: "Regular price|Precio normal|Preço normal|Preço", .cost: "Cost of goods",
            .barcode: "GTIN, UPC, EAN, or ISBN|GTIN, UPC, EAN o ISBN|GTIN, UPC, EAN ou ISBN",
            .parent: "Parent|Superior|Ascendente|Produto ascendente|Pai",
            .optionName: "Attribute # name|Nombre del atributo #|Nome do atributo #",
            .optionValue: "Attribute # value(s)|Valor(es) del atributo #|Valores do atributo #",
            .quantity: "Stock|Inventario|Estoque",
        ],
        traits: [
            .group: [["Type|Tipo": ["variable", "variable-subscription", "grouped"]]],
            .draft: [["Published|Publicado": ["0", "-1"]]],
            .untracked: [["Stock|Inventario|Estoque": [""]]],
        ],
        idPrefix: "wc-",
        noNumber: ["parent"],
        groupsHoldStock: true,
        hasShortRows: true
    )

    private static let magentoProducts = ShopSystem(
        name: "Magento's product export",
        signature: ["sku", "product_type", "store_view_code|attribute_set_code"],
        columns: [
            .sku: "sku", .title: "name", .price: "price", .cost: "cost", .quantity: "qty",
            .barcode: "barcode|ean|ean13|gtin|upc|isbn", .extras: "additional_attributes",
            .variants: "configurable_variations", .optionLabels: "configurable_variation_labels",
            .translation: "store_view_code",
        ],
        traits: [
            .group: [["product_type": ["configurable", "grouped"]]],
            .draft: [["product_online": ["0", "2"]]],
            .untracked: [["manage_stock": ["0"], "use_config_manage_stock": ["0"]]],
            .outOfStock: [["is_in_stock": ["0"]]],
        ]
    )

    private static let magentoSources = ShopSystem(
        name: "Magento's stock source export",
        signature: ["source_code", "sku", "quantity"],
        columns: [.sku: "sku", .location: "source_code", .quantity: "quantity"],
        traits: [.outOfStock: [["status": ["0"]]]]
    )

    private static let square = ShopSystem(
        name: "Square's item library",
        signature: ["Token", "Item Name", "Variation Name"],
        columns: [
            .id: "Token", .handle: "Item Name", .sku: "SKU", .title: "Item Name", .price: "Price",
            .cost: "Default Unit Cost", .barcode: "GTIN", .variantName: "Variation Name",
            .optionName: "Option Name #", .optionValue: "Option Value #",
            .quantity: "New Quantity|Current Quantity", .storePrice: "Price *",
            .storeQuantity: "New Quantity *|Current Quantity *", .storeSells: "Enabled *",
        ],
        traits: [.draft: [["Archived": ["y"]], ["Sellable": ["n"]]]],
        idPrefix: "sq-",
        noOption: ["Regular"],
        noNumber: ["variable"]
    )

    private static let lightspeedX = ShopSystem(
        name: "Lightspeed's X-Series product export",
        signature: ["handle", "sku", "variant_option_one_value", "retail_price|supply_price"],
        columns: [
            .handle: "handle", .sku: "sku", .title: "name", .price: "retail_price",
            .cost: "supply_price", .optionName: "variant_option_#_name",
            .optionValue: "variant_option_#_value", .storeQuantity: "inventory_*",
            .part: "composite_sku",
        ],
        traits: [.draft: [["active": ["0"]]], .untracked: [["track_inventory": ["0"]]]],
        noOption: ["Default", "Default Title"]
    )

    private static let lightspeedR = ShopSystem(
        name: "Lightspeed's R-Series item export",
        signature: ["System ID", "Custom SKU", "Item", "Qty."],
        columns: [
            .id: "System ID", .sku: "Custom SKU", .title: "Item", .price: "Price",
            .cost: "Default Cost", .barcode: "EAN|UPC", .quantity: "Qty.",
        ]
    )

    private static let nuvemshop = ShopSystem(
        name: "Nuvemshop's product export",
        signature: ["Identificador URL|Identificador de URL", "Nome|Nombre", "SKU"],
        columns: [
            .handle: "Identificador URL|Identificador de URL", .sku: "SKU", .title: "Nome|Nombre",
            .price: "Preço|Precio", .cost: "Custo|Costo", .barcode: "Código de barras",
            .optionName: "Nome da variação #|Nombre de propiedad #",
            .optionValue: "Valor da variação #|Valor de propiedad #", .quantity: "Estoque|Stock",
        ],
        traits: [
            .draft: [
                ["Exibir na loja|Mostrar en tienda": ["nao", "no"]], ["Visibilidade": ["oculto"]],
            ],
            .untracked: [["Estoque|Stock": ["", "-"]]],
        ]
    )

    private static let tiny = ShopSystem(
        name: "Tiny's product export",
        signature: ["Código (SKU)", "Descrição", "Tipo do produto", "Código do pai"],
        columns: [
            .id: "ID", .sku: "Código (SKU)", .title: "Descrição", .price: "Preço",
            .cost: "Preço de custo", .barcode: "GTIN/EAN", .parent: "Código do pai",
            .optionList: "Variações", .quantity: "Estoque",
        ],
        traits: [
            .group: [["Tipo do produto": ["v"]]],
            .draft: [
                ["Situação": ["inativo", "excluido"]], ["Permitir inclusão nas vendas": ["nao"]],
            ],
            // A kit's units are those of its parts, which have rows of their own.
            .untracked: [["Tipo do produto": ["k"]]],
        ],
        meanings: ["Localização": ""],
        idPrefix: "tiny-",
        pairSigns: ("||", ":")
    )

    private static let bling = ShopSystem(
        name: "Bling's product export",
        signature: ["Código", "Descrição", "Produto Variação", "Código Pai"],
        columns: [
            .id: "ID", .sku: "Código", .title: "Descrição", .price: "Preço",
            .cost: "Preço de custo|Preço de Compra", .barcode: "GTIN/EAN", .parent: "Código Pai",
            .optionList: "Descrição", .quantity: "Estoque",
        ],
        traits: [.draft: [["Situação": ["inativo", "excluido"]]]],
        meanings: ["Localização|Unidade de Medida": ""],
        idPrefix: "bling-",
        pairSigns: (";", ":"),
        unmarked: .kits
    )

    /// Its column `Status` is not read, because PrestaShop fills it from something other than the product's status.
    private static let prestaShopList = ShopSystem(
        name: "PrestaShop's product list",
        signature: ["Product ID", "Name", "Reference", "Price (tax incl.)|Final price"],
        columns: [
            .id: "Product ID", .sku: "Reference", .title: "Name",
            .price: "Price (tax incl.)|Final price", .quantity: "Quantity",
        ],
        idPrefix: "ps-",
        unmarked: .disabled,
        caveat: "it has no combinations"
    )

    private static let prestaShopFile = ShopSystem(
        name: "PrestaShop's product file",
        signature: ["Active (0/1)", "Name", "Reference #"],
        columns: [
            .id: "Product ID|ID", .sku: "Reference #", .title: "Name",
            .price: "Price tax included|Price tax incl.", .cost: "Wholesale price|Cost price",
            .barcode: "EAN13|UPC", .quantity: "Quantity",
        ],
        traits: [
            .draft: [
                ["Active (0/1)": ["0"]],
                ["Available for order (0 = No, 1 = Yes)|Available for order": ["0"]],
            ]
        ],
        idPrefix: "ps-",
        caveat: "it has no combinations"
    )
}
