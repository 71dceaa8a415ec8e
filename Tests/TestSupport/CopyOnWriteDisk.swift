import Foundation
import Glibc

/// A small btrfs file system in an image file, which stays mounted as long as this object lives.
///
/// When it is full, even overwriting a file fails.
package final class CopyOnWriteDisk: Sendable {
    package struct Failure: Error {
        package let command: String
    }

    /// Whether this process can make and mount a btrfs, which takes root and btrfs-progs.
    package static let isAvailable = (try? CopyOnWriteDisk()) != nil

    package let path = FileManager.default.temporaryDirectory
        .appending(path: "estoque-btrfs-\(UUID().uuidString)").path

    package init() throws {
        try shell(
            """
            trap 'rm -f "$1.image"' EXIT
            truncate -s 64M "$1.image" && mkfs.btrfs -q -m single "$1.image" && mkdir "$1" && mount -o loop,nodiscard "$1.image" "$1"
            """
        )
    }

    deinit {
        umount2(path, Int32(MNT_DETACH))
        rmdir(path)
    }

    /// Flushes all dirty pages, and then uses up all free space.
    package func fill() throws {
        // Each commit of the file system releases blocks that earlier writes have replaced.
        try shell(
            """
            sync -f "$1"
            for size in 1M 4k 4k 4k; do
                dd if=/dev/zero of="$1/ballast" bs=$size oflag=append conv=notrunc
                sync -f "$1"
            done
            """
        )
    }

    /// Deletes what `fill` wrote, and waits until the file system reports free space.
    package func free() throws {
        // Metadata stays short of space until a kernel thread has released the empty block groups.
        try shell(
            """
            rm "$1/ballast" || exit
            for attempt in $(seq 600); do
                btrfs filesystem sync "$1"
                [ "$(stat -f -c %a "$1")" = 0 ] || exit 0
                sleep 0.1
            done
            exit 1
            """
        )
    }

    private func shell(_ command: String) throws {
        let process = Process()
        process.executableURL = URL(filePath: "/bin/sh")
        process.arguments = ["-c", "exec >/dev/null 2>&1\n" + command, "sh", path]
        try process.run()
        process.waitUntilExit()
        guard process.terminationStatus == 0 else { throw Failure(command: command) }
    }
}
