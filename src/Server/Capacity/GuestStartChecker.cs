using Jarvis.Proxmox;
using Jarvis.Server.Clusters.State;
using GuestType = Jarvis.Server.Clusters.State.GuestType;

namespace Jarvis.Server.Capacity;

/// <summary>Predicts whether a guest of the failed node can start on another node.</summary>
internal sealed class GuestStartChecker(NodeLossInput input)
{
    private static readonly string[] DevicePrefixes = ["hostpci", "usb", "dev", "virtiofs"];

    /// <summary>Returns <c>Restarts</c> with an optional caveat, or <c>Down</c> or <c>Unknown</c> with the reason.</summary>
    public (RecoveryOutcome Outcome, string? Reason) Check(GuestView guest, string node)
    {
        if (!input.Configs.TryGetValue(guest.Vmid, out var config))
        {
            return (RecoveryOutcome.Unknown, "the configuration could not be read");
        }

        // The outcomes are declared from worst to best.
        return CheckDisks(guest, node, config)
            .Concat(CheckHost(guest, node, config))
            .Where(result => result.Reason is not null)
            .OrderBy(result => result.Outcome)
            .FirstOrDefault((RecoveryOutcome.Restarts, null));
    }

    /// <summary>A relocation is an offline migration, which fails if a disk is missing on the source node.</summary>
    public bool CanRelocateFrom(GuestView guest, string node) =>
        CheckDisks(guest, node, input.Configs[guest.Vmid]).All(result => result.Outcome is not RecoveryOutcome.Down);

    private IEnumerable<(RecoveryOutcome Outcome, string? Reason)> CheckDisks(
        GuestView guest,
        string node,
        GuestHardware config
    ) =>
        config
            .Disks.Where(disk => !disk.Key.StartsWith("unused", StringComparison.Ordinal))
            .Select(disk => CheckDisk(guest, node, disk.Key, disk.Value));

    private (RecoveryOutcome Outcome, string? Reason) CheckDisk(
        GuestView guest,
        string node,
        string key,
        PropertyString disk
    )
    {
        var volume = disk["volume"] ?? disk["file"] ?? "none";
        if (volume.StartsWith('/'))
        {
            return disk["shared"] == "1"
                ? (RecoveryOutcome.Restarts, null)
                : (RecoveryOutcome.Unknown, $"{key} uses a host path that must also exist on {node}");
        }

        if (volume.Split(':', 2) is not [var name, var file])
        {
            return (RecoveryOutcome.Restarts, null);
        }

        var storages = input.View.Storages.Where(s => !s.Missing && s.Name == name).ToList();
        if (storages.Count == 0)
        {
            return (RecoveryOutcome.Unknown, $"the storage of {key} is not visible");
        }

        var storage = storages.Find(s => s.StatusOn(node) is StorageStatus.Available);
        if (storage is null)
        {
            return (RecoveryOutcome.Down, $"the storage {name} is not available on {node}");
        }

        // Proxmox creates a missing cloud-init drive when the VM starts.
        if (storage.Shared || file.Contains("cloudinit", StringComparison.Ordinal))
        {
            return (RecoveryOutcome.Restarts, null);
        }

        if (disk["media"] == "cdrom")
        {
            return (RecoveryOutcome.Unknown, $"the ISO image in {key} must also exist on {node}");
        }

        var isReplicable = storage.Type == "zfspool" && disk["replicate"] != "0";
        if (isReplicable && input.Replication is null)
        {
            return (RecoveryOutcome.Unknown, "the replication status could not be read");
        }

        return isReplicable && input.Replication!.Any(j => j.Guest == guest.Vmid && j.Target == node && j.LastSync > 0)
            ? (RecoveryOutcome.Restarts, "changes since the last replication are lost")
            : (RecoveryOutcome.Down, $"{key} is on the local storage {name}, with no replica on {node}");
    }

    private IEnumerable<(RecoveryOutcome Outcome, string? Reason)> CheckHost(
        GuestView guest,
        string node,
        GuestHardware config
    )
    {
        var cpus = input.View.Nodes.First(n => n.Name == node).MaxCpu;
        if (guest.Type is GuestType.Vm && guest.MaxCpu > cpus)
        {
            yield return (RecoveryOutcome.Down, $"more vCPUs than the {cpus} CPUs of {node}");
        }

        foreach (var (key, value) in config.Settings)
        {
            if (
                char.IsAsciiDigit(key[^1])
                && DevicePrefixes.Contains(string.Concat(key.TakeWhile(char.IsAsciiLetter)))
                && !value.Contains("spice", StringComparison.Ordinal)
            )
            {
                yield return (RecoveryOutcome.Unknown, $"{key} passes through a device that must also exist on {node}");
            }
        }
    }
}
