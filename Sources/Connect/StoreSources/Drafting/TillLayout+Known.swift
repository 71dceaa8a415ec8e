extension TillLayout {
    static let all = [openSourcePOS, uniCenta]

    /// An item's number is optional and need not be unique, and only a movement's comment says what caused it.
    private static let openSourcePOS = TillLayout(
        name: "Open Source Point of Sale",
        tables: [
            (
                "inventory",
                "trans_id trans_items trans_date trans_comment trans_location trans_inventory"
            ),
            ("items", "item_id item_number name unit_price pack_name stock_type deleted"),
            ("item_quantities", "item_id location_id quantity"),
            (
                "sales_items",
                "sale_id item_id quantity_purchased item_unit_price discount discount_type"
            ),
            ("stock_locations", "location_id location_name deleted"),
        ],
        locations:
            "SELECT location_id, location_name FROM {stock_locations} WHERE deleted = 0 ORDER BY 1",
        sections: """
            # An item's SKU is its number, or {store}-ID if it has none. Prices are the till's, with or without tax.
            [store.movements]
            query = '''
            SELECT m.trans_id AS id, m.trans_date, m.trans_inventory AS quantity,
              COALESCE(NULLIF(i.item_number, ''), CONCAT('{store}-', i.item_id)) AS sku,
              CASE WHEN m.trans_comment REGEXP '^(POS|Deleting sale) [0-9]+$' THEN 'sale'
                WHEN m.trans_comment REGEXP '^RECV [0-9]+$' THEN 'receipt' ELSE 'adjustment' END AS kind,
              CASE WHEN m.trans_comment REGEXP '^(POS|RECV|Deleting sale) [0-9]+$' THEN m.trans_comment END AS document,
              (SELECT AVG(CASE s.discount_type WHEN 0 THEN s.item_unit_price * (100 - s.discount) / 100
                  ELSE s.item_unit_price - s.discount END)
                FROM {sales_items} s
                WHERE m.trans_comment REGEXP '^(POS|Deleting sale) [0-9]+$' AND s.item_id = m.trans_items
                  AND s.sale_id = CAST(SUBSTRING_INDEX(m.trans_comment, ' ', -1) AS UNSIGNED)
                  AND ABS(s.quantity_purchased) = ABS(m.trans_inventory)) AS price
            FROM {inventory} m JOIN {items} i ON i.item_id = m.trans_items
            WHERE m.trans_id BETWEEN ? AND ? AND m.trans_location = :location
            ORDER BY m.trans_id LIMIT 1000'''
            signed = true
            kind = "kind"
            price = "price"
            document = "document"
            time = "trans_date"

            [store.balances]
            query = '''
            SELECT COALESCE(NULLIF(i.item_number, ''), CONCAT('{store}-', i.item_id)) AS sku, SUM(q.quantity) AS quantity
            FROM {item_quantities} q JOIN {items} i ON i.item_id = q.item_id
            WHERE q.location_id = :location AND i.stock_type = 0
            GROUP BY 1'''

            # An item is sold by weight, volume or length if its pack's name is kg, l or m.
            # Of several items with one number, the newest that isn't deleted describes the product.
            [store.products]
            query = '''
            SELECT COALESCE(NULLIF(i.item_number, ''), CONCAT('{store}-', i.item_id)) AS sku, i.name, i.unit_price, i.deleted,
              CASE WHEN i.item_number REGEXP '^[0-9]{8,14}$' THEN i.item_number END AS barcode,
              CASE WHEN LOWER(i.pack_name) IN ('kg', 'l', 'm') THEN i.pack_name END AS unit
            FROM {items} i
            WHERE i.stock_type = 0 AND NOT EXISTS (
              SELECT 1 FROM {items} o
              WHERE o.item_number = i.item_number AND o.item_number <> '' AND o.stock_type = 0
                AND (o.deleted < i.deleted OR o.deleted = i.deleted AND o.item_id > i.item_id))'''
            title = "name"
            price = "unit_price"
            barcode = "barcode"
            unit = "unit"
            discontinued = "deleted"
            """
    )

    /// Keys are UUIDs, prices are without tax, and a product has a balance for each set of attributes.
    private static let uniCenta = TillLayout(
        name: "uniCenta oPOS",
        tables: [
            ("stockdiary", "id datenew reason location product units price"),
            ("stockcurrent", "location product units"),
            ("products", "id reference code name pricesell taxcat isscale isservice"),
            ("taxes", "category custcategory parentid rate"),
            ("locations", "id name"),
        ],
        locations: "SELECT id, name FROM {locations} ORDER BY 1",
        sections: """
            # An item's SKU is its reference. Prices include the tax that a customer without a tax category pays.
            # The diary has no ticket number, but the lines of a ticket share their time.
            [store.movements]
            query = '''
            SELECT d.id, d.datenew, p.reference AS sku, d.units AS quantity,
              CASE d.reason WHEN -1 THEN 'sale' WHEN 2 THEN 'return' WHEN 1 THEN 'receipt' WHEN -3 THEN 'loss'
                ELSE 'adjustment' END AS kind,
              d.price * (1 + COALESCE((SELECT MAX(t.rate) FROM {taxes} t
                WHERE t.category = p.taxcat AND t.custcategory IS NULL AND t.parentid IS NULL), 0)) AS price
            FROM {stockdiary} d JOIN {products} p ON p.id = d.product
            WHERE d.datenew BETWEEN ? AND ? AND d.location = :location'''
            cursor = "datenew"
            key = ["id"]
            signed = true
            kind = "kind"
            price = "price"
            document = "datenew"

            [store.balances]
            query = '''
            SELECT p.reference AS sku, SUM(c.units) AS quantity
            FROM {stockcurrent} c JOIN {products} p ON p.id = c.product
            WHERE c.location = :location AND NOT p.isservice
            GROUP BY p.reference'''

            # A product that goes on the scale is taken to be sold by the kilogram.
            [store.products]
            query = '''
            SELECT p.reference AS sku, p.name, CASE WHEN LENGTH(p.code) >= 8 THEN p.code END AS barcode,
              CASE WHEN p.isscale THEN 'kg' END AS unit,
              p.pricesell * (1 + COALESCE((SELECT MAX(t.rate) FROM {taxes} t
                WHERE t.category = p.taxcat AND t.custcategory IS NULL AND t.parentid IS NULL), 0)) AS price
            FROM {products} p
            WHERE NOT p.isservice'''
            title = "name"
            price = "price"
            barcode = "barcode"
            unit = "unit"
            """
    )
}
