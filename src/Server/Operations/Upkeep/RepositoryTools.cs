using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Text.Json.Nodes;
using Jarvis.Proxmox;
using Jarvis.Safety;
using Jarvis.Server.Clusters.Actions;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Platform.Tools;

namespace Jarvis.Server.Operations.Upkeep;

/// <summary>The handles of the repositories that were enabled and disabled.</summary>
public sealed record RepositoryReport(
    string Cluster,
    string Node,
    IReadOnlyList<string> Enabled,
    IReadOnlyList<string> Disabled
)
{
    public UndoCall? Undo { get; init; }
}

/// <summary>The tool that changes which of Proxmox's repositories a node uses. It never touches the subscription notice.</summary>
internal sealed class RepositoryTools(TargetResolver resolver, ProxmoxTaskRunner taskRunner)
{
    private const int MaxHandles = 10;
    private const int MaxWrites = 50;

    [Tool(
        Tier.Red,
        Outside = true,
        Scope = ScopeAccess.WholeClusters,
        TimeoutSeconds = 900,
        Plan = nameof(PlanSwitchRepositoryAsync),
        Outline = nameof(OutlineSwitchRepository)
    )]
    [Description(
        "Switches a node without a subscription from the enterprise to the no-subscription repositories, and refreshes its package lists. "
            + "With enable or disable, changes exactly those repositories instead."
    )]
    [Examples(
        "switch {node} to the no-subscription repository",
        "use the free repository on {node}",
        "turn off the enterprise repo of {node}",
        "fix the package sources of {node}, I have no subscription"
    )]
    [ReadBack("the node's repositories")]
    [Phrase("change the package repositories of {node}")]
    [Traits(ToolTraits.PublicPlan)]
    [NeedsPrivileges(AclPaths.Node, "Sys.Modify")]
    public async Task<RepositoryReport> SwitchRepositoryAsync(
        [Target(Kind.Node, Effect = Effect.Changes)] NodeName node,
        ToolRun run,
        [Description("e.g. enterprise or ceph-squid-enterprise"), Format(ValueFormat.Strict), MaxLength(MaxHandles)]
            IReadOnlyList<string>? enable = null,
        [Description("e.g. test"), Format(ValueFormat.Strict), MaxLength(MaxHandles)]
            IReadOnlyList<string>? disable = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var (live, view) = resolver.GetNode(node, cluster);
        var client = resolver.GetClient(live);
        var change = await FindChangeAsync(client, view.Name, enable, disable, cancellationToken);
        await ApplyAsync(client, view.Name, change, cancellationToken);
        await run.RequireAsync(async token =>
        {
            var enabled = (await ReadAsync(client, view.Name, token)).Enabled.ToList();
            var isApplied = change.Enable.TrueForAll(enabled.Contains) && !change.Disable.Exists(enabled.Contains);
            return Verification.FromRead(
                isApplied,
                $"{view.Name} uses these Proxmox repositories: {PlanText.FormatList(enabled)}"
            );
        });
        if (enable is null && disable is null)
        {
            await RefreshAsync(live, client, view.Name, run, cancellationToken);
        }

        var undo = new JsonObject
        {
            ["node"] = view.Name,
            ["enable"] = ToArray(change.Disable),
            ["disable"] = ToArray(change.Enable),
        };
        return new(live.Key, view.Name, change.Enable, change.Disable)
        {
            Undo = UndoCall.Create("switch_repository", live, undo),
        };
    }

    private static JsonArray ToArray(List<string> handles) => [.. handles.Select(handle => (JsonNode)handle)];

    private static StepOutline OutlineSwitchRepository() => new() { Undo = "restore the previous repositories" };

    private static async Task<NodeRepositories> ReadAsync(
        ProxmoxClient client,
        string node,
        CancellationToken cancellationToken
    ) => new(await client.GetRepositoriesNowAsync(node, cancellationToken));

    /// <exception cref="WrongStateException">The change is not possible, or not needed.</exception>
    private static async Task<RepositoryChange> FindChangeAsync(
        ProxmoxClient client,
        string node,
        IReadOnlyList<string>? enable,
        IReadOnlyList<string>? disable,
        CancellationToken cancellationToken
    )
    {
        var repositories = await ReadAsync(client, node, cancellationToken);
        if (repositories.InvalidFile is { } file)
        {
            throw new WrongStateException(
                $"Cannot change the repositories of {node}: {PlainText.Shown(file, 200)} is invalid. Correct that file first."
            );
        }

        if (enable is null && disable is null)
        {
            (enable, disable) = await SelectNoSubscriptionAsync(client, node, repositories, cancellationToken);
        }

        List<string> named = [.. enable ?? [], .. disable ?? []];
        if (named.Except(repositories.Known).FirstOrDefault() is { } unknown)
        {
            throw StateErrors.Permanent(
                $"{node} has no repository {PlainText.Shown(unknown, 60)}. Available: {PlanText.FormatList(repositories.Known)}."
            );
        }

        if ((enable ?? []).Intersect(disable ?? []).FirstOrDefault() is { } both)
        {
            throw StateErrors.Permanent($"Cannot both enable and disable {both}.", "disable");
        }

        var change = new RepositoryChange(
            [.. (enable ?? []).Except(repositories.Enabled)],
            [.. (disable ?? []).Intersect(repositories.Enabled)],
            repositories
                .Enabled.Concat(enable ?? [])
                .Except(disable ?? [])
                .All(handle => handle.StartsWith("ceph-", StringComparison.Ordinal))
        );
        return change.Enable.Count + change.Disable.Count > 0
            ? change
            : throw StateErrors.AlreadyDone($"{node} already uses these repositories.");
    }

    private static async Task<(List<string> Enable, List<string> Disable)> SelectNoSubscriptionAsync(
        ProxmoxClient client,
        string node,
        NodeRepositories repositories,
        CancellationToken cancellationToken
    )
    {
        client.Forget();
        if ((await client.GetSubscriptionAsync(node, cancellationToken)).Status is "active")
        {
            throw StateErrors.Permanent(
                $"{node} has an active subscription, so it should keep the enterprise repository."
            );
        }

        var packages = await client.GetPackageVersionsAsync(node, cancellationToken);
        var hasCeph = packages.Any(package => package is { Package: "ceph", CurrentState: "Installed" });
        List<string> enterprise =
        [
            .. repositories.Enabled.Where(handle =>
                handle.EndsWith(NodeRepositories.Enterprise, StringComparison.Ordinal)
            ),
        ];
        // A node with Ceph must stay on its Ceph release.
        var replacements = enterprise
            .Where(_ => hasCeph)
            .Select(handle =>
                handle.Replace(NodeRepositories.Enterprise, NodeRepositories.NoSubscription, StringComparison.Ordinal)
            );
        return ([.. replacements.Prepend(NodeRepositories.NoSubscription).Distinct()], enterprise);
    }

    /// <summary>Enables first, so that an interrupted change leaves the node with a repository. Each write changes the digest.</summary>
    private static async Task ApplyAsync(
        ProxmoxClient client,
        string node,
        RepositoryChange change,
        CancellationToken cancellationToken
    )
    {
        foreach (var handle in change.Enable)
        {
            // Proxmox VE 8 adds a duplicate if it is asked to add a repository that has a disabled entry.
            var current = await ReadAsync(client, node, cancellationToken);
            await (
                !current.NeedsEntry(handle)
                && current.Entries.LastOrDefault(entry => entry.Handle == handle) is { } entry
                    ? client.SetRepositoryEnabledAsync(
                        node,
                        entry.Path,
                        entry.Index,
                        true,
                        current.Digest,
                        cancellationToken
                    )
                    : client.AddRepositoryAsync(node, handle, current.Digest, cancellationToken)
            );
        }

        for (var writes = 0; writes < MaxWrites; writes++)
        {
            var current = await ReadAsync(client, node, cancellationToken);
            if (current.Entries.FirstOrDefault(e => e.IsEnabled && change.Disable.Contains(e.Handle)) is not { } entry)
            {
                return;
            }

            await client.SetRepositoryEnabledAsync(
                node,
                entry.Path,
                entry.Index,
                false,
                current.Digest,
                cancellationToken
            );
        }
    }

    /// <summary>Another repository can fail the refresh. The switch has then still happened, and keeps its undo.</summary>
    private async Task RefreshAsync(
        LiveCluster cluster,
        ProxmoxClient client,
        string node,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var operation = $"Refreshing the package lists of {node}";
            await taskRunner.RunAsync(
                cluster,
                client,
                operation,
                async token => await client.RefreshUpdatesAsync(node, token),
                run,
                cancellationToken
            );
        }
        catch (TaskFailedException)
        {
            run.Report(
                Verification.NotConfirmed(
                    $"{node} has the new repositories, but refreshing its package lists failed, as the task's log shows"
                )
            );
        }
    }

    private async Task<Plan> PlanSwitchRepositoryAsync(
        NodeName node,
        IReadOnlyList<string>? enable,
        IReadOnlyList<string>? disable,
        ClusterKey? cluster,
        CancellationToken cancellationToken
    )
    {
        var (live, view) = resolver.GetNode(node, cluster);
        var change = await FindChangeAsync(resolver.GetClient(live), view.Name, enable, disable, cancellationToken);
        var isSwitch = enable is null && disable is null;
        List<PlanWarning> warnings = isSwitch
            ? ["Packages in this repository have had less testing than those for subscribers."]
            : [];
        if (change.LeavesNone)
        {
            warnings.Add($"{view.Name} then has no Proxmox VE repository, and gets no updates of Proxmox VE.");
        }

        if (live.Current.View.Nodes.Count > 1)
        {
            warnings.Add(PlanWarning.Note("Use the same repositories on all nodes of the cluster."));
        }

        return new()
        {
            Summary = isSwitch
                ? $"Switch {view.Name} to the no-subscription repository."
                : $"Change the package repositories of {view.Name}.",
            Changes =
            [
                .. change.Enable.Select(handle => new Change(handle, "off", "on")),
                .. change.Disable.Select(handle => new Change(handle, "on", "off")),
            ],
            WarningDetails = warnings,
            Undo = OutlineSwitchRepository().Undo,
        };
    }

    private sealed record RepositoryChange(List<string> Enable, List<string> Disable, bool LeavesNone);
}
