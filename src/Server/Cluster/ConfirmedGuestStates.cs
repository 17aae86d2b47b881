using System.Collections.Concurrent;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Server.Cluster;

/// <summary>
/// Power states that a guest's own node confirmed after an action. Proxmox refreshes /cluster/resources only every
/// 10 s, so for that long these states take precedence over it.
/// </summary>
internal sealed class ConfirmedGuestStates
{
    private static readonly TimeSpan MaxListLag = TimeSpan.FromSeconds(12);

    private readonly ConcurrentDictionary<int, (string Status, DateTimeOffset At)> _states = new();

    public void Add(int vmid, string status, DateTimeOffset at) => _states[vmid] = (status, at);

    /// <summary>Returns the rows with outdated power states corrected. The usage of a corrected row is unknown.</summary>
    public IReadOnlyList<ClusterResource> Apply(IReadOnlyList<ClusterResource> rows, DateTimeOffset now)
    {
        foreach (var expired in _states.Where(state => (now - state.Value.At).Duration() > MaxListLag))
        {
            _states.TryRemove(expired);
        }

        return _states.IsEmpty ? rows : [.. rows.Select(Correct)];
    }

    private ClusterResource Correct(ClusterResource row) =>
        row is { VmId: { } vmid, Status: "running" or "stopped" }
        && _states.TryGetValue(vmid, out var confirmed)
        && confirmed.Status != row.Status
            ? row with
            {
                Status = confirmed.Status,
                Cpu = null,
                Mem = null,
                MemHost = null,
                Uptime = null,
            }
            : row;
}
