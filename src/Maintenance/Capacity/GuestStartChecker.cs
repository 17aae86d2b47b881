using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Guests;
using Jarvis.Operations.Planning;

namespace Jarvis.Maintenance.Capacity;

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
        if (input.GetNeeds(guest) is not { } needs)
        {
            return [new(RecoveryOutcome.Unknown, "the configuration could not be read")];
        }

        // The outcomes are declared from worst to best.
        return CheckDisks(guest, node, needs)
            .Concat(FindUnmet(needs, node).Select(unmet => ToCheck(unmet, needs)))
            .Where(result => result.Reason is not null)
            .Distinct()
            .OrderBy(result => result.Outcome);
    }

    /// <summary>A relocation is an offline migration, which fails if a disk is missing on the source node.</summary>
    public bool CanRelocateFrom(GuestView guest, string node)
    {
        var needs = input.GetNeeds(guest)!;
        return CheckDisks(guest, node, needs).All(result => result.Outcome is not RecoveryOutcome.Down)
            && !FindUnmet(needs, node).Any(unmet => unmet.IsCertain && GuestVolume.IsSlot(unmet.Key));
    }

    private IReadOnlyList<UnmetRequirement> FindUnmet(GuestNeeds needs, string node) =>
        GuestRequirements.Check(needs, input.GetFacts(node), input.GetFacts(input.Node));

    private StartCheck ToCheck(UnmetRequirement unmet, GuestNeeds needs)
    {
        if (!unmet.IsCertain)
        {
            return new(RecoveryOutcome.Unknown, unmet.Reason);
        }

        var disk = needs.Volumes.FirstOrDefault(volume => volume.IsDisk && volume.Slot == unmet.Key);
        var isLocalDisk = input.View.Storages.Any(storage => !storage.Shared && storage.Name == disk?.Storage);
        return new(RecoveryOutcome.Down, unmet.Reason, isLocalDisk ? RecoveryFix.MoveDisk : null);
    }

    private IEnumerable<StartCheck> CheckDisks(GuestView guest, string node, GuestNeeds needs) =>
        needs.Volumes.Select(disk => CheckDisk(guest, node, disk));

    /// <summary>Checks that a volume on an available storage survives the failure.</summary>
    private StartCheck CheckDisk(GuestView guest, string node, GuestVolume disk)
    {
        if (disk.Storage is not { } name || input.GetFacts(node).FindStorage(name) is not { } storage)
        {
            return new(RecoveryOutcome.Restarts, null);
        }

        if (input.ServedStorages?.FirstOrDefault(served => served.Name == name)?.Server is { } server)
        {
            var reason = $"the storage {name} is provided by {server.DisplayName}";
            return input.Ha.Resources.Any(r => r.Sid == HaScheduler.GetSid(server) && HaScheduler.IsStarted(r))
                ? new(RecoveryOutcome.Unknown, $"{reason}, which must restart first")
                : new(RecoveryOutcome.Down, $"{reason}, which stays down with {input.Node}");
        }

        // Proxmox creates a missing cloud-init drive when the VM starts.
        if (storage.Shared || !disk.IsDisk)
        {
            return new(RecoveryOutcome.Restarts, null);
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
        return new(RecoveryOutcome.Down, $"{disk.Slot} is on the local storage {name}, with no replica on {node}", fix);
    }
}
