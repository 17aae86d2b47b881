using System.Collections.Frozen;
using System.Text.RegularExpressions;

namespace Jarvis.Safety;

/// <summary>What destroys a host or what it holds, or takes it away from who works on it.</summary>
internal static partial class HostDamage
{
    private static readonly FrozenSet<string> Deep = FrozenSet.Create(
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

    private static readonly FrozenSet<string> PowerOff = FrozenSet.Create(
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

    /// <summary>Why the program is never run so from here; null when nothing is known against it.</summary>
    public static string? Of(string program, IReadOnlyList<string> given)
    {
        bool Has(params ReadOnlySpan<string> words)
        {
            foreach (var word in words)
            {
                if (given.Contains(word, StringComparer.Ordinal))
                {
                    return true;
                }
            }

            return false;
        }

        return program switch
        {
            "rm" when Has("--no-preserve-root") || Recursive(given) && given.Any(IsWhole) =>
                "it deletes a whole tree of the host",
            "find"
                when given.Any(IsWhole)
                    && (
                        Has("-delete")
                        || Has("-exec", "-execdir", "-ok") && Has("rm", "/bin/rm", "/usr/bin/rm", "shred", "unlink")
                    ) => "it deletes a whole tree of the host",
            "dd"
            or "tee"
            or "cp"
            or "cat"
            or "shred"
                when given.Any(w =>
                    IsDevice(
                        w.StartsWith("of=", StringComparison.Ordinal) ? w[3..]
                        : program is "dd" or "cat" ? ""
                        : w
                    )
                ) => "it writes onto a disk",
            "wipefs" or "blkdiscard" or "mke2fs" or "pvremove" or "vgremove" or "lvremove" =>
                "it destroys what a disk holds",
            _ when program.StartsWith("mkfs", StringComparison.Ordinal) => "it destroys what a disk holds",
            "sgdisk" when Has("-Z", "-z", "-o", "--zap", "--zap-all", "--clear") => "it destroys what a disk holds",
            "qm" or "pct" when given is ["destroy", ..] => "it destroys a guest",
            "zpool" or "zfs" when given is ["destroy" or "labelclear", ..] => "it destroys a pool or a volume",
            "pvesm" when given is ["free" or "remove", ..] => "it destroys a volume or takes a storage away",
            "pveceph" or "ceph" when Has("destroy", "purge", "zap", "delete", "rm") =>
                "it destroys a part of the storage cluster",
            "pvecm" when given is ["delnode" or "expected" or "create" or "add", ..] =>
                "it changes who belongs to the cluster, or what counts as its majority",
            "iptables" or "ip6tables" when Has("-F", "--flush", "-X") => "it takes the firewall away",
            "nft" when Has("flush") => "it takes the firewall away",
            "ufw" or "pve-firewall" when Has("disable", "stop", "reset") => "it takes the firewall away",
            "poweroff" or "halt" or "reboot" or "shutdown" => "it stops the host; reboot_node restarts one",
            "init" or "telinit" when Has("0", "1", "6") => "it stops the host; reboot_node restarts one",
            "systemctl"
                when given.FirstOrDefault(w => !w.StartsWith('-')) is { } verb && PowerOff.Contains(verb)
                    || Has("start", "restart", "isolate")
                        && given.Any(w =>
                            w.EndsWith(".target", StringComparison.Ordinal) && PowerOff.Contains(w[..^7])
                        ) => "it stops the host; reboot_node restarts one",
            "pvesh" when given is ["create", var path, ..] && NodeStatus().IsMatch(path) =>
                "it stops the host; reboot_node restarts one",
            "docker"
            or "podman"
                when Has("run", "create", "exec") && (Has("--privileged", "--privileged=true") || given.Any(HasHost)) =>
                "it gives a container the whole host",
            _ => null,
        };
    }

    /// <summary>A disk, or a part of one; not what merely looks like a device.</summary>
    public static bool IsDevice(string path) => Disk().IsMatch(path);

    private static bool Recursive(IReadOnlyList<string> given) =>
        given.Any(w =>
            w == "--recursive"
            || w.Length > 1 && w[0] == '-' && w[1] != '-' && w.Contains('r', StringComparison.OrdinalIgnoreCase)
        );

    /// <summary>A top folder but /tmp, or one that the host cannot be without, itself or all that is in it.</summary>
    private static bool IsWhole(string word)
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
            || Deep.Contains("/" + string.Join('/', parts));
    }

    private static bool HasHost(string word) =>
        word.StartsWith("/:", StringComparison.Ordinal)
        || word.Contains("=/:", StringComparison.Ordinal)
        || word.StartsWith("-v/:", StringComparison.Ordinal)
        || word.Contains("source=/,", StringComparison.Ordinal)
        || word.Contains("src=/,", StringComparison.Ordinal);

    [GeneratedRegex(@"\A/dev/(?:sd|hd|vd|xvd|nvme|mmcblk|dm-|md|zd|loop|mapper/|disk/|zvol/|rbd|pve/)")]
    private static partial Regex Disk();

    [GeneratedRegex(@"\A/?nodes/[^/]+/status/?\z")]
    private static partial Regex NodeStatus();
}
