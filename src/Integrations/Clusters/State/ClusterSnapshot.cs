using System.Globalization;

namespace Jarvis.Integrations.Clusters;

/// <summary>An immutable snapshot of a cluster's state. Rows are sorted by key.</summary>
public sealed record ClusterSnapshot(long Sequence, ClusterView View)
{
    public NodeView? Node(string name) => Find(View.Nodes, n => string.CompareOrdinal(n.Name, name));

    public GuestView? Guest(int vmid) => Find(View.Guests, g => g.Vmid.CompareTo(vmid));

    public StorageView? Storage(string id) => Find(View.Storages, s => string.CompareOrdinal(s.Id, id));

    /// <summary>Finds a guest by its VMID as Proxmox writes it: only digits, without leading zeros.</summary>
    internal GuestView? FindGuestByVmidText(string text) =>
        !text.StartsWith('0')
        && text.All(char.IsAsciiDigit)
        && int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var vmid)
            ? Guest(vmid)
            : null;

    internal static T? Find<T>(IReadOnlyList<T> rows, Func<T, int> compare)
        where T : class
    {
        var low = 0;
        var high = rows.Count - 1;
        while (low <= high)
        {
            var middle = (low + high) >>> 1;
            switch (compare(rows[middle]))
            {
                case 0:
                    return rows[middle];
                case < 0:
                    low = middle + 1;
                    break;
                default:
                    high = middle - 1;
                    break;
            }
        }

        return null;
    }
}

/// <summary>A published change: the snapshots before and after it, and their difference.</summary>
public sealed record ClusterChange(
    LiveCluster Cluster,
    ClusterSnapshot Before,
    ClusterSnapshot After,
    ClusterDelta Delta
);
