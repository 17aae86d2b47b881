using Jarvis.Server.Clusters.Rules;
using Jarvis.Server.Clusters.State;
using GuestType = Jarvis.Server.Clusters.State.GuestType;

namespace Jarvis.Server.Capacity;

/// <summary>One result of the check whether a guest can start on a node. <c>Reason</c> is a clause.</summary>
internal sealed record StartCheck(RecoveryOutcome Outcome, string? Reason, RecoveryFix? Fix = null);

/// <summary>Predicts whether a guest of the failed node can start on another node.</summary>
internal sealed class GuestStartChecker(NodeLossInput input)
{
    /// <summary>Returns <c>Restarts</c> with an optional caveat, or <c>Down</c> or <c>Unknown</c> with the reason.</summary>
    public StartCheck Check(GuestView guest, string node) =>
        CheckAll(guest, node).FirstOrDefault(new StartCheck(RecoveryOutcome.Restarts, null));

    /// <summary>Returns every obstacle and caveat, the worst first.</summary>
    public IEnumerable<StartCheck> CheckAll(GuestView guest, string node)
    {
        if (!input.Configs.TryGetValue(guest.Vmid, out var config))
        {
            return [new(RecoveryOutcome.Unknown, "the configuration could not be read")];
        }

        // The outcomes are declared from worst to best.
        return CheckDisks(guest, node, config)
            .Concat(CheckHost(guest, node, config))
            .Where(result => result.Reason is not null)
            .Distinct()
            .OrderBy(result => result.Outcome);
    }

    /// <summary>A relocation is an offline migration, which fails if a disk is missing on the source node.</summary>
    public bool CanRelocateFrom(GuestView guest, string node) =>
        CheckDisks(guest, node, input.Configs[guest.Vmid]).All(result => result.Outcome is not RecoveryOutcome.Down);

    private IEnumerable<StartCheck> CheckDisks(
        GuestView guest,
        string node,
        IReadOnlyDictionary<string, string> config
    ) => GuestVolume.From(config).Where(disk => !disk.IsUnused).Select(disk => CheckDisk(guest, node, disk));

    private StartCheck CheckDisk(GuestView guest, string node, GuestVolume disk)
    {
        var key = disk.Slot;
        if (disk.IsBoundToNode)
        {
            return new(RecoveryOutcome.Unknown, $"{key} uses a host path that must also exist on {node}");
        }

        if (disk.Storage is not { } name)
        {
            return new(RecoveryOutcome.Restarts, null);
        }

        var storages = input.View.Storages.Where(s => !s.Missing && s.Name == name).ToList();
        if (storages.Count == 0)
        {
            return new(RecoveryOutcome.Unknown, $"the storage of {key} is not visible");
        }

        var storage = storages.Find(s => s.StatusOn(node) is StorageStatus.Available);
        if (storage is null)
        {
            return new(
                RecoveryOutcome.Down,
                $"the storage {name} is not available on {node}",
                storages[0].Shared || !disk.IsDisk ? null : RecoveryFix.MoveDisk
            );
        }

        if (input.ServedStorages?.FirstOrDefault(served => served.Name == name)?.Server is { } server)
        {
            var reason = $"the storage {name} is provided by {server.DisplayName}";
            return input.Ha.Resources.Any(r => r.Sid == HaScheduler.GetSid(server) && HaScheduler.IsStarted(r))
                ? new(RecoveryOutcome.Unknown, $"{reason}, which must restart first")
                : new(RecoveryOutcome.Down, $"{reason}, which stays down with {input.Node}");
        }

        // Proxmox creates a missing cloud-init drive when the VM starts.
        if (storage.Shared || disk.IsCloudInit)
        {
            return new(RecoveryOutcome.Restarts, null);
        }

        if (disk.IsCdrom)
        {
            return new(RecoveryOutcome.Unknown, $"the ISO image in {key} must also exist on {node}");
        }

        var isReplicable = disk.CanBeReplicated(storage);
        if (isReplicable && input.Replication is null)
        {
            return new(RecoveryOutcome.Unknown, "the replication status could not be read");
        }

        var job = input.Replication?.FirstOrDefault(j => j.Guest == guest.Vmid && j.Target == node);
        if (isReplicable && job?.LastSync > 0)
        {
            return new(RecoveryOutcome.Restarts, "changes since the last replication are lost");
        }

        var fix = (isReplicable, job) switch
        {
            (false, _) => RecoveryFix.MoveDisk,
            (_, null) => RecoveryFix.CreateReplicationJob,
            _ => RecoveryFix.RunReplication,
        };
        return new(RecoveryOutcome.Down, $"{key} is on the local storage {name}, with no replica on {node}", fix);
    }

    private IEnumerable<StartCheck> CheckHost(GuestView guest, string node, IReadOnlyDictionary<string, string> config)
    {
        var cpus = input.View.Nodes.First(n => n.Name == node).MaxCpu;
        if (guest.Type is GuestType.Vm && guest.MaxCpu > cpus)
        {
            yield return new(RecoveryOutcome.Down, $"more vCPUs than the {cpus} CPUs of {node}");
        }

        foreach (var device in GuestDevice.From(config))
        {
            yield return new(
                RecoveryOutcome.Unknown,
                $"{device.Key} passes through a device that must also exist on {node}"
            );
        }
    }
}
