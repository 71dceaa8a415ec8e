/// The usual names of columns and tables in English, Portuguese and Spanish, the likeliest first.
enum UsualNames {
    static let skus = words(
        """
        sku stockcode productcode itemcode itemnumber codproduto codigoproduto codigo code cod reference referencia ref
        """
    )
    /// The columns by which a row refers to a product, which hold either its id or its SKU.
    static let products = words(
        """
        productid itemid articleid produtoid productoid idproduto idproducto idarticulo idproduct product item produto \
        producto articulo
        """
    )
    static let keys = words(
        "id lineid movementid transid transactionid idmovimento seq sequence sequencia uuid guid"
    )
    static let quantities = words("quantity qty units quantidade qtde qtd cantidad")
    static let stocks = words("onhand stock balance instock saldo estoque existencia")
    static let units = words("unit uom unitofmeasure unidade unidad un")
    static let titles = words(
        "title name productname itemname description descricao nome descripcion nombre"
    )
    static let prices = words(
        "price unitprice saleprice sellprice pricesell preco precovenda valorunitario precio precioventa"
    )
    static let kinds = words("kind type movementtype tipo reason")
    static let documents = words("document receipt invoiceno invoice saleid ticket cupom documento")
    static let barcodes = words("barcode ean gtin upc codigobarras codbarras")
    static let times = words(
        "createdat soldat timestamp datetime time at date datahora data fechahora fecha"
    )
    static let locations = words(
        """
        locationid storeid shopid branchid location store shop branch lojaid idloja loja filial tiendaid tienda sucursal
        """
    )
    static let discontinued = words(
        "discontinued deleted isdeleted archived inactive inativo excluido descontinuado"
    )
    /// Parts of the names of tables.
    static let movementTables = words("mov diary journal kardex transaction history")
    static let salesTables = words("sale venda venta line")

    private static func words(_ text: String) -> [String] {
        text.split(separator: " ").map(String.init)
    }
}
