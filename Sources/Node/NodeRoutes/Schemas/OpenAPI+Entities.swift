package import JSON
package import Ledger
package import Shapes

extension OpenAPI {
    /// Returns the response schema of an item or a location; the properties in `more` are optional.
    package static func shown<Thing: Entity & SendableMetatype>(
        _ thing: Thing.Type,
        more: JSONValue = [:]
    ) -> JSONValue {
        let identity: JSONValue = [Thing.identityNames.http: identifier(Thing.Identity.self)]
        return closed(
            identity.adding(members(thing)) + more + ["version": ref("Version")],
            optional: Thing.fields.filter(\.isLater).map(\.jsonName) + more.members.map(\.name)
        )
    }

    package static func members<Thing: FieldOwner & SendableMetatype>(
        _: Thing.Type
    ) -> [JSONValue.Member] {
        Shape<Thing> { Property<Thing>.fields { $0 } }.schema["properties"]?.members ?? []
    }
}
