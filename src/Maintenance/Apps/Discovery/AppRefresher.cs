using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Proxmox;

namespace Jarvis.Maintenance.Apps;

/// <summary>A container's part of a batch. <c>Start</c> orders it among other reads of that container.</summary>
internal sealed record BatchedInspection((long Sequence, DateTimeOffset At) Start, GuestInspection Inspection);

/// <summary>Reads one guest and updates the inventory.</summary>
internal sealed class AppRefresher(
    GuestInspector inspector,
    GuestShellService shell,
    AppInventory inventory,
    AppDiscoveryStore settings,
    TimeProvider time
)
{
    private long _sequence;

    /// <summary>Returns a clause that says why the guest cannot be read on request, or null if it can.</summary>
    public static string? FindObstacle(LiveCluster cluster, GuestView guest) =>
        guest switch
        {
            _ when cluster.Entry.Paused => "its cluster is paused",
            { Status: not GuestStatus.Running } => "it is not running",
            { Lock: not null } => "it is locked by another operation",
            _ => null,
        };

    /// <summary>Reads the guest now. Returns null, and runs nothing, if discovery does not cover the guest.</summary>
    public Task<GuestAppRecord?> RefreshAsync(GuestHandle handle, CancellationToken cancellationToken) =>
        RefreshAsync(handle, null, null, cancellationToken);

    /// <summary>Whether the next read also needs the configuration, which is read once per boot of a VM that has an agent.</summary>
    public bool NeedsConfig(string cluster, GuestView guest, GuestAppRecord? record) =>
        guest.Type is GuestType.Vm
        && !shell.IsSimulated(cluster)
        && (record?.ConfigReadAt is not { } readAt || readAt < guest.StartedAt || record.HasNoAgent);

    /// <param name="handle">The guest.</param>
    /// <param name="waitBeforePoll">Paces the status requests to a guest agent.</param>
    /// <param name="batched">The result of a script that has already run in this container, or null.</param>
    /// <param name="cancellationToken">Cancels the read without recording a result.</param>
    public async Task<GuestAppRecord?> RefreshAsync(
        GuestHandle handle,
        Func<int, CancellationToken, Task>? waitBeforePoll,
        BatchedInspection? batched,
        CancellationToken cancellationToken
    )
    {
        await settings.LoadAsync(cancellationToken);
        await inventory.LoadAsync(cancellationToken);
        var (cluster, guest) = (handle.Cluster.Key, handle.Guest);
        if (!settings.Get(cluster).Includes(guest))
        {
            return null;
        }

        var (sequence, startedAt) = batched?.Start ?? BeginRead();
        var earlier = inventory.Find(cluster, guest);
        GuestConfig? config = null;
        GuestInspection inspection;
        try
        {
            if (NeedsConfig(cluster, guest, earlier))
            {
                config = await handle.Cluster.Configs.GetAsync(
                    handle.Client,
                    guest,
                    GuestOptions.MaxAge,
                    cancellationToken
                );
            }

            inspection = config switch
            {
                _ when IsWindows(config, earlier) => new(
                    null,
                    "The guest runs Windows, whose apps are not discovered."
                ),
                { HasAgent: false } => new(null, GuestCommandRunner.NoAgent),
                _ => batched?.Inspection ?? await inspector.InspectAsync(handle, waitBeforePoll, cancellationToken),
            };
        }
        catch (Exception e)
            when (!cancellationToken.IsCancellationRequested && inspector.DescribeError(handle, e) is { } reason)
        {
            inspection = new(null, reason);
        }

        return await inventory.UpdateAsync(
            handle.Cluster,
            guest,
            current =>
            {
                if (current?.Sequence > sequence)
                {
                    return current;
                }

                // A container is read without its configuration, so it is known by its MAC address.
                var identity = guest.Type is GuestType.Container ? inspection.Report?.MacAddress : GetIdentity(config);
                var isReplaced = identity is not null && current?.Identity is not null && current.Identity != identity;
                var record = current is null || isReplaced ? new(cluster, guest.Vmid, guest.Name, guest.Type) : current;
                return Apply(record, inspection) with
                {
                    GuestName = guest.Name,
                    Identity = identity ?? record.Identity,
                    AttemptedAt = startedAt,
                    Sequence = sequence,
                    ConfigReadAt = config is null ? record.ConfigReadAt : startedAt,
                    IsWindows = IsWindows(config, record),
                    HasNoAgent = config is null ? record.HasNoAgent : !config.HasAgent,
                };
            },
            cancellationToken
        );
    }

    /// <summary>
    /// Reads containers of one node with one privileged command. Returns those that it did not reach.
    /// </summary>
    public async Task<List<GuestHandle>> RefreshContainersAsync(
        IReadOnlyList<GuestHandle> containers,
        CancellationToken cancellationToken
    )
    {
        var start = BeginRead();
        var inspections = await inspector.InspectContainersAsync(containers, cancellationToken);
        foreach (var handle in containers.Where(handle => inspections.ContainsKey(handle.Vmid)))
        {
            await RefreshAsync(handle, null, new(start, inspections[handle.Vmid]), cancellationToken);
        }

        return [.. containers.Where(handle => !inspections.ContainsKey(handle.Vmid))];
    }

    private (long Sequence, DateTimeOffset At) BeginRead() => (Interlocked.Increment(ref _sequence), time.GetUtcNow());

    private static string? GetIdentity(GuestConfig? config) =>
        config is null ? null : GuestMarks.From(config.Settings).Hash;

    private static bool IsWindows(GuestConfig? config, GuestAppRecord? record) =>
        config is null ? record?.IsWindows is true : config.OsType is ['w', ..];

    private GuestAppRecord Apply(GuestAppRecord record, GuestInspection inspection)
    {
        if (inspection.Report is not { } report)
        {
            return record with
            {
                Error = inspection.Error,
                Failures = inspection.WasNotAttempted ? 0 : record.Failures + 1,
            };
        }

        var now = time.GetUtcNow();
        return record with
        {
            Apps = new AppListBuilder(report, record.Apps, now).Build(),
            Address = report.Addresses.Count > 0 ? report.Addresses[0].ToString() : null,
            IsSimulated = report.IsSimulated,
            CheckedAt = now,
            Error = null,
            Failures = 0,
            UnknownSections = report.DescribeUnknownSections(),
            Docker = report.Docker.Status,
            DockerService = report.GetDockerServiceStatus(),
        };
    }
}
