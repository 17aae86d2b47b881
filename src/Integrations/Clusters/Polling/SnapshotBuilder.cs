using Jarvis.Proxmox.Wire;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// Builds the next view from the previous view and a reading. Rows that Proxmox no longer lists are kept and marked as
/// missing, and unreported values are null. Keeps counter state between calls, to compute rates.
/// </summary>
internal sealed class SnapshotBuilder
{
    /// <summary>A node that boots joins the cluster before pvestatd sends its first statistics.</summary>
    private static readonly TimeSpan MaxRejoinTime = TimeSpan.FromMinutes(1);

    /// <summary>A large cluster lists thousands of tasks. The dashboard needs only the newest.</summary>
    private const int MaxTasks = 200;

    private static readonly TimeSpan ProxmoxLag = TimeSpan.FromSeconds(30);

    private readonly GuestRateCalculator _rates = new();
    private readonly GuestStateResolver _states = new();
    private readonly Dictionary<string, UptimeTracker> _nodeUptimes = new(StringComparer.Ordinal);
    private readonly Dictionary<string, DateTimeOffset> _lastOfflineAt = new(StringComparer.Ordinal);
    private readonly Dictionary<int, (UptimeTracker Uptime, DiskSizeTracker Disk)> _guestTrackers = [];
    private DateTimeOffset _listedAt;

    /// <summary>The members of the cluster, online or not, at the last reading. Null without quorum.</summary>
    private HashSet<string>? _members;
    private readonly Dictionary<string, string> _internedStrings = new(StringComparer.Ordinal);

    public ClusterView Build(ClusterView before, ClusterReading reading)
    {
        _members = reading.Status is { } status ? GetMembers(status) : _members;
        (before, reading) = ForgetRemovedNodes(before, reading);
        var nodes = BuildNodes(before, reading);
        var tasks = reading.Tasks is { } taskRows ? BuildTasks(before.Tasks, taskRows) : before.Tasks;
        // Tasks in the first reading may be days old.
        if (reading.Tasks is not null && before.Header.ObservedAt is not null)
        {
            _states.ObserveTasks(before.Tasks, tasks, reading.At);
        }

        var guests = before.Guests;
        var storages = before.Storages;
        if (reading.Resources is { } rows)
        {
            guests = BuildGuests(before.Guests, rows, nodes, tasks, reading);
            storages =
            [
                .. BuildStorages(before.Storages, rows, nodes)
                    .Where(s => !s.Missing || !reading.RemovedStorages.Contains(s.Id)),
            ];
        }
        else if (!ReferenceEquals(nodes, before.Nodes))
        {
            var unavailableNodes = GetUnavailableNodes(nodes);
            guests = [.. before.Guests.Select(g => unavailableNodes.Contains(g.Node) ? WithUnknownState(g, g) : g)];
        }

        return before with
        {
            Nodes = nodes,
            Guests = guests,
            Storages = storages,
            Tasks = tasks,
        };
    }

    private static HashSet<string>? GetMembers(IReadOnlyList<ClusterStatusRow> status)
    {
        var members = status.Where(row => row.Type is "node").Select(row => row.Name).ToHashSet(StringComparer.Ordinal);
        return status.Any(row => row is { Type: "cluster", Quorate: true } && row.Nodes == members.Count)
            ? members
            : null;
    }

    /// <summary>
    /// A node leaves the membership of a quorate cluster only through <c>pvecm delnode</c>. Proxmox goes on listing the
    /// guests that remain in its folder.
    /// </summary>
    private (ClusterView Before, ClusterReading Reading) ForgetRemovedNodes(ClusterView before, ClusterReading reading)
    {
        if (_members is not { } members || reading.Resources is not { } rows)
        {
            return (before, reading);
        }

        // A node that has just joined is listed before the next reading of the members.
        var known = members
            .Union(rows.Where(row => row.Type is "node").Select(row => row.Node ?? ""))
            .ToHashSet(StringComparer.Ordinal);
        var stranded = rows.Where(row => IsRemoved(row.Node)).Select(row => row.VmId).OfType<int>().Order().ToList();
        if (!stranded.SequenceEqual(before.StrandedGuests))
        {
            before = before with { StrandedGuests = stranded };
        }

        if (rows.Any(row => IsRemoved(row.Node)))
        {
            reading = reading with { Resources = [.. rows.Where(row => !IsRemoved(row.Node))] };
        }

        if (before.Nodes.Any(node => IsRemoved(node.Name)))
        {
            var stillListed = reading.Resources!.Select(row => row.VmId).ToHashSet();
            before = before with
            {
                Nodes = [.. before.Nodes.Where(node => !IsRemoved(node.Name))],
                Guests = [.. before.Guests.Where(guest => !IsRemoved(guest.Node) || stillListed.Contains(guest.Vmid))],
                Storages = [.. before.Storages.Where(storage => !IsRemoved(storage.Node))],
            };
        }

        return (before, reading);

        bool IsRemoved(string? node) => node is not null && !known.Contains(node);
    }

    private IReadOnlyList<NodeView> BuildNodes(ClusterView before, ClusterReading reading)
    {
        if (reading.Resources is null && reading.Status is null && reading.Details.Count == 0)
        {
            return before.Nodes;
        }

        var next = new SortedDictionary<string, NodeView>(StringComparer.Ordinal);
        foreach (var node in before.Nodes)
        {
            next[node.Name] = node;
        }

        var listed = new HashSet<string>(StringComparer.Ordinal);

        foreach (var row in reading.Resources ?? [])
        {
            if (row is not { Type: "node", Node: { } name })
            {
                continue;
            }

            listed.Add(name);
            var old = next.GetValueOrDefault(name);
            if (!_nodeUptimes.TryGetValue(name, out var uptime))
            {
                _nodeUptimes[name] = uptime = new();
            }

            // An offline node has no uptime, but is listed with its old one again when it rejoins.
            if (row.Status is not "offline")
            {
                uptime.Update(row.Uptime, reading.RequestedAt ?? reading.At, reading.At);
            }

            var status = GetNodeStatus(name, row, uptime, reading.At);
            next[name] = (
                old
                ?? new NodeView
                {
                    Name = Intern(name),
                    Status = status,
                    ObservedAt = reading.At,
                }
            ) with
            {
                Status = status,
                Missing = false,
                ObservedAt = reading.At,
                Cpu = row.Cpu,
                MaxCpu = (int?)row.MaxCpu,
                Memory = row.Mem,
                MaxMemory = row.MaxMem,
                RootUsed = row.Disk,
                RootTotal = row.MaxDisk,
                StartedAt = uptime.StartedAt,
                Restarts = uptime.Restarts,
                StaleSince = status is NodeStatus.Unknown ? uptime.StaleSince : null,
            };
        }

        foreach (var row in reading.Status ?? [])
        {
            if (row.Type != "node")
            {
                continue;
            }

            listed.Add(row.Name);
            // Membership comes directly from corosync and is more current than the cached resource list.
            var old = next.GetValueOrDefault(row.Name)
                ?? new NodeView
                {
                    Name = Intern(row.Name),
                    Status = NodeStatus.Unknown,
                    ObservedAt = reading.At,
                };
            next[row.Name] = old with
            {
                Missing = false,
                ObservedAt = reading.At,
                Status = row.Online switch
                {
                    false => NodeStatus.Offline,
                    true when old.Status is NodeStatus.Offline && reading.Resources is null => NodeStatus.Online,
                    _ => old.Status,
                },
            };
        }

        foreach (var (name, detail) in reading.Details)
        {
            if (next.GetValueOrDefault(name) is { } node)
            {
                next[name] = WithDetails(node, detail);
            }
        }

        foreach (var name in next.Keys.ToArray())
        {
            var node = next[name];
            if (reading.Resources is not null && !listed.Contains(name))
            {
                node = node with { Missing = true, Status = NodeStatus.Unknown };
            }

            next[name] =
                node.Status is NodeStatus.Online
                    ? node
                    : node with
                    {
                        Cpu = null,
                        Memory = null,
                        Swap = null,
                        IoWait = null,
                        Load = null,
                        RootUsed = null,
                        StartedAt = null,
                    };
        }

        return [.. next.Values];
    }

    private NodeStatus GetNodeStatus(string name, ClusterResource row, UptimeTracker uptime, DateTimeOffset at)
    {
        if (row.Status is "offline")
        {
            _lastOfflineAt[name] = at;
            return NodeStatus.Offline;
        }

        // A token without Sys.Audit gets no uptime.
        var isCurrent = row.Status is "online" && (uptime.HasAdvanced || uptime.StartedAt is null);
        if (isCurrent)
        {
            _lastOfflineAt.Remove(name);
            return NodeStatus.Online;
        }

        if (_lastOfflineAt.TryGetValue(name, out var offlineAt) && (at - offlineAt).Duration() <= MaxRejoinTime)
        {
            return NodeStatus.Offline;
        }

        return row.Status is "online" && uptime.StaleSince is null ? NodeStatus.Online : NodeStatus.Unknown;
    }

    internal static NodeView WithDetails(NodeView node, LiveNodeStatus detail) =>
        node with
        {
            Swap = detail.Swap?.Used,
            MaxSwap = detail.Swap?.Total,
            IoWait = detail.Wait,
            Load = detail.LoadAvg,
            Version = detail.PveVersion?.Split('/') is [_, var version, ..] ? version : detail.PveVersion,
            Kernel = detail.CurrentKernel?.Release ?? detail.KVersion,
            CpuModel = detail.CpuInfo?.Model,
        };

    private GuestView[] BuildGuests(
        IReadOnlyList<GuestView> before,
        IReadOnlyList<ClusterResource> rows,
        IReadOnlyList<NodeView> nodes,
        IReadOnlyList<TaskView> tasks,
        ClusterReading reading
    )
    {
        var unavailableNodes = GetUnavailableNodes(nodes);
        var next = new List<GuestView>(before.Count + 8);
        var zfsSpace = new ZfsFreeSpace(rows);
        var listedVmids = new HashSet<int>(before.Count + 8);
        foreach (var row in rows)
        {
            // A migrating guest can be listed on both nodes at once. The first row wins.
            if (row is not { Type: "qemu" or "lxc", VmId: { } vmid, Node: { } node } || !listedVmids.Add(vmid))
            {
                continue;
            }

            var old = ClusterSnapshot.Find(before, g => g.Vmid.CompareTo(vmid));
            var guest = BuildGuest(old, row, vmid, node, zfsSpace.FindLimit(row), reading.At);
            if (string.IsNullOrEmpty(row.Name) && reading.StoredNames?.GetValueOrDefault(vmid) is { } storedName)
            {
                guest = guest with { Name = storedName };
            }

            var isUnknown = guest.Status is GuestStatus.Unknown || unavailableNodes.Contains(node);
            next.Add(isUnknown ? WithUnknownState(guest, old) : guest);
        }

        foreach (var old in before)
        {
            if (listedVmids.Contains(old.Vmid))
            {
                continue;
            }

            _rates.Remove(old.Vmid);
            _states.Remove(old.Vmid);
            _guestTrackers.Remove(old.Vmid);
            if (FindDestroyTask(old.Vmid, tasks) is { } destroyTask)
            {
                // While the destroy task is running, the row stays unchanged.
                if (destroyTask.State is TaskState.Running)
                {
                    next.Add(old);
                }

                if (destroyTask.State is TaskState.Running or TaskState.Ok or TaskState.Warning)
                {
                    continue;
                }
            }

            next.Add(old.Missing ? old : WithUnknownState(old, old) with { Missing = true });
        }

        _listedAt = reading.At;
        next.Sort(static (a, b) => a.Vmid.CompareTo(b.Vmid));
        return [.. next];
    }

    /// <summary>Reuses the previous string while the name is unchanged or missing.</summary>
    private static string GetGuestName(string? name, string? previousName, int vmid)
    {
        if (string.IsNullOrEmpty(name) || name == previousName)
        {
            return previousName ?? $"{vmid}";
        }

        return name;
    }

    private GuestView BuildGuest(
        GuestView? old,
        ClusterResource row,
        int vmid,
        string node,
        string? diskLimitedBy,
        DateTimeOffset at
    )
    {
        var type = row.Type == "lxc" ? GuestType.Container : GuestType.Vm;
        var previous = old is not null && old.Type == type ? old : null;
        var (status, halt) = _states.Resolve(vmid, row, previous, at);
        var running = status is GuestStatus.Running or GuestStatus.Paused;
        var rates = _rates.Update(vmid, row);
        if (previous is null || !_guestTrackers.TryGetValue(vmid, out var trackers))
        {
            _guestTrackers[vmid] = trackers = (new(), new());
        }

        trackers.Uptime.Update(running ? row.Uptime : null, at, at);
        trackers.Disk.Update(type, row.Status, diskLimitedBy is null ? row.MaxDisk : null);
        // Once its statistics have expired, a guest is listed without its sizes and its template flag.
        var expired = row is { Status: "unknown", MaxMem: null } ? previous : null;
        return new()
        {
            Vmid = vmid,
            Name = GetGuestName(row.Name, previous?.Name, vmid),
            Node = Intern(node),
            Type = type,
            Status = status,
            Halt = halt,
            Cpu = running ? row.Cpu : null,
            MaxCpu = row.MaxCpu ?? expired?.MaxCpu,
            Memory = running ? row.Mem : null,
            MaxMemory = row.MaxMem ?? expired?.MaxMemory,
            MemoryHost = running && row.MemHost is > 0 ? row.MemHost : null,
            // Proxmox reports 0 when it does not know: for every VM, and for a stopped container.
            Disk = type is GuestType.Container && row.Disk > 0 ? row.Disk : null,
            MaxDisk = row.MaxDisk ?? expired?.MaxDisk,
            DiskResizes = trackers.Disk.Resizes,
            DiskLimitedBy = diskLimitedBy,
            NetIn = rates.NetIn,
            NetOut = rates.NetOut,
            DiskRead = rates.DiskRead,
            DiskWrite = rates.DiskWrite,
            StartedAt = trackers.Uptime.StartedAt,
            Restarts = trackers.Uptime.Restarts,
            Tags = row.Tags is null && expired is not null ? expired.Tags : ParseTags(previous?.Tags, row.Tags),
            Pool = Intern(row.Pool),
            Lock = Intern(row.Lock),
            HaState = Intern(row.HaState),
            Template = row.Template ?? expired?.Template ?? false,
        };
    }

    private StorageView[] BuildStorages(
        IReadOnlyList<StorageView> before,
        IReadOnlyList<ClusterResource> rows,
        IReadOnlyList<NodeView> nodes
    )
    {
        var unavailableNodes = GetUnavailableNodes(nodes);
        var next = new SortedDictionary<string, StorageView>(StringComparer.Ordinal);
        var sharedOn = new Dictionary<string, List<StorageOnNode>>(StringComparer.Ordinal);
        foreach (var row in rows)
        {
            if (row is not { Type: "storage", Storage: { } name, Node: { } node })
            {
                continue;
            }

            var shared = row.Shared ?? false;
            var id = shared ? name : $"{node}/{name}";
            var status = unavailableNodes.Contains(node)
                ? StorageStatus.Unknown
                : row.Status switch
                {
                    "available" => StorageStatus.Available,
                    "unknown" or null => StorageStatus.Unknown,
                    _ => StorageStatus.Unavailable,
                };
            if (shared)
            {
                sharedOn.TryAdd(id, []);
                sharedOn[id].Add(new(Intern(node), status));
            }

            // A shared storage has a single row, with the best status of any node.
            if (next.TryGetValue(id, out var existing) && existing.Status <= status)
            {
                continue;
            }

            var old = ClusterSnapshot.Find(before, s => string.CompareOrdinal(s.Id, id));
            var isAvailable = status is StorageStatus.Available;
            next[id] = new()
            {
                Id = old?.Id ?? id,
                Name = Intern(name),
                Node = shared ? null : Intern(node),
                QueryNode = Intern(node),
                Shared = shared,
                Type = Intern(row.PluginType) ?? "unknown",
                Status = status,
                Content =
                    old is not null && old.Content.SequenceEqual(ParseContent(row.Content))
                        ? old.Content
                        : [.. ParseContent(row.Content)],
                Used = isAvailable ? row.Disk : null,
                Total = isAvailable ? row.MaxDisk : null,
            };
        }

        foreach (var (id, onNodes) in sharedOn)
        {
            next[id] = next[id] with { OnNodes = [.. onNodes.OrderBy(n => n.Node, StringComparer.Ordinal)] };
        }

        foreach (var old in before)
        {
            if (!next.ContainsKey(old.Id))
            {
                next[old.Id] = old.Missing
                    ? old
                    : old with
                    {
                        Missing = true,
                        Status = StorageStatus.Unknown,
                        OnNodes = [],
                        Used = null,
                        Total = null,
                    };
            }
        }

        return [.. next.Values];
    }

    private TaskView[] BuildTasks(IReadOnlyList<TaskView> before, IReadOnlyList<ClusterTask> rows)
    {
        var old = before.ToDictionary(t => t.Upid, StringComparer.Ordinal);
        return
        [
            .. rows.Select(row => BuildTask(row, Intern))
                .OfType<TaskView>()
                .OrderByDescending(t => t.State is TaskState.Running)
                .ThenByDescending(t => t.StartedAt)
                .DistinctBy(t => t.Upid)
                .Take(MaxTasks)
                .Select(t => old.GetValueOrDefault(t.Upid) is { } previous && previous == t ? previous : t)
                .OrderBy(t => t.Upid, StringComparer.Ordinal),
        ];
    }

    /// <summary>Returns null if the row has no valid task ID. <c>intern</c> lets equal strings share memory.</summary>
    internal static TaskView? BuildTask(ClusterTask row, Func<string, string> intern)
    {
        if (!Jarvis.Proxmox.Upid.TryParse(row.Upid, out var upid))
        {
            return null;
        }

        var state = row.IsRunning
            ? TaskState.Running
            : row.Status switch
            {
                "OK" => TaskState.Ok,
                null or "unexpected status" => TaskState.Unknown,
                var s when s.StartsWith("WARNINGS", StringComparison.Ordinal) => TaskState.Warning,
                _ => TaskState.Failed,
            };
        var status = state is TaskState.Failed ? RedactError(row.Status!) : row.Status;
        return new(
            row.Upid,
            intern(upid.Node),
            intern(upid.Type),
            upid.Id,
            intern(upid.User),
            upid.StartTime,
            row.EndTime is { } end and >= 0 and <= TimestampLimits.MaxUnixSeconds
                ? DateTimeOffset.FromUnixTimeSeconds(end)
                : null,
            state,
            row.IsRunning || status is null ? null : intern(status)
        );
    }

    /// <summary>The error of a VM that fails to start contains its command line, and reaches viewers and events.</summary>
    private static string RedactError(string error) => Jarvis.Safety.SecretRedactor.Default.Redact(error);

    private static HashSet<string> GetUnavailableNodes(IReadOnlyList<NodeView> nodes) =>
        nodes.Where(n => n.Status is not NodeStatus.Online).Select(n => n.Name).ToHashSet(StringComparer.Ordinal);

    /// <summary>Clears the status and metrics of a guest whose node is unavailable.</summary>
    private static GuestView WithUnknownState(GuestView guest, GuestView? previous) =>
        guest with
        {
            LastKnownStatus = previous?.Status is GuestStatus.Unknown ? previous.LastKnownStatus : previous?.Status,
            Status = GuestStatus.Unknown,
            Halt = null,
            Cpu = null,
            Memory = null,
            MemoryHost = null,
            NetIn = null,
            NetOut = null,
            DiskRead = null,
            DiskWrite = null,
            StartedAt = null,
        };

    /// <summary>
    /// Returns the newest destroy task for this VMID since the guest was last listed. An older task applied to another
    /// guest with the same VMID.
    /// </summary>
    private TaskView? FindDestroyTask(int vmid, IReadOnlyList<TaskView> tasks) =>
        tasks
            .Where(t =>
                t.Type is "qmdestroy" or "vzdestroy" && t.Target == $"{vmid}" && !(t.EndedAt < _listedAt - ProxmoxLag)
            )
            .MaxBy(t => t.StartedAt);

    private static IReadOnlyList<string> ParseTags(IReadOnlyList<string>? old, string? tags)
    {
        if (string.IsNullOrEmpty(tags))
        {
            return [];
        }

        var parsed = tags.Split(
            [';', ',', ' '],
            StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries
        );
        return old is not null && old.SequenceEqual(parsed) ? old : parsed;
    }

    private static IEnumerable<string> ParseContent(string? content) =>
        (content ?? "").Split(',', StringSplitOptions.RemoveEmptyEntries).Order(StringComparer.Ordinal);

    /// <summary>Interns strings that recur in thousands of rows.</summary>
    [return: System.Diagnostics.CodeAnalysis.NotNullIfNotNull(nameof(text))]
    private string? Intern(string? text)
    {
        if (text is null)
        {
            return null;
        }

        if (_internedStrings.TryGetValue(text, out var interned))
        {
            return interned;
        }

        if (_internedStrings.Count < 10_000)
        {
            _internedStrings[text] = text;
        }

        return text;
    }
}
