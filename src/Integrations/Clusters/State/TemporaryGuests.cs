using System.Collections.Concurrent;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// The guests that Jarvis has created for restore drills. The poller leaves them out of the cluster state, so that they
/// cause no alerts, recommendations or coverage gaps, and no tool can target them.
/// </summary>
internal sealed class TemporaryGuests
{
    private readonly ConcurrentDictionary<int, DateTimeOffset> _hiddenUntil = new();

    public bool Contains(int vmid) => _hiddenUntil.ContainsKey(vmid);

    public void Hide(int vmid) => _hiddenUntil[vmid] = DateTimeOffset.MaxValue;

    /// <summary>Hides the guest, unless this VMID is already hidden.</summary>
    public bool TryHide(int vmid) => _hiddenUntil.TryAdd(vmid, DateTimeOffset.MaxValue);

    /// <summary>Shows the guest with this VMID again, from the first poll at or after <paramref name="at"/>.</summary>
    public void Release(int vmid, DateTimeOffset at) => _hiddenUntil[vmid] = at;

    public IReadOnlyList<ClusterResource> RemoveFrom(IReadOnlyList<ClusterResource> rows, DateTimeOffset polledAt)
    {
        if (_hiddenUntil.IsEmpty)
        {
            return rows;
        }

        foreach (var expired in _hiddenUntil.Where(entry => entry.Value <= polledAt))
        {
            _hiddenUntil.TryRemove(expired);
        }

        return [.. rows.Where(row => row.VmId is not { } vmid || !Contains(vmid))];
    }

    /// <summary>Removes a guest that was published before it was hidden, which would otherwise count as missing.</summary>
    public ClusterView RemoveFrom(ClusterView view) =>
        _hiddenUntil.IsEmpty || !view.Guests.Any(guest => Contains(guest.Vmid))
            ? view
            : view with
            {
                Guests = [.. view.Guests.Where(guest => !Contains(guest.Vmid))],
            };
}
