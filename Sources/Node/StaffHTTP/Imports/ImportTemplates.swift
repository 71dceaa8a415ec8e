extension StaffHandler {
    /// The template of each kind of file; the examples of each continue those of the others.
    static let importTemplates = [
        "products": [
            "Code,Name,Colour,Size,Price,Cost,Barcode,Unit,Category,Quantity",
            "example-tee-m,Example T-shirt,Blue,M,15.00,6.00,,piece,Clothes,4",
            "example-tee-l,Example T-shirt,Blue,L,15.00,6.00,,piece,Clothes,2",
        ],
        "items": [
            "sku,title,price,currency,barcodes,image_url,attribute:colour,unit,product,product_title,options",
            "example-mug,Example mug,6.90,EUR,,,white,piece,example-mugs,Example mugs,Size=Large",
        ],
        "locations": [
            "id,name,kind,sells_online,address,time_zone",
            "example-store,Example store,store,yes,,Europe/Lisbon",
        ],
        "offers": ["sku,location,price,currency", "example-mug,example-store,7.50,EUR"],
        "stock": ["sku,location,receive,document", "example-mug,example-store,12,delivery-1"],
        "reservations": [
            "reservation,owner,sku,location,quantity,ttl",
            "example-hold,customer:ana,example-mug,example-store,1,1d",
        ],
        "suppliers": [
            "supplier,name,tax_id,contact,currency,lead_days,tolerance",
            "example-supplier,Example supplier,,orders@example.com,EUR,5,10",
        ],
        "supplier-items": [
            "supplier,sku,code,pack_size,pack_cost", "example-supplier,example-mug,MUG-6,6,18.00",
        ],
        "minmax": ["sku,location,minimum,maximum", "example-mug,example-store,6,24"],
        "purchase-orders": [
            "order,supplier,location,sku,quantity,unit_cost,state,expected,note",
            "example-order,example-supplier,example-store,example-mug,12,3.00,draft,,",
        ],
        "opening-costs": ["sku,location,unit_cost,currency", "example-mug,example-store,3.00,EUR"],
    ].mapValues { (lines: [String]) in lines.joined(separator: "\r\n") + "\r\n" }
}
