using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>The result of <see cref="TargetNodeRules"/>. <c>CannotStart</c> is possible only where nothing has to start now.</summary>
internal sealed record TargetNodeCheck(IReadOnlyList<PlanWarning> Warnings, bool CannotStart);

/// <summary>Checks that a guest can run on the target. Proxmox does not: it stops a container, moves it, and then fails to start it.</summary>
internal sealed class TargetNodeRules(GuestHandle handle, string target, NodeFactsReader nodes)
{
    private string Name => handle.Guest.DisplayName;

    /// <param name="status">The guest's status.</param>
    /// <param name="config">Its configuration, with the pending changes.</param>
    /// <param name="copied">The volumes that the migration copies.</param>
    /// <param name="cancellationToken">Cancels the check.</param>
    /// <exception cref="WrongStateException">The guest is running and cannot run on the target, or a volume is unavailable there.</exception>
    public async Task<TargetNodeCheck> CheckAsync(
        LiveGuestStatus status,
        GuestConfig config,
        IEnumerable<LocalVolume> copied,
        CancellationToken cancellationToken
    )
    {
        var isRunning = status.Status == "running";
        var guest = new GuestNeeds(handle.Type is ApiGuestType.Qemu, config.Settings) { Home = handle.Guest.Node };
        var isLive = isRunning && guest.IsVm;
        guest = guest.WithPlacedVolumes(copied.Select(local => local.Volume));
        if (isLive && status.RunningMachine is { } machine)
        {
            // A running VM keeps its machine version.
            guest = guest.With([new("machine", machine)]);
        }

        var releaseWarnings = WarnOfReleaseAsync(cancellationToken);
        var liveObstacles = isLive ? FindLiveObstaclesAsync(guest, cancellationToken) : null;
        var unmet = await nodes.CheckAsync(guest, target, cancellationToken);
        var blocking = liveObstacles is not null
            ? await liveObstacles
            : unmet.Where(item => item.IsCertain && (isRunning || GuestVolume.IsSlot(item.Key))).ToList();
        if (blocking.Find(item => isRunning || item.Requirement is Requirement.Storage) is { } obstacle)
        {
            throw new MigrationRefusal(Name, $"to {target}", obstacle.Explanation)
            {
                Argument = "target_node",
                Cause = obstacle.Cause,
            }.ToException();
        }

        List<PlanWarning> warnings = [.. unmet.Select(item => item.Describe(Name, target))];
        warnings.AddRange(await releaseWarnings);
        if (isLive && guest.CpuType is "host" or "max")
        {
            warnings.AddRange(await WarnOfOtherCpuAsync(guest.CpuType, cancellationToken));
        }

        // Each of them can keep a running guest from running on the target.
        return new(
            warnings.ConvertAll(warning => warning with { IsDowntime = isRunning }),
            unmet.Any(item => item.IsCertain)
        );
    }

    /// <summary>A live migration neither applies pending changes nor reads the cloud-init files.</summary>
    private async Task<List<UnmetRequirement>> FindLiveObstaclesAsync(
        GuestNeeds guest,
        CancellationToken cancellationToken
    )
    {
        var rows = await PendingChanges.GetRowsAsync(handle, cancellationToken);
        var current = rows.Where(row => PendingChanges.IsPending(row) && row.Key != "machine")
            .Where(row => !GuestVolume.IsSlot(row.Key))
            .ToDictionary(row => row.Key, row => row.Value?.ToString());
        var unmet = await nodes.CheckAsync(guest.With(current).Without(["cicustom"]), target, cancellationToken);
        return [.. unmet.Where(item => item.IsCertain)];
    }

    private async Task<IReadOnlyList<PlanWarning>> WarnOfReleaseAsync(CancellationToken cancellationToken)
    {
        var source = nodes.ReadReleaseAsync(handle.Guest.Node, cancellationToken);
        var targetRelease = await nodes.ReadReleaseAsync(target, cancellationToken);
        var sourceRelease = await source;
        return targetRelease?.Major < sourceRelease?.Major
            ?
            [
                $"{target} runs Proxmox VE {targetRelease}, which is older than {sourceRelease} on {handle.Guest.Node}. "
                    + $"Proxmox does not support migration to an older major version, so it may fail, or {Name} may not start there.",
            ]
            : [];
    }

    private async Task<IReadOnlyList<PlanWarning>> WarnOfOtherCpuAsync(string type, CancellationToken cancellationToken)
    {
        var sourceCpu = await nodes.ReadCpuAsync(handle.Guest.Node, cancellationToken);
        var targetCpu = await nodes.ReadCpuAsync(target, cancellationToken);
        if (sourceCpu?.Model is not null && sourceCpu.Model == targetCpu?.Model)
        {
            return [];
        }

        var difference = sourceCpu?.Model is null || targetCpu?.Model is null ? "may have" : "has";
        return
        [
            $"{Name} uses the CPU type {type}, and {target} {difference} another CPU than {handle.Guest.Node}. "
                + "The VM can crash in a live migration. Shut it down first to be safe.",
        ];
    }
}
