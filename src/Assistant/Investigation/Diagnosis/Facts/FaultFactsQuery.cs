using Jarvis.Integrations.Clusters;

namespace Jarvis.Assistant.Investigation;

/// <summary>Reads the state of nodes, guests and storages for one diagnosis. A source that fails does not stop the others.</summary>
internal sealed class FaultFactsQuery(
    FactReader reader,
    NodeFactsQuery nodeQuery,
    MetricHistory history,
    GuestFactsCache guestFacts,
    DependencyService dependencies,
    TimeProvider time
)
{
    private const int MaxGuestsWithHistory = 200;

    /// <summary>A boot causes many page faults, which would dominate the average of a shorter uptime.</summary>
    private const int MinPagingSeconds = 1_800;
    public static readonly TimeSpan AveragingPeriod = TimeSpan.FromMinutes(5);

    private static readonly string[] PrivateSettings =
    [
        "description",
        "cipassword",
        "sshkeys",
        "args",
        "env",
        "entrypoint",
        "smbios1",
        "lxc",
    ];

    private readonly ClusterSnapshot _snapshot = reader.Snapshot;

    /// <summary>Returns the polled state, without a request.</summary>
    public FaultFacts ReadState()
    {
        reader.AddSource(new("state of nodes, guests and storages", _snapshot.View.Header.ErrorDescription));
        return new()
        {
            Quorate = _snapshot.View.Header.Quorate,
            Nodes = [.. _snapshot.View.Nodes.Where(n => !n.Missing).Select(NodeFactsQuery.ToFacts)],
            Guests = guestFacts.Get(_snapshot.View.Guests),
        };
    }

    /// <summary>Adds the storages, the journals, and the hardware and load of the fault's node.</summary>
    public async Task<FaultFacts> ReadDetailsAsync(
        FaultFacts facts,
        FaultFocus focus,
        CancellationToken cancellationToken
    )
    {
        var storages = ReadStoragesAsync(focus.Node, cancellationToken);
        var nodes = Task.WhenAll(facts.Nodes.Select(node => nodeQuery.ReadAsync(node, focus, cancellationToken)));
        var guests = await ReadGuestsAsync(facts.Guests, focus, cancellationToken);
        return facts with { Nodes = await nodes, Guests = guests, Storages = await storages };
    }

    /// <summary>A node that reports lists an inactive storage as unknown.</summary>
    private bool? IsAvailable(StorageStatus? status, string? node)
    {
        var isReported = status is not StorageStatus.Unknown || _snapshot.Node(node ?? "")?.Status is NodeStatus.Online;
        return isReported ? status is StorageStatus.Available : null;
    }

    private async Task<IReadOnlyList<StorageFacts>> ReadStoragesAsync(string? node, CancellationToken cancellationToken)
    {
        var configs = await reader.QueryAsync(
            "storage configuration",
            client => client.GetStorageConfigAsync(cancellationToken),
            cancellationToken
        );
        List<StorageFacts> storages =
        [
            .. from storage in _snapshot.View.Storages
            let status = storage.Node is null && node is not null ? storage.StatusOn(node) : storage.Status
            where !storage.Missing && status is not null
            let config = configs?.FirstOrDefault(c => c.Storage == storage.Name)
            select new StorageFacts
            {
                Name = storage.Name,
                Node = storage.Node,
                Type = storage.Type,
                Content = storage.Content,
                Pool = config?.ThinPool is { } pool ? $"{config.VgName}/{pool}" : config?.Pool ?? config?.VgName,
                Server = config?.Server,
                Path = config?.Path,
                UsedPercent = ToPercent(storage.Used, storage.Total),
                UsedBytes = storage.Used,
                FreeBytes = storage.Free,
                Available = IsAvailable(status, storage.Node ?? node),
            },
        ];
        return storages.Exists(storage => storage is { Server: not null, Available: false })
            ? await AddServerGuestsAsync(storages, cancellationToken)
            : storages;
    }

    /// <summary>Without an answer, a storage's server is still known by its address.</summary>
    private async Task<List<StorageFacts>> AddServerGuestsAsync(
        List<StorageFacts> storages,
        CancellationToken cancellationToken
    )
    {
        var servers = await reader.TryReadAsync<ILookup<string, int>>(
            async token =>
            {
                var result = await dependencies.FindStorageServersAsync(reader.Cluster, token);
                return result.Failed
                    ? new(error: "The servers of the storages are unknown.")
                    : new(value: result.Value);
            },
            cancellationToken
        );
        return storages.ConvertAll(storage =>
            servers.Value?[storage.Name].ToList() is [var vmid] ? storage with { ServerVmid = vmid } : storage
        );
    }

    private async Task<IReadOnlyList<GuestFacts>> ReadGuestsAsync(
        IReadOnlyList<GuestFacts> guests,
        FaultFocus focus,
        CancellationToken cancellationToken
    )
    {
        var isPast = time.GetUtcNow() - focus.At > AveragingPeriod;
        if (!isPast && focus.Vmid is null)
        {
            return guests;
        }

        var historyReads = 0;
        var result = new List<GuestFacts>(guests.Count);
        foreach (var listed in guests)
        {
            var guest = listed.Vmid == focus.Vmid ? await ReadConfigAsync(listed, cancellationToken) : listed;
            if ((!isPast || focus.IsOngoing) && guest.Vmid == focus.Vmid && guest.Status is "running")
            {
                guest = await ReadStatusAsync(guest, cancellationToken);
            }

            if (isPast)
            {
                guest =
                    guest.Node == focus.Node && historyReads++ < MaxGuestsWithHistory
                        ? await ReadPastLoadAsync(guest, focus.At, cancellationToken)
                        : guest with
                        {
                            CpuPercent = null,
                            DiskMbps = null,
                        };
            }

            result.Add(guest);
        }

        return result;
    }

    private async Task<GuestFacts> ReadConfigAsync(GuestFacts guest, CancellationToken cancellationToken)
    {
        var type = _snapshot.Guest(guest.Vmid)!.GetApiType();
        var config = await reader.QueryAsync(
            $"configuration of {guest}",
            client => client.GetGuestConfigAsync(guest.Node, type, guest.Vmid, cancellationToken),
            cancellationToken
        );
        if (config is null)
        {
            return guest;
        }

        var storages = GuestVolume.From(config).Where(v => v.IsDisk).Select(v => v.Storage).OfType<string>();
        var view = _snapshot.Guest(guest.Vmid)!;
        return guest with
        {
            Lock = config.Lock,
            Storages = [.. storages.Distinct()],
            Config = config
                .Settings.Where(setting => !PrivateSettings.Contains(setting.Key.Split('.')[0]))
                .ToDictionary(),
            DiskBytes = view.Disk ?? view.MaxDisk,
            DiskPercent = guest.Type is "ct" ? GetRootPercent(GuestVolume.From(config), view.Disk, view.MaxDisk) : null,
            StartedAt = view.StartedAt,
            HaState = view.HaState,
        };
    }

    private async Task<GuestFacts> ReadStatusAsync(GuestFacts guest, CancellationToken cancellationToken)
    {
        var type = _snapshot.Guest(guest.Vmid)!.GetApiType();
        var status = await reader.QueryAsync(
            $"status of {guest}",
            client => client.GetGuestStatusAsync(guest.Node, type, guest.Vmid, cancellationToken),
            cancellationToken
        );
        return guest with
        {
            MemoryPercent = guest.Type is "ct" ? ToPercent(status?.Mem, status?.MaxMem) : null,
            DiskPercent = guest.Type is "ct"
                ? GetRootPercent(GuestVolume.From(guest.Config), status?.Disk, status?.MaxDisk) ?? guest.DiskPercent
                : null,
            SwapPercent = ToPercent(status?.Swap, status?.MaxSwap),
            VmMemory = status is { MaxMem: > 0 and var assigned, Balloon: > 0 and var available }
                ? new(
                    assigned,
                    available,
                    100 - ToPercent(status.FreeMem, available),
                    status.Uptime >= MinPagingSeconds ? status.BalloonInfo?.MajorPageFaults / status.Uptime : null
                )
                : null,
            Pressure = new(status?.PressureCpuSome, status?.PressureIoSome, status?.PressureMemorySome),
        };
    }

    private static double? GetRootPercent(IEnumerable<GuestVolume> volumes, long? used, long? total)
    {
        var volume = volumes.FirstOrDefault(candidate => candidate.Slot is "rootfs");
        var root = used > 0 && total > 0 ? MountUsage.ForContainerRoot(used.Value, total.Value, volume) : null;
        return ToPercent(root?.UsedBytes, root?.TotalBytes);
    }

    private async Task<GuestFacts> ReadPastLoadAsync(
        GuestFacts guest,
        DateTimeOffset at,
        CancellationToken cancellationToken
    )
    {
        const string source = "load history of the guests";
        try
        {
            var series = await history.ReadAsync(
                reader.Cluster.Key,
                ResourceRef.Guest(guest.Vmid),
                [Metric.Cpu, Metric.DiskRead, Metric.DiskWrite],
                at - AveragingPeriod,
                at,
                30,
                cancellationToken
            );
            reader.AddSource(new(source));
            return guest with
            {
                CpuPercent = Average(Metric.Cpu) * 100,
                DiskMbps = (Average(Metric.DiskRead) + Average(Metric.DiskWrite)) / 1e6,
            };

            double? Average(Metric metric) => series.Values.GetValueOrDefault(metric)?.Average();
        }
        catch (HistoryUnavailableException e)
        {
            reader.AddSource(new(source, e.Message));
            return guest with { CpuPercent = null, DiskMbps = null };
        }
    }

    public static double? ToPercent(double? used, double? total) => total > 0 ? 100 * used / total : null;
}

/// <summary>Where and when a fault happened. <c>From</c> and <c>Until</c> limit the journals.</summary>
internal sealed record FaultFocus(string? Node, int? Vmid, DateTimeOffset At, DateTimeOffset From, DateTimeOffset Until)
{
    /// <summary>The HA manager, which logs fencing, can run on any node.</summary>
    public bool NeedsAllJournals { get; init; }

    /// <summary>False for a failed task, whose time is known.</summary>
    public bool NeedsHistory { get; init; }

    /// <summary>Whether the present state says something about the fault.</summary>
    public bool IsOngoing { get; init; }
}
