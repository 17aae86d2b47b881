using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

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
    private const string SwitchUndo = "restore the previous repositories";
    private const int MaxWrites = 50;

    [Tool(Tier.Red, Scope = ScopeAccess.WholeClusters, TimeoutSeconds = 900, StepUndo = SwitchUndo)]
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
    public async Task<Planned<RepositoryReport>> SwitchRepositoryAsync(
        [Target(Kind.Node, Effect = Effect.Changes)] NodeName node,
        [Description("e.g. enterprise or ceph-squid-enterprise"), Format(ValueFormat.Strict), MaxLength(MaxHandles)]
            IReadOnlyList<string>? enable = null,
        [Description("e.g. test"), Format(ValueFormat.Strict), MaxLength(MaxHandles)]
            IReadOnlyList<string>? disable = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var (live, view) = resolver.GetNode(node, cluster);
        var change = await FindChangeAsync(resolver.GetClient(live), view.Name, enable, disable, cancellationToken);
        var isSwitch = enable is null && disable is null;
        List<PlanWarning> warnings = isSwitch
            ? ["Packages in this repository have had less testing than those for subscribers."]
            : [];
        if (change.After.LacksPveUpdates)
        {
            warnings.Add(
                $"{view.Name} then has no Proxmox VE repository that it can use, and gets no updates of Proxmox VE."
            );
        }

        if (change.After.LacksCephUpdates)
        {
            warnings.Add($"{view.Name} then has no Ceph repository that it can use, and gets no updates of Ceph.");
        }

        if (live.Current.View.Nodes.Count > 1)
        {
            warnings.Add(PlanWarning.Note("Use the same repositories on all nodes of the cluster."));
        }

        var plan = new Plan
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
            Undo = SwitchUndo,
        };
        return new(plan, (run, cancellationToken) =>
            ChangeAsync(live, view.Name, change, isSwitch, run, cancellationToken)
        );
    }

    private static JsonArray ToArray(List<string> handles) => [.. handles.Select(handle => (JsonNode)handle)];

    /// <exception cref="WrongStateException">The change is not possible, or not needed.</exception>
    private static async Task<RepositoryChange> FindChangeAsync(
        ProxmoxClient client,
        string node,
        IReadOnlyList<string>? enable,
        IReadOnlyList<string>? disable,
        CancellationToken cancellationToken
    )
    {
        // The subscription may be new.
        client.Forget();
        var repositories = await NodeRepositories.ReadAsync(client, node, cancellationToken);
        return RepositoryChange.Create(node, repositories, enable, disable);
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
            var current = await NodeRepositories.ReadAsync(client, node, cancellationToken);
            await (
                current.FindEntryToEnable(handle) is { } entry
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
            var current = await NodeRepositories.ReadAsync(client, node, cancellationToken);
            if (current.Enabled.FirstOrDefault(e => change.Disable.Contains(e.Handle)) is not { } entry)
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

    private async Task<RepositoryReport> ChangeAsync(
        LiveCluster live,
        string node,
        RepositoryChange change,
        bool isSwitch,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var client = resolver.GetClient(live);
        await ApplyAsync(client, node, change, cancellationToken);
        await run.RequireAsync(async token =>
        {
            var enabled = (await NodeRepositories.ReadAsync(client, node, token)).EnabledHandles.ToList();
            var isApplied = change.Enable.TrueForAll(enabled.Contains) && !change.Disable.Exists(enabled.Contains);
            return Verification.FromRead(
                isApplied,
                $"{node} uses these Proxmox repositories: {PlanText.FormatList(enabled)}"
            );
        });
        if (isSwitch)
        {
            await RefreshAsync(live, client, node, run, cancellationToken);
        }

        var undo = new JsonObject
        {
            ["node"] = node,
            ["enable"] = ToArray(change.Disable),
            ["disable"] = ToArray(change.Enable),
        };
        return new(live.Key, node, change.Enable, change.Disable)
        {
            Undo = UndoCall.Create("switch_repository", live, undo),
        };
    }
}
