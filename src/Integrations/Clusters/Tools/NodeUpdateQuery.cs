using System.Text.RegularExpressions;
using Jarvis.Proxmox;

namespace Jarvis.Integrations.Clusters;

/// <summary>Reads the available updates of a node, and the age of its package lists.</summary>
internal static partial class NodeUpdateQuery
{
    private const int MaxRefreshTasks = 30;

    public static async Task<NodeUpdates> ReadAsync(ProxmoxClient client, FanOutTarget target)
    {
        var lastRefresh = FindLastRefreshAsync(client, target.Node);
        var rows = (await client.GetUpdatesAsync(target.Node, CancellationToken.None))
            .Select(p => new UpdateRow(
                p.Package,
                p.OldVersion,
                p.Version,
                p.Origin,
                p.Section,
                p.Origin is "Debian" && DebianStableUpdatePattern().IsMatch(p.Version ?? "")
            ))
            .OrderBy(p => p.LikelySecurity ? 0 : 1)
            .ThenBy(p => p.Package, StringComparer.Ordinal)
            .ToList();
        return new(
            target.Key,
            target.Node,
            rows.Count,
            rows.Count(p => p.LikelySecurity),
            [.. rows.Take(FanOutQuery.MaxRows)],
            Math.Max(0, rows.Count - FanOutQuery.MaxRows)
        )
        {
            CheckedAt = await lastRefresh,
            UnknownBecause =
                rows.Count == 0
                    ? await NodeRepositories.FindProblemAsync(client, target.Node, CancellationToken.None)
                    : null,
        };
    }

    private static async Task<DateTimeOffset?> FindLastRefreshAsync(ProxmoxClient client, string node)
    {
        var filter = new TaskFilter
        {
            Type = "aptupdate",
            Limit = MaxRefreshTasks,
            IncludeRunning = false,
        };
        try
        {
            return (await client.GetNodeTasksAsync(node, filter, CancellationToken.None))
                .Where(task => TaskReport.IsSuccessStatus(task.Status ?? ""))
                .Max(task => UnixTime.FromSeconds(task.EndTime));
        }
        catch (ProxmoxException)
        {
            // The updates are still worth returning, with an unknown age.
            return null;
        }
    }

    /// <summary>
    /// Matches the version suffix of a Debian stable update. Proxmox does not report which updates are security fixes.
    /// </summary>
    [GeneratedRegex(@"[+~]deb\d+u\d+")]
    private static partial Regex DebianStableUpdatePattern();
}
