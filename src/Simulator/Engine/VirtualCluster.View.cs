using Jarvis.Simulator.Engine.Guests;
using Jarvis.Simulator.Engine.Nodes;
using Jarvis.Simulator.Engine.Storage;

namespace Jarvis.Simulator.Engine;

/// <summary>A guest's status as pvestatd last reported it. The metrics are empty if there is no report.</summary>
internal readonly record struct GuestRow(
    VirtualGuest Guest,
    string Node,
    string Status,
    bool HasData,
    GuestSample Sample,
    string? Lock
)
{
    // pvestatd reports these too, so the list shows a configuration change only in the next cycle.
    public string Name { get; } = Guest.Name;
    public bool Template { get; } = Guest.Template;
    public int Cpus { get; } = Guest.Cpus;
    public long MaxMemory { get; } = Guest.MaxMemory;
    public long MaxDisk { get; } = Guest.MaxDisk;
}

internal readonly record struct NodeRow(VirtualNode Node, string Status, NodeSample? Sample);

internal readonly record struct StorageRow(VirtualStorage Storage, string Node, bool Available, long Total, long Used);

/// <summary>The data behind /cluster/resources and /nodes: the state at the last ten-second status update.</summary>
internal sealed record CachedView(
    DateTimeOffset At,
    IReadOnlyList<NodeRow> Nodes,
    IReadOnlyList<GuestRow> Guests,
    IReadOnlyList<StorageRow> Storages
);

internal sealed partial class VirtualCluster
{
    private const int StatusIntervalSeconds = 10;
    private static readonly TimeSpan StatusExpiry = TimeSpan.FromSeconds(300);
    private Dictionary<int, GuestRow> guestRows = [];
    private List<NodeRow> nodeRows = [];
    private List<StorageRow> storageRows = [];
    private DateTimeOffset viewAt;

    /// <summary>
    /// The cached view, plus the changes that show immediately: membership, and guests created or removed since the
    /// last update.
    /// </summary>
    public CachedView View
    {
        get
        {
            var rows = new List<GuestRow>(guests.Count);
            foreach (var (vmid, guest) in guests)
            {
                rows.Add(
                    guestRows.TryGetValue(vmid, out var row) && row.Guest == guest && !IsStale(row)
                        ? row with
                        {
                            Node = guest.Node,
                            Lock = guest.Lock,
                        }
                        : new GuestRow(guest, guest.Node, "unknown", false, default, guest.Lock)
                );
            }

            var currentNodes = nodeRows.ConvertAll(r => r.Node.IsMember ? r : new NodeRow(r.Node, "offline", null));
            var currentStorages = storageRows.ConvertAll(r =>
                r.Available && HasStatusExpired(nodes[r.Node]) ? r with { Available = false, Total = 0, Used = 0 } : r
            );
            return new CachedView(viewAt, currentNodes, rows, currentStorages);
        }
    }

    /// <summary>
    /// Returns the view of one node: the shared view, or only its own side if a partition isolates it.
    /// </summary>
    public CachedView GetViewFrom(string nodeName)
    {
        if (!Faults.IsPartitioned(nodeName))
        {
            return View;
        }

        return new CachedView(
            viewAt,
            [
                .. nodes.Values.Select(n =>
                    CanSee(nodeName, n.Name)
                        ? new NodeRow(n, "online", Sample(n, viewAt, SumGuestUsage(n, viewAt)))
                        : new NodeRow(n, "offline", null)
                ),
            ],
            [
                .. guests.Values.Select(g =>
                    CanSee(nodeName, g.Node)
                        ? new GuestRow(g, g.Node, GetListedStatus(g), true, g.Sample(viewAt), g.Lock)
                        : new GuestRow(g, g.Node, "unknown", false, default, g.Lock)
                ),
            ],
            [
                .. BuildStorageRows(viewAt)
                    .Select(s =>
                        CanSee(nodeName, s.Node)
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
        guest is { Kind: GuestKind.Qemu, Running: false, Lock: "backup" } && nodes[guest.Node].BackupRunning;

    /// <summary>The status in /cluster/resources: QEMU's run state for a VM, running or stopped for a container.</summary>
    public string GetListedStatus(VirtualGuest guest)
    {
        if (guest.Kind == GuestKind.Lxc)
        {
            return guest.Status;
        }

        return IsInPrelaunch(guest) ? "prelaunch" : guest.QmpStatus;
    }

    private bool IsStale(GuestRow row) => HasStatusExpired(nodes[row.Guest.Node]);

    private bool HasStatusExpired(VirtualNode node) =>
        (node.LostAt ?? Faults.PartitionedSince(node.Name)) is { } since && Now - since > StatusExpiry;

    private bool IsReporting(VirtualNode node) => node.IsResponding && !Faults.IsPartitioned(node.Name);

    private static DateTimeOffset FloorToStatusInterval(DateTimeOffset at) =>
        DateTimeOffset.FromUnixTimeSeconds(at.ToUnixTimeSeconds() / StatusIntervalSeconds * StatusIntervalSeconds);

    private void CatchUpView(DateTimeOffset until)
    {
        var cycleStart = FloorToStatusInterval(until);
        if (cycleStart > viewAt)
        {
            RefreshView(cycleStart);
        }
    }

    private void RefreshView(DateTimeOffset at)
    {
        viewAt = at;
        var next = new Dictionary<int, GuestRow>(guests.Count);
        var load = new Dictionary<string, NodeTotals>(StringComparer.Ordinal);
        foreach (var (vmid, guest) in guests)
        {
            if (IsReporting(nodes[guest.Node]))
            {
                var sample = guest.Sample(at);
                next[vmid] = new GuestRow(guest, guest.Node, GetListedStatus(guest), true, sample, guest.Lock);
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
            .. nodes.Values.Select(n =>
                IsReporting(n) ? new NodeRow(n, "online", Sample(n, at, load.GetValueOrDefault(n.Name)))
                : GetLastRow(n)
            ),
        ];
        storageRows = [.. BuildStorageRows(at)];
    }

    private NodeRow GetLastRow(VirtualNode node) =>
        nodeRows.Find(r => r.Node == node) is { Node: not null } row ? row : new NodeRow(node, "offline", null);

    private IEnumerable<StorageRow> BuildStorageRows(DateTimeOffset at)
    {
        foreach (var storage in storages.Values.Where(s => s.Enabled))
        {
            foreach (var node in nodes.Values.Where(n => storage.IsConfiguredOn(n.Name)))
            {
                if (!IsReporting(node))
                {
                    yield return storageRows.Find(r => r.Storage == storage && r.Node == node.Name)
                        is { Storage: not null } old
                        ? old
                        : new StorageRow(storage, node.Name, false, 0, 0);
                }
                else if (storage.IsActiveOn(node.Name))
                {
                    yield return new StorageRow(
                        storage,
                        node.Name,
                        true,
                        storage.TotalOn(node.Name),
                        storage.UsedOn(node.Name, at)
                    );
                }
                else
                {
                    yield return new StorageRow(storage, node.Name, false, 0, 0);
                }
            }
        }
    }
}
