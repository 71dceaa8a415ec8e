import CProgram

/// The version of this build of Estoque.
package enum ProgramVersion {
    package static let text = String(cString: estoque_version())
}
