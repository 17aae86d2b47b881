using System.Text.RegularExpressions;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Server.Clusters.Actions;

namespace Jarvis.Server.Clusters.Tools;

/// <summary>Reads the available updates of a node, and the age of its package lists.</summary>
internal static partial class NodeUpdateQuery
{
    public const int Calls = 3;

    private const int MaxRefreshTasks = 30;

    public static async Task<NodeUpdates> ReadAsync(ProxmoxClient client, FanOutTarget target)
    {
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
            CheckedAt = await FindLastRefreshAsync(client, target.Node),
            UnknownBecause =
                rows.Count == 0 ? await FindRepositoryProblemAsync(client, target.Node, CancellationToken.None) : null,
        };
    }

    /// <summary>The component identifies a repository of Proxmox VE, also on a mirror.</summary>
    public static bool IsProxmoxComponent(string component) => component.StartsWith("pve", StringComparison.Ordinal);

    /// <summary>Without its repository, Proxmox VE has no updates however old its packages are.</summary>
    public static async Task<string?> FindRepositoryProblemAsync(
        ProxmoxClient client,
        string node,
        CancellationToken cancellationToken
    )
    {
        AptRepositories repositories;
        try
        {
            repositories = await client.GetRepositoriesNowAsync(node, cancellationToken);
        }
        catch (ProxmoxException)
        {
            return "The node's repositories cannot be read. Check that the token has Sys.Audit, or try again later.";
        }

        if (repositories.Errors is [_, ..])
        {
            return "A repository file is invalid. Run apt update on the node, and correct the line that it names.";
        }

        var components =
            from file in repositories.Files ?? []
            from entry in file.Repositories ?? []
            where entry.Enabled is true
            from component in entry.Components ?? []
            select component;
        return components.Any(IsProxmoxComponent)
            ? null
            : "No Proxmox VE repository is enabled. Enable one, and refresh the package lists.";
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
