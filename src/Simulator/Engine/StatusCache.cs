namespace Jarvis.Simulator.Engine;

/// <summary>The status that pvestatd reports every ten seconds, which lags behind the live state.</summary>
internal sealed class StatusCache(VirtualCluster cluster)
{
    private const int StatusIntervalSeconds = 10;
    private static readonly TimeSpan StatusExpiry = TimeSpan.FromSeconds(300);
    private Dictionary<int, VirtualGuestRow> guestRows = [];
    private List<VirtualNodeRow> nodeRows = [];
    private List<VirtualStorageRow> storageRows = [];
    private DateTimeOffset viewAt;

    /// <summary>
    /// The cached view, plus the changes that show immediately: membership, and guests created or removed since the
    /// last update.
    /// </summary>
    public CachedView View
    {
        get
        {
            var rows = new List<VirtualGuestRow>(cluster.Guests.Count);
            foreach (var (vmid, guest) in cluster.Guests)
            {
                rows.Add(
                    guestRows.TryGetValue(vmid, out var row) && row.Guest == guest && !IsStale(row)
                        ? row with
                        {
                            Node = guest.Node,
                            Lock = guest.Lock,
                        }
                        : new VirtualGuestRow(guest, guest.Node, "unknown", false, default, guest.Lock)
                );
            }

            var currentNodes = nodeRows.ConvertAll(GetCurrentRow);
            var currentStorages = storageRows.ConvertAll(r =>
                r.Available && HasStatusExpired(cluster.Nodes[r.Node])
                    ? r with
                    {
                        Available = false,
                        Total = 0,
                        Used = 0,
                    }
                    : r
            );
            return new CachedView(viewAt, currentNodes, rows, currentStorages);
        }
    }

    /// <summary>
    /// Returns the view of one node: the shared view, or only its own side if a partition isolates it.
    /// </summary>
    public CachedView GetViewFrom(string nodeName)
    {
        if (!cluster.Faults.IsPartitioned(nodeName))
        {
            return View;
        }

        return new CachedView(
            viewAt,
            [
                .. cluster.Nodes.Values.Select(n =>
                    cluster.Quorum.CanSee(nodeName, n.Name)
                        ? new VirtualNodeRow(
                            n,
                            "online",
                            MetricsSampler.Sample(n, viewAt, cluster.Metrics.SumGuestUsage(n, viewAt))
                        )
                        : new VirtualNodeRow(n, "offline", null)
                ),
            ],
            [
                .. cluster.Guests.Values.Select(g =>
                    cluster.Quorum.CanSee(nodeName, g.Node)
                        ? new VirtualGuestRow(g, g.Node, GetListedStatus(g), true, g.Sample(viewAt), g.Lock)
                        : new VirtualGuestRow(g, g.Node, "unknown", false, default, g.Lock)
                ),
            ],
            [
                .. BuildStorageRows(viewAt)
                    .Select(s =>
                        cluster.Quorum.CanSee(nodeName, s.Node)
                            ? s with
                            {
                                Available = s.Storage.IsActiveOn(s.Node),
                            }
                            : s with
                            {
                                Available = false,
                                Total = 0,
                                Used = 0,
                            }
                    ),
            ]
        );
    }

    /// <summary>To back up a stopped VM, Proxmox starts QEMU without letting the guest boot.</summary>
    public bool IsInPrelaunch(VirtualGuest guest) =>
        guest is { Kind: GuestKind.Qemu, Running: false, Lock: "backup" } && cluster.Nodes[guest.Node].BackupRunning;

    /// <summary>The status in /cluster/resources: QEMU's run state for a VM, running or stopped for a container.</summary>
    public string GetListedStatus(VirtualGuest guest)
    {
        if (guest.Kind == GuestKind.Lxc)
        {
            return guest.Status;
        }

        return IsInPrelaunch(guest) ? "prelaunch" : guest.QmpStatus;
    }

    public static DateTimeOffset FloorToStatusInterval(DateTimeOffset at) =>
        DateTimeOffset.FromUnixTimeSeconds(at.ToUnixTimeSeconds() / StatusIntervalSeconds * StatusIntervalSeconds);

    public void CatchUp(DateTimeOffset until)
    {
        var cycleStart = cluster.IsQuick
            ? DateTimeOffset.FromUnixTimeSeconds(until.ToUnixTimeSeconds())
            : FloorToStatusInterval(until);
        if (cycleStart > viewAt)
        {
            Refresh(cycleStart);
        }
    }

    public void Refresh(DateTimeOffset at)
    {
        viewAt = at;
        var next = new Dictionary<int, VirtualGuestRow>(cluster.Guests.Count);
        var load = new Dictionary<string, NodeTotals>(StringComparer.Ordinal);
        foreach (var (vmid, guest) in cluster.Guests)
        {
            if (IsReporting(cluster.Nodes[guest.Node]))
            {
                var sample = guest.Sample(at);
                next[vmid] = new VirtualGuestRow(guest, guest.Node, GetListedStatus(guest), true, sample, guest.Lock);
                load[guest.Node] = load.GetValueOrDefault(guest.Node).With(guest, sample);
            }
            else if (guestRows.TryGetValue(vmid, out var old))
            {
                next[vmid] = old;
            }
        }

        guestRows = next;
        nodeRows =
        [
            .. cluster.Nodes.Values.Select(n =>
                IsReporting(n)
                    ? new VirtualNodeRow(n, "online", MetricsSampler.Sample(n, at, load.GetValueOrDefault(n.Name)))
                    : GetLastRow(n)
            ),
        ];
        storageRows = [.. BuildStorageRows(at)];
    }

    private bool IsStale(VirtualGuestRow row) => HasStatusExpired(cluster.Nodes[row.Guest.Node]);

    private VirtualNodeRow GetCurrentRow(VirtualNodeRow row)
    {
        if (!row.Node.IsMember)
        {
            return new VirtualNodeRow(row.Node, "offline", null);
        }

        return HasStatusExpired(row.Node) ? new VirtualNodeRow(row.Node, "unknown", null) : row;
    }

    private bool HasStatusExpired(VirtualNode node) =>
        (node.LostAt ?? cluster.Faults.PartitionedSince(node.Name) ?? cluster.Faults.StalledSince(node.Name))
            is { } since
        && cluster.Now - since > StatusExpiry;

    private bool IsReporting(VirtualNode node) =>
        node.IsResponding && !cluster.Faults.IsPartitioned(node.Name) && cluster.Faults.StalledSince(node.Name) is null;

    private VirtualNodeRow GetLastRow(VirtualNode node) =>
        nodeRows.Find(r => r.Node == node) is { Node: not null } row ? row : new VirtualNodeRow(node, "offline", null);

    /// <summary>Shows a change of the storage configuration at once.</summary>
    public void RefreshStorages() => storageRows = [.. BuildStorageRows(viewAt)];

    private IEnumerable<VirtualStorageRow> BuildStorageRows(DateTimeOffset at)
    {
        foreach (var storage in cluster.Storages.Values.Where(s => s.Enabled))
        {
            foreach (var node in cluster.Nodes.Values.Where(n => storage.IsConfiguredOn(n.Name)))
            {
                if (!IsReporting(node))
                {
                    yield return storageRows.Find(r => r.Storage == storage && r.Node == node.Name)
                        is { Storage: not null } old
                        ? old
                        : new VirtualStorageRow(storage, node.Name, false, 0, 0);
                }
                else if (storage.IsActiveOn(node.Name))
                {
                    yield return new VirtualStorageRow(
                        storage,
                        node.Name,
                        true,
                        storage.TotalOn(node.Name),
                        storage.UsedOn(node.Name, at)
                    );
                }
                else
                {
                    yield return new VirtualStorageRow(storage, node.Name, false, 0, 0);
                }
            }
        }
    }
}
