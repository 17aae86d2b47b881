using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>Read-only tools for the package updates, services and journals of nodes.</summary>
internal sealed class NodeSystemTools(FanOutQuery fanOut, NodeJournalReader journal)
{
    private const int MaxLineLength = JournalText.MaxLineLength;
    private const int MaxTotalLength = 40_000;

    [
        Tool(Tier.Green, Outside = false, Scope = ScopeAccess.WholeClusters),
        Description("Lists a node's available package updates as of its last refresh, likely security fixes first.")
    ]
    [Examples(
        "are there updates for {node}",
        "which packages can be upgraded on {node}",
        "any security patches pending",
        "is Proxmox up to date",
        "is a new kernel available",
        "list the pending apt updates",
        "do my hosts need patching",
        "how many packages are outdated on {node}",
        "updates on {node}",
        "security patches for {node}",
        "is there a newer Proxmox version",
        "is {node} up to date",
        "does {node} need updates",
        "what needs to be updated on {node}",
        "are updates pending on the nodes",
        "is there an update for Proxmox",
        "are there kernel updates",
        "which nodes have no updates",
        "does that include a kernel",
        "is there a kernel in there",
        "what would apt upgrade install on {node}",
        "is a fix for the OpenSSH vulnerability waiting",
        "how many packages is {node} behind",
        "are the nodes patched against the latest CVE"
    )]
    [Headline(
        "It is unknown whether {node} is up to date. {unknownBecause}",
        "{node} has {total#update}[, {likelySecurity#} of them likely security-related].",
        "{node} is up to date."
    )]
    [ShowTable("packages", "package | installed | available | Notes: {?likelySecurity}security")]
    public Task<NodeUpdates> GetUpdatesAsync(
        NodeName node,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    ) => fanOut.QueryNodeAsync(node, cluster, NodeUpdateQuery.ReadAsync, cancellationToken);

    [
        Tool(Tier.Green, Outside = false, Scope = ScopeAccess.WholeClusters),
        Description(
            "Lists a node's system services known to Proxmox, or one of them. "
                + "Failed services come first, then enabled ones that are not running."
        )
    ]
    [Examples(
        "are the services running on {node}",
        "is pveproxy running on {node}",
        "any failed systemd units on {node}",
        "list the daemons of {node}",
        "systemctl status corosync on {node}",
        "is pvestatd alive",
        "is corosync running on {node}",
        "is ssh up on {node}",
        "services on {node}",
        "which services are down on {node}",
        "are all services ok on {node}",
        "did a service crash on {node}",
        "which services failed",
        "is the time sync service running on {node}",
        "are the Proxmox daemons up",
        "are the clocks of the nodes in sync"
    )]
    [Headline(
        "{items#service}[ on {@node}]: {items(activeState=failed or state=failed)#} failed.",
        "{items#service}[ on {@node}][: {items.state:tally}].",
        "Proxmox lists no such service."
    )]
    [ShowTable("items", "Service: name | node | state | Notes: {?activeState=failed}failed")]
    public Task<Rows<ServiceInfo>> GetServicesAsync(
        NodeName node,
        ServiceUnit? unit = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    ) =>
        fanOut.QueryNodesAsync<ServiceInfo>(
            node,
            cluster,
            async (client, target) =>
            {
                var rows = await client.GetServicesAsync(target.Node, cancellationToken);
                var matching = rows.Where(s => unit is null || $"{s.Service}.service" == unit.Value.Value).ToList();
                return matching.Count == 0 && unit is not null
                    ? throw new InvalidOperationException(
                        $"Proxmox lists no service {unit} on {target.Node}. Available: "
                            + $"{string.Join(", ", rows.Select(s => s.Service).Order(StringComparer.Ordinal))}."
                    )
                    :
                    [
                        .. from s in matching
                        orderby s.Service
                        select new ServiceInfo(
                            target.Key,
                            target.Node,
                            s.Service,
                            s.State,
                            s.ActiveState,
                            s.UnitState,
                            s.Desc
                        ),
                    ];
            },
            s =>
                s switch
                {
                    { ActiveState: "failed" } or { State: "failed" } => 0,
                    { UnitState: "enabled", ActiveState: not "active" } => 1,
                    _ => 2,
                },
            cancellationToken
        );

    [
        Tool(Tier.Green, Scope = ScopeAccess.WholeClusters),
        Description(
            "The latest lines of a node's journal, oldest first. With a unit, covers at most the last 7 days. "
                + "Filters search the last 5,000 lines."
        )
    ]
    [Examples(
        "show the logs of {node}",
        "last {number} lines of the syslog on {node}",
        "journalctl for pveproxy on {node}",
        "any errors in the system log of {node}",
        "tail the journal on {node}",
        "what is corosync logging on {node}",
        "kernel messages of {node}",
        "what does the journal of {node} say",
        "show the last {number} log lines from {node}",
        "syslog of {node}",
        "pveproxy logs on {node}",
        "dmesg on {node}",
        "any I/O errors in the kernel log of {node}",
        "what did {node} log before it went down",
        "did the OOM killer run on {node}",
        "any failed SSH logins in the log of {node}",
        "anything suspicious in the logs",
        "any errors in the {node} log",
        "anything odd in the syslog of {node}",
        "did anything get OOM killed",
        "corosync link flaps",
        "any OOM kills",
        "were there any failed logins",
        "any failed logins recently",
        "any brute force attempts",
        "any segfaults or kernel panics on {node}",
        "NIC resets in the log of {node}"
    )]
    [OfferedTo(Audiences.LargeChat)]
    [Headline(
        "{?lines}Matches in the last {searched#journal line} of {node}[ ({unit})]:",
        "No matches in the last {searched#journal line} of {node}[ ({unit})].",
        "{?lines}Latest journal entries of {node}[ ({unit})]:",
        "The journal of {node}[ ({unit})] has no entries."
    )]
    [ShowLog("lines")]
    [ShowText("{?priorityEstimated}The priorities are estimated from the text.")]
    public Task<JournalExcerpt> GetJournalAsync(
        NodeName node,
        ServiceUnit? unit = null,
        [Range(1, 500)] int lines = 100,
        [Description("words that a line must contain"), Length(1, 200)]
        [ExampleValues("killed process", "authentication failure", "segfault")]
            string? search = null,
        [Description("the least severe lines to return")] JournalPriority? priority = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    ) =>
        fanOut.QueryNodeAsync(
            node,
            cluster,
            async (client, target) =>
            {
                var filter = new JournalSearch(lines)
                {
                    Unit = unit?.Value,
                    Text = search,
                    Priority = priority,
                };
                var page = await journal.ReadAsync(client, target.Node, filter);
                var shown = TakeNewestLines([.. page.Lines.Select(line => line.Text)]);
                return new JournalExcerpt(
                    target.Key,
                    target.Node,
                    unit?.Value,
                    page.Since,
                    shown,
                    page.Lines.Count - shown.Count
                )
                {
                    Searched = search is null && priority is null ? null : page.Searched,
                    PriorityEstimated = page.PriorityEstimated,
                };
            },
            cancellationToken
        );

    /// <summary>Returns the newest lines that fit the length limit, oldest first.</summary>
    internal static IReadOnlyList<string> TakeNewestLines(IReadOnlyList<string> lines)
    {
        var remaining = MaxTotalLength;
        return
        [
            .. lines
                .Reverse()
                .Select(l => ShortText.Truncate(l, MaxLineLength))
                .TakeWhile(l => (remaining -= l.Length) >= 0)
                .Reverse(),
        ];
    }
}

/// <summary>
/// The available updates of a node. <c>LikelySecurity</c> counts Debian stable updates, most of which are security
/// fixes.
/// </summary>
public sealed record NodeUpdates(
    string Cluster,
    string Node,
    [Unit(UnitKind.Count)] int Total,
    [Unit(UnitKind.Count)] int LikelySecurity,
    IReadOnlyList<UpdateRow> Packages,
    [Unit(UnitKind.Count)] int NotShown
)
{
    /// <summary>When a Proxmox task last refreshed the node's package lists. Null if that is unknown.</summary>
    public DateTimeOffset? CheckedAt { get; init; }

    /// <summary>Why an empty list does not mean that the node is up to date.</summary>
    public string? UnknownBecause { get; init; }
}

public sealed record UpdateRow(
    string Package,
    string? Installed,
    string? Available,
    string? Origin,
    string? Section,
    bool LikelySecurity
);

/// <summary>A service and its systemd states.</summary>
public sealed record ServiceInfo(
    string Cluster,
    string Node,
    string Name,
    string? State,
    string? ActiveState,
    string? UnitState,
    string? Description
);

/// <summary>
/// Journal lines with timestamps in the node's local time. <c>NotShown</c> counts the older lines that did not fit.
/// </summary>
public sealed record JournalExcerpt(
    string Cluster,
    string Node,
    string? Unit,
    DateOnly? Since,
    IReadOnlyList<string> Lines,
    [Unit(UnitKind.Count)] int NotShown
)
{
    /// <summary>The number of latest lines that the filters were applied to. Null without filters.</summary>
    [Unit(UnitKind.Count)]
    public int? Searched { get; init; }

    /// <summary>Whether the priority filter used the text of the lines, because the node cannot filter.</summary>
    public bool PriorityEstimated { get; init; }
}
