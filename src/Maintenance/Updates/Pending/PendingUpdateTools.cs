using System.ComponentModel;
using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Apps;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>Tools that list pending updates. They never refresh package lists.</summary>
internal sealed class PendingUpdateTools(
    TargetResolver resolver,
    FanOutQuery fanOut,
    PendingUpdateCache cache,
    AppReader apps,
    ImageUpdateSource appUpdates
)
{
    [Tool(Tier.Green, Scope = ScopeAccess.WholeClusters)]
    [Description(
        "One list of the pending updates of all nodes, guests and app images, each as of its last check (checkedAt). "
            + "'unread' and 'notRunning' name those whose updates are unknown; get_guest_updates checks a guest."
    )]
    [Examples(
        "what needs updating anywhere",
        "overview of pending updates across nodes, guests and apps",
        "is everything up to date",
        "what is out of date in my homelab",
        "list everything that has an update waiting",
        "are there updates",
        "any updates pending",
        "do I need to update anything",
        "which guests need updates",
        "are there updates for {guest}",
        "is {guest} up to date",
        "does {guest} need patching",
        "anything outdated",
        "are any security updates available",
        "updates",
        "is a new version of {guest} out",
        "when did you last check for updates",
        "is {guest} on the latest release",
        "which containers have outdated packages",
        "how far behind am I with patches",
        "which guest is the most out of date",
        "any updates waiting",
        "what needs patching",
        "am I up to date",
        "which guests have security updates"
    )]
    [OfferedTo(Audiences.LargeChat | Audiences.SmallChat)]
    [Headline(
        "Updates are pending for {items(total)#system}[, with security updates for {items(security)#}].[{?unread} Some systems could not be checked.]",
        "{?!items}{?!unread}The updates of {notRunning.vmid} are unknown.",
        "{?unread}No updates are known for the systems that could be read.",
        "No updates are pending[{?notRunning} for the running systems]."
    )]
    [ShowTable(
        "items",
        "Name: [{?kind=node}{name:node}][{?kind=vm,container}{vmid}][{?kind=app}{name}] | Type: kind | Updates: total",
        "Security updates: security | newerVersion | checkedAt"
    )]
    [ShowWarning("unread", "Not checked: {source:origin}. {reason:sentence}")]
    [ShowText("Not running, so not checked: {notRunning.vmid}.")]
    public async Task<PendingUpdateReport> GetPendingUpdatesAsync(
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var report = new PendingUpdateReportBuilder();
        report.AddNodes(await ReadNodesAsync(cluster, cancellationToken));
        foreach (var live in resolver.GetClusters(cluster))
        {
            if (TargetResolver.GetReadProblem(live) is { } problem)
            {
                report.AddError(problem);
            }

            var view = live.Current.View;
            report.AddGuests(view, cache.List(live).Items);
            report.AddApps(view, await apps.ReadAsync([live], null, cancellationToken), appUpdates);
        }

        return report.Build();
    }

    /// <summary>The checks of guests and apps are known even if no node responds.</summary>
    private async Task<Rows<NodeUpdates>> ReadNodesAsync(ClusterKey? cluster, CancellationToken cancellationToken)
    {
        try
        {
            return await fanOut.QueryNodesAsync<NodeUpdates>(
                null,
                cluster,
                async (client, target) => [await NodeUpdateQuery.ReadAsync(client, target)],
                _ => 0,
                int.MaxValue,
                cancellationToken
            );
        }
        catch (ReadFailedException e)
        {
            return new([], 0, [new("nodes", e.Message)]);
        }
    }
}
