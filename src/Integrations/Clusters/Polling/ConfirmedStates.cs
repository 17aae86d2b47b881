using System.Collections.Concurrent;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// States of guests, storages and nodes that a node confirmed after an action. Proxmox refreshes /cluster/resources
/// only every 10 s, so for that long these states take precedence over it.
/// </summary>
internal sealed class ConfirmedStates
{
    private static readonly TimeSpan MaxListLag = TimeSpan.FromSeconds(12);

    private readonly ConcurrentDictionary<int, (LiveGuestStatus Value, DateTimeOffset At)> _guests = new();
    private readonly ConcurrentDictionary<string, (LiveStorageStatus Value, DateTimeOffset At)> _storages = new(
        StringComparer.Ordinal
    );
    private readonly ConcurrentDictionary<string, LiveNodeStatus> _nodes = new(StringComparer.Ordinal);

    /// <summary>A null field, such as the status, leaves the list's value unchanged.</summary>
    public void AddGuest(LiveGuestStatus guest, DateTimeOffset at) => _guests[guest.VmId] = (guest, at);

    public void AddStorage(ClusterResource row, LiveStorageStatus storage, DateTimeOffset at) =>
        _storages[GetStorageKey(row)] = (storage, at);

    public void AddNode(string node, LiveNodeStatus status) => _nodes[node] = status;

    /// <summary>Moves the confirmed node details into a reading. They are not in the list, so they apply once.</summary>
    public void MoveNodesTo(IDictionary<string, LiveNodeStatus> details)
    {
        foreach (var node in _nodes.Keys)
        {
            if (_nodes.TryRemove(node, out var status))
            {
                details[node] = status;
            }
        }
    }

    /// <summary>Returns the rows with outdated values corrected.</summary>
    public IReadOnlyList<ClusterResource> Apply(IReadOnlyList<ClusterResource> rows, DateTimeOffset now)
    {
        RemoveExpired(_guests, now);
        RemoveExpired(_storages, now);
        return _guests.IsEmpty && _storages.IsEmpty ? rows : [.. rows.Select(Correct)];
    }

    /// <summary>A shared storage has one row for each node, all with the same usage.</summary>
    public static string GetStorageKey(ClusterResource row) => row.Shared is true ? row.Storage ?? row.Id : row.Id;

    private static void RemoveExpired<TKey, TValue>(
        ConcurrentDictionary<TKey, (TValue Value, DateTimeOffset At)> states,
        DateTimeOffset now
    )
        where TKey : notnull
    {
        foreach (var expired in states.Where(state => (now - state.Value.At).Duration() > MaxListLag))
        {
            states.TryRemove(expired);
        }
    }

    private ClusterResource Correct(ClusterResource row) =>
        row switch
        {
            { VmId: { } vmid } when _guests.TryGetValue(vmid, out var guest) => CorrectGuest(row, guest.Value),
            { Type: "storage", Status: "available" } when _storages.TryGetValue(GetStorageKey(row), out var storage) =>
                row with
                {
                    Disk = storage.Value.Used ?? row.Disk,
                    MaxDisk = storage.Value.Total ?? row.MaxDisk,
                },
            _ => row,
        };

    private static ClusterResource CorrectGuest(ClusterResource row, LiveGuestStatus confirmed)
    {
        // A new guest is listed as unknown and without a name. Other states, such as io-error, are never hidden.
        var isNew = row is { Status: "unknown", Name: null } && confirmed.Name is not null;
        if ((isNew || row.Status is "running" or "stopped") && confirmed.Status is { } status && status != row.Status)
        {
            row = row with { Status = status, Cpu = null, Mem = null, MemHost = null, Uptime = null };
        }

        // A container has one size while it runs and another while it is stopped.
        var wasRunning = confirmed.Status is null ? confirmed.Uptime > 0 : confirmed.Status is "running";
        var sizeApplies = row.Type is not "lxc" || wasRunning == (row.Status is "running");
        return row with
        {
            Name = confirmed.Name ?? row.Name,
            Template = confirmed.Template ?? row.Template,
            MaxCpu = confirmed.Cpus ?? row.MaxCpu,
            MaxMem = confirmed.MaxMem ?? row.MaxMem,
            MaxDisk = sizeApplies ? confirmed.MaxDisk ?? row.MaxDisk : row.MaxDisk,
        };
    }
}
