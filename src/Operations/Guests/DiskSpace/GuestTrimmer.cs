using System.Collections.Concurrent;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Operations.Planning;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>A guest with a disk on a thin storage. <c>Obstacle</c> says why it cannot be trimmed, or is null.</summary>
internal sealed record TrimCandidate(GuestView Guest, string? Obstacle, CauseCode? Cause = null);

/// <summary>Finds the guests that can return space to a thin storage, and trims them.</summary>
internal sealed class GuestTrimmer(
    TargetResolver resolver,
    NodeShellService shellService,
    GuestCommandRunner commands,
    IProtectionReader protection,
    TimeProvider time
)
{
    private const int PartlyTrimmed = 64;
    private const string NotAllTrimmed = "Some file systems were not trimmed";

    [Limit("Time to trim one guest")]
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(30);
    private static readonly TimeSpan PingInterval = TimeSpan.FromSeconds(10);

    public async Task<List<TrimCandidate>> FindAsync(
        LiveCluster cluster,
        StorageView storage,
        CancellationToken cancellationToken
    )
    {
        var volumes = await resolver
            .GetClient(cluster)
            .GetStorageContentNowAsync(storage.Node ?? storage.QueryNode!, storage.Name, null, cancellationToken);
        var owners = volumes.Select(volume => volume.VmId).ToHashSet();
        // Proxmox hides the volumes from a token without VM.Config.Disk.
        var guests = cluster.Current.View.Guests.Where(guest =>
            guest is { Template: false, Missing: false }
            && storage.StatusOn(guest.Node) is not null
            && (owners.Count == 0 || owners.Contains(guest.Vmid))
        );
        ConcurrentBag<TrimCandidate> found = [];
        await ParallelReads.ForEachAsync(
            guests,
            async (guest, token) =>
            {
                var candidate = await CheckAsync(resolver.CreateHandle(cluster, guest), storage, token);
                if (candidate is { Obstacle: null, Guest.Type: GuestType.Container })
                {
                    candidate = CheckNode(cluster, guest);
                }

                if (candidate is not null)
                {
                    found.Add(candidate);
                }
            },
            cancellationToken
        );
        return [.. found.OrderBy(candidate => candidate.Guest.Vmid)];
    }

    /// <summary>Returns the error, or null if every file system that supports it was trimmed.</summary>
    public async Task<string?> TrimAsync(GuestHandle handle, CancellationToken cancellationToken)
    {
        await TargetResolver.RequireUnlockedAsync(handle, cancellationToken);
        if (handle.Guest.Type is GuestType.Vm)
        {
            return await TrimVmAsync(handle, cancellationToken);
        }

        // An interrupted command would leave the container locked.
        var result = await shellService.RunAsync(
            shellService.GetContainerHostShell(handle),
            new("pct", "fstrim", PlanText.FormatNumber(handle.Vmid)) { AsRoot = true, Timeout = Timeout },
            CancellationToken.None
        );
        // pct ignores the exit code of fstrim.
        var hasFailed =
            result.ExitCode is not 0 || (result.Output + result.Errors).Contains("fstrim: ", StringComparison.Ordinal);
        var output = NodeShellService.Tail((result.Output + result.Errors).Trim());
        return hasFailed ? $"pct fstrim failed: {output}{NodeSetupCommand.GetAdvice(handle.Guest.Node, result)}" : null;
    }

    /// <summary>A command comes first, because Jarvis can follow it for longer than one request lasts.</summary>
    private async Task<string?> TrimVmAsync(GuestHandle handle, CancellationToken cancellationToken)
    {
        try
        {
            var result = await commands.RunAsync(handle, ["fstrim", "--all", "--verbose"], Timeout, cancellationToken);
            var failure = result.ExitCode is PartlyTrimmed ? NotAllTrimmed : "fstrim failed";
            return result.ExitCode is 0 ? null : $"{failure}: {NodeShellService.Tail(result.Errors.Trim())}";
        }
        catch (ProxmoxException e) when (e.IsAgentError)
        {
            // RHEL and its derivatives forbid guest-exec, but allow the agent's own trim.
            var errors = await TrimWithAgentAsync(handle, cancellationToken);
            return errors.Count == 0 ? null : $"{NotAllTrimmed}: {NodeShellService.Tail(string.Join("; ", errors))}";
        }
    }

    private async Task<IReadOnlyList<string>> TrimWithAgentAsync(
        GuestHandle handle,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await handle.Client.TrimGuestAsync(handle.Guest.Node, handle.Vmid, cancellationToken);
        }
        catch (ProxmoxException e) when (e.Kind is ProxmoxFailure.OutcomeUnknown)
        {
            // The trim outlasts the request, and the agent is silent until it ends. A second trim has little left to do.
            var startedAt = time.GetTimestamp();
            while (!await AnswersAsync(handle, cancellationToken))
            {
                if (time.GetElapsedTime(startedAt) > Timeout)
                {
                    throw;
                }

                await Task.Delay(PingInterval, time, cancellationToken);
            }

            await handle.RequireNotGoneAsync(cancellationToken);
            return await handle.Client.TrimGuestAsync(handle.Guest.Node, handle.Vmid, cancellationToken);
        }
    }

    private static async Task<bool> AnswersAsync(GuestHandle handle, CancellationToken cancellationToken)
    {
        try
        {
            await handle.Client.PingAgentAsync(handle.Guest.Node, handle.Vmid, cancellationToken);
            return true;
        }
        catch (ProxmoxException)
        {
            return false;
        }
    }

    private static string? FindVmObstacle(
        GuestView vm,
        GuestConfig config,
        List<GuestVolume> disks,
        IReadOnlyList<string> pending
    )
    {
        var withDiscard = disks.FindAll(disk => disk.Options["discard"] is "on");
        return config switch
        {
            _ when vm.Status is not GuestStatus.Running => "It is not running.",
            { OsType: ['w', ..] } => "It runs Windows, which trims its disks by itself.",
            { HasAgent: false } => "It has no guest agent.",
            _ when withDiscard.Count == 0 =>
                "Discard is off on its disks. Enable it on the Hardware tab, and reboot the VM.",
            _ when withDiscard.TrueForAll(disk => pending.Contains(disk.Slot)) =>
                "The changes to its disks wait for its next start.",
            _ => null,
        };
    }

    /// <summary>Returns null if the guest has nothing to trim on the storage.</summary>
    private async Task<TrimCandidate?> CheckAsync(
        GuestHandle handle,
        StorageView storage,
        CancellationToken cancellationToken
    )
    {
        var guest = handle.Guest;
        // ZFS frees the space of a container's deleted files by itself.
        if (guest.Type is GuestType.Container && storage.Type is "zfspool")
        {
            return null;
        }

        if (guest.Status is GuestStatus.Unknown)
        {
            return new(guest, "Its node is not online.", CauseCode.NodeOffline);
        }

        var config = await handle.ReadConfigAsync(cancellationToken);
        var disks = GuestVolume
            .From(config)
            .Where(volume => volume.IsDataDisk && volume.Storage == storage.Name)
            .ToList();
        if (disks.Count == 0)
        {
            return null;
        }

        if (config.Lock is { } lockName)
        {
            return new(guest, $"It is locked ({lockName}).", GuestLock.GetCause(lockName));
        }

        if (protection.IsProtected(handle.Cluster, guest))
        {
            return new(guest, "It is protected.");
        }

        var isVm = guest.Type is GuestType.Vm;
        return new(
            guest,
            isVm
                ? FindVmObstacle(guest, config, disks, await PendingChanges.GetKeysAsync(handle, cancellationToken))
                : null
        );
    }

    private TrimCandidate CheckNode(LiveCluster cluster, GuestView container)
    {
        if (shellService.FindShell(cluster, container.Node) is not null)
        {
            return new(container, null);
        }

        return cluster.Entry.IsDemo
            ? new(container, "A simulated container cannot be trimmed.")
            : new(container, SshHostResolver.DescribeNotSetUp(container.Node), CauseCode.SshNotSetUp);
    }
}
