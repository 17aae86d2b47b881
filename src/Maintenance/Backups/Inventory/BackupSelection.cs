using System.Globalization;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Maintenance.Backups;

/// <summary>The guests that a vzdump job selects. A pool overrides a list of IDs, which overrides "all".</summary>
internal sealed class BackupSelection(string? pool, string? vmids, bool all, string? exclude)
{
    private static readonly char[] Separators = [',', ';', ' ', '\0'];
    private readonly HashSet<int> _vmids = ParseIds(vmids);
    private readonly HashSet<int> _excluded = ParseIds(exclude);

    public bool Includes(GuestView guest)
    {
        if (!string.IsNullOrEmpty(pool))
        {
            return guest.Pool == pool;
        }

        // An exclusion list implies "all".
        return _vmids.Count > 0
            ? _vmids.Contains(guest.Vmid)
            : (all || _excluded.Count > 0) && !_excluded.Contains(guest.Vmid);
    }

    /// <summary>Whether the guest is selected by its ID, as opposed to by a pool or "all".</summary>
    public bool Lists(GuestView guest) => string.IsNullOrEmpty(pool) && _vmids.Contains(guest.Vmid);

    public static HashSet<int> ParseIds(string? list) =>
        [
            .. (list ?? "")
                .Split(Separators, StringSplitOptions.RemoveEmptyEntries)
                .Select(id =>
                    int.TryParse(id, NumberStyles.None, CultureInfo.InvariantCulture, out var vmid) ? vmid : 0
                )
                .Where(vmid => vmid > 0),
        ];
}
