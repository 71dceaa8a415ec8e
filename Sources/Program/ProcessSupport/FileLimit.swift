import Glibc

/// The limit on the number of files and sockets that this process may have open.
package enum FileLimit {
    package static let usual = 65_536

    /// Raises the soft limit to `wanted`, or as far as the hard limit allows, and returns the resulting limit.
    ///
    /// Many systems start processes with a soft limit of only 1,024, for compatibility with old programs.
    package static func raise(to wanted: Int = usual) -> Int {
        let resource = __rlimit_resource_t(RLIMIT_NOFILE.rawValue)
        var limit = rlimit()
        guard getrlimit(resource, &limit) == 0 else { return 1_024 }
        if limit.rlim_cur < wanted, limit.rlim_cur < limit.rlim_max {
            var raised = limit
            raised.rlim_cur = min(rlim_t(wanted), limit.rlim_max)
            if setrlimit(resource, &raised) == 0 { limit = raised }
        }
        return Int(clamping: limit.rlim_cur)
    }
}
