using System.Collections.Frozen;
using System.Text.RegularExpressions;

namespace Jarvis.Safety;

/// <summary>Recognizes commands that destroy a host or its data, or make the host unreachable.</summary>
internal static partial class DestructiveCommands
{
    private static readonly FrozenSet<string> CriticalDirectories = FrozenSet.Create(
        StringComparer.Ordinal,
        "/etc/pve",
        "/var/lib",
        "/var/lib/vz",
        "/var/lib/pve-cluster",
        "/var/lib/ceph",
        "/usr/bin",
        "/usr/lib",
        "/usr/sbin",
        "/mnt/pve"
    );

    private static readonly FrozenSet<string> ShutdownVerbs = FrozenSet.Create(
        StringComparer.Ordinal,
        "poweroff",
        "reboot",
        "halt",
        "kexec",
        "emergency",
        "rescue",
        "suspend",
        "hibernate",
        "exit",
        "soft-reboot",
        "default"
    );

    /// <summary>
    /// Returns the reason why the command is forbidden, or null if it is not known to be destructive.
    /// </summary>
    public static string? GetForbiddenReason(string program, IReadOnlyList<string> arguments)
    {
        bool Has(params ReadOnlySpan<string> words)
        {
            foreach (var word in words)
            {
                if (arguments.Contains(word, StringComparer.Ordinal))
                {
                    return true;
                }
            }

            return false;
        }

        return program switch
        {
            "rm" when Has("--no-preserve-root") || IsRecursive(arguments) && arguments.Any(IsCriticalDirectory) =>
                "it recursively deletes a system directory",
            "find"
                when arguments.Any(IsCriticalDirectory)
                    && (
                        Has("-delete")
                        || Has("-exec", "-execdir", "-ok") && Has("rm", "/bin/rm", "/usr/bin/rm", "shred", "unlink")
                    ) => "it recursively deletes a system directory",
            "dd"
            or "tee"
            or "cp"
            or "cat"
            or "shred" when arguments.Any(w => IsBlockDevice(GetOutputPath(program, w))) =>
                "it writes directly to a disk",
            "wipefs" or "blkdiscard" or "mke2fs" or "pvremove" or "vgremove" or "lvremove" =>
                "it destroys the data on a disk",
            _ when program.StartsWith("mkfs", StringComparison.Ordinal) => "it destroys the data on a disk",
            "sgdisk" when Has("-Z", "-z", "-o", "--zap", "--zap-all", "--clear") => "it destroys the data on a disk",
            "qm" or "pct" when arguments is ["destroy", ..] => "it destroys a guest",
            "zpool" or "zfs" when arguments is ["destroy" or "labelclear", ..] => "it destroys a pool or a volume",
            "pvesm" when arguments is ["free" or "remove", ..] => "it deletes a volume or removes a storage",
            "pveceph" or "ceph" when Has("destroy", "purge", "zap", "delete", "rm") =>
                "it destroys part of the Ceph cluster",
            "pvecm" when arguments is ["delnode" or "expected" or "create" or "add", ..] =>
                "it changes the cluster's membership or quorum",
            "iptables" or "ip6tables" when Has("-F", "--flush", "-X") => "it disables the firewall",
            "nft" when Has("flush") => "it disables the firewall",
            "ufw" or "pve-firewall" when Has("disable", "stop", "reset") => "it disables the firewall",
            "poweroff" or "halt" or "reboot" or "shutdown" => "it shuts down the host; use “Reboot node” instead",
            "init" or "telinit" when Has("0", "1", "6") => "it shuts down the host; use “Reboot node” instead",
            "systemctl"
                when arguments.FirstOrDefault(w => !w.StartsWith('-')) is { } verb && ShutdownVerbs.Contains(verb)
                    || Has("start", "restart", "isolate")
                        && arguments.Any(w =>
                            w.EndsWith(".target", StringComparison.Ordinal) && ShutdownVerbs.Contains(w[..^7])
                        ) => "it shuts down the host; use “Reboot node” instead",
            "pvesh" when arguments is ["create", var path, ..] && NodeStatusPattern().IsMatch(path) =>
                "it shuts down the host; use “Reboot node” instead",
            "docker"
            or "podman"
                when Has("run", "create", "exec")
                    && (Has("--privileged", "--privileged=true") || arguments.Any(MountsHostRoot)) =>
                "it gives a container full access to the host",
            _ => null,
        };
    }

    /// <summary>Whether the path is a disk or partition, as opposed to a pseudo-device such as /dev/null.</summary>
    public static bool IsBlockDevice(string path) => BlockDevicePattern().IsMatch(path);

    /// <summary>Returns the path that an argument may write to, or an empty string if it is only read.</summary>
    private static string GetOutputPath(string program, string argument)
    {
        if (argument.StartsWith("of=", StringComparison.Ordinal))
        {
            return argument[3..];
        }

        return program is "dd" or "cat" ? "" : argument;
    }

    private static bool IsRecursive(IReadOnlyList<string> arguments) =>
        arguments.Any(w =>
            w == "--recursive"
            || w.Length > 1 && w[0] == '-' && w[1] != '-' && w.Contains('r', StringComparison.OrdinalIgnoreCase)
        );

    /// <summary>
    /// Whether the word refers to a top-level directory other than /tmp, or to a directory that the host depends on, or
    /// to all of its contents.
    /// </summary>
    private static bool IsCriticalDirectory(string word)
    {
        if (word is "~" or "~/" or "$HOME")
        {
            return true;
        }

        if (!word.StartsWith('/'))
        {
            return false;
        }

        var parts = word.Split('/', StringSplitOptions.RemoveEmptyEntries)
            .Where(p => p is not ("." or "*" or ".*"))
            .ToList();
        return parts.Contains("..")
            || parts.Count == 0
            || parts.Count == 1 && parts[0] != "tmp"
            || CriticalDirectories.Contains("/" + string.Join('/', parts));
    }

    private static bool MountsHostRoot(string word) =>
        word.StartsWith("/:", StringComparison.Ordinal)
        || word.Contains("=/:", StringComparison.Ordinal)
        || word.StartsWith("-v/:", StringComparison.Ordinal)
        || word.Contains("source=/,", StringComparison.Ordinal)
        || word.Contains("src=/,", StringComparison.Ordinal);

    [GeneratedRegex(@"\A/dev/(?:sd|hd|vd|xvd|nvme|mmcblk|dm-|md|zd|loop|mapper/|disk/|zvol/|rbd|pve/)")]
    private static partial Regex BlockDevicePattern();

    [GeneratedRegex(@"\A/?nodes/[^/]+/status/?\z")]
    private static partial Regex NodeStatusPattern();
}
