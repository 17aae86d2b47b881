using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Assistant.Investigation;

internal sealed class ChangeTools(ChangeTimeline timeline, TargetResolver resolver, TimeProvider clock)
{
    [
        Tool(Tier.Green, Scope = ScopeAccess.AnyScope),
        Description(
            "Lists what changed on a guest, a node or the cluster, newest first: configuration changes with old and "
                + "new values and the user, package upgrades, migrations, reboots and tasks. If an entry has "
                + "notBefore, the change happened between notBefore and at."
        )
    ]
    [Examples(
        "what changed on {guest}",
        "who modified the config of {guest}",
        "what changed since yesterday",
        "recent configuration changes on {node}",
        "did anyone touch {guest} this week",
        "change history of {guest}",
        "who changed the memory of {guest}",
        "what is different since it last worked",
        "what changed today",
        "what changed on {node} since yesterday",
        "what has been changed this week",
        "what changed on {guest} in the last {number} days",
        "did anything change recently",
        "did anyone modify the config of {guest}",
        "when was {node} last patched",
        "when did I last upgrade {guest}",
        "when were packages last installed on {node}",
        "{guest} worked yesterday, did something change",
        "what did I change on {guest}",
        "when was the disk of {guest} resized",
        "who edited the settings",
        "when was {guest} moved to another node",
        "what was upgraded last time on {node}",
        "has {guest} always been on {node}"
    )]
    [Headline("{clusters.entries#change}[ of {@guest}][ on {@node}].", "No changes are recorded for that period.")]
    [ShowWarning("clusters.warnings")]
    [ShowTable("clusters.entries", "Change: summary | Node: {?!vmid}{node} | at | user | Notes: failed: {error}")]
    [ShowText("{?clusters.truncated}There are more changes. Name a guest, a node or a shorter period.")]
    public async Task<ChangeTimelineResult> GetChangeTimelineAsync(
        [Target(Kind.Guest)] GuestRef? guest = null,
        [Description("ignored if guest is set")] NodeName? node = null,
        [Range(1, ChangeTimeline.MaxHours), Description("how far to look back")] int hours = 24,
        [Range(1, 200)] int limit = 50,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var now = clock.GetUtcNow();
        var query = new ChangeQuery("", now.AddHours(-hours), now, Limit: limit);
        IEnumerable<ChangeQuery> queries = (guest, node) switch
        {
            ({ } target, _) =>
            [
                query with
                {
                    Cluster = resolver.GetGuest(target, cluster).Cluster.Key,
                    Vmid = target.Id.Value,
                },
            ],
            (_, { } name) => [query with { Cluster = resolver.GetNode(name, cluster).Cluster.Key, Node = name.Value }],
            _ => resolver.GetClusters(cluster).Select(live => query with { Cluster = live.Key }),
        };
        return new(await Task.WhenAll(queries.Select(item => ReadAsync(item, cancellationToken))));
    }

    private async Task<ClusterChanges> ReadAsync(ChangeQuery query, CancellationToken cancellationToken)
    {
        var response = await timeline.GetAsync(query, cancellationToken);
        // The settings have the same information as the diff, in fewer tokens.
        return new(
            query.Cluster,
            response.Warnings,
            response.Truncated,
            [.. response.Entries.Select(entry => entry with { Diff = null })]
        );
    }
}

internal sealed record ChangeTimelineResult(IReadOnlyList<ClusterChanges> Clusters);

internal sealed record ClusterChanges(
    string Cluster,
    IReadOnlyList<string> Warnings,
    bool Truncated,
    IReadOnlyList<ChangeEntry> Entries
);
