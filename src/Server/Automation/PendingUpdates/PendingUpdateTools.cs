using System.ComponentModel;
using Jarvis.Safety;
using Jarvis.Server.Apps;
using Jarvis.Server.Apps.Images;
using Jarvis.Server.Automation.GuestUpdates;
using Jarvis.Server.Automation.GuestUpdates.Parts;
using Jarvis.Server.Automation.GuestUpdates.Planning;
using Jarvis.Server.Clusters.Actions;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Clusters.Tools;
using Jarvis.Server.Operations.Packages;
using Jarvis.Server.Platform.Tools;

namespace Jarvis.Server.Automation.PendingUpdates;

/// <summary>Tools that list pending updates. They never refresh package lists.</summary>
internal sealed class PendingUpdateTools(
    TargetResolver resolver,
    FanOutQuery fanOut,
    PendingUpdateCache cache,
    GuestAptRunner apt,
    AppReader apps,
    ImageUpdateSource appUpdates
)
{
    private const int MaxListedPackages = 50;

    [Tool(Tier.Green, Outside = true, Scope = ScopeAccess.WholeClusters)]
    [Description(
        "One list of the pending updates of all nodes, guests and app images, each as of its last check (checkedAt). "
            + "'unread' names those whose updates are unknown; get_guest_updates checks a guest."
    )]
    [Examples(
        "what needs updating anywhere",
        "overview of pending updates across nodes, guests and apps",
        "is everything up to date",
        "what is out of date in my homelab",
        "list everything that has an update waiting"
    )]
    [OfferedTo(Audiences.LargeChat | Audiences.SmallChat)]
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

    [Tool(
        Tier.Yellow,
        Outside = true,
        Scope = ScopeAccess.AnyScope,
        TimeoutSeconds = 300,
        Plan = nameof(PlanGetGuestUpdatesAsync)
    )]
    [Description(
        "Lists the available package updates in one running Linux VM or container, from its own package lists. "
            + "Does not refresh those lists."
    )]
    [Examples(
        "which packages are upgradable inside {guest}",
        "list the outdated packages of the VM {guest}",
        "apt list --upgradable in {guest}",
        "name the security updates waiting inside {guest}"
    )]
    [ChangesNothing]
    [Phrase("list the updates of {guest}")]
    [Traits(ToolTraits.Foreground)]
    [OfferedTo(Audiences.LargeInvestigation)]
    public async Task<GuestPackageUpdates> GetGuestUpdatesAsync(
        [Target(Kind.Guest, Effect = Effect.Reads)] GuestRef guest,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var handle = resolver.GetGuest(guest, cluster);
        var system = await apt.InspectAsync(handle, cancellationToken);
        if (!system.UsesApt && system.OtherManager is null)
        {
            cache.SaveError(handle.Cluster, handle.Vmid, GuestSystem.UnsupportedReason);
            throw CreateRefusal(handle, GuestSystem.UnsupportedReason);
        }

        var pending = await apt.ListAsync(handle, system, cancellationToken);
        await cache.SaveUnrefreshedAsync(
            handle.Cluster,
            handle.Vmid,
            apt.GetHost(handle),
            pending,
            system.OtherManager,
            cancellationToken
        );
        var packages = pending.Steps.OrderByDescending(step => step.IsSecurity).Select(step => step.Package);
        return new(
            handle.Cluster.Key,
            handle.Vmid,
            handle.Guest.Name,
            pending.Steps.Count,
            pending.SecurityCount,
            [.. packages.Take(MaxListedPackages)],
            "Updates that were published after the guest last refreshed its package lists are missing."
        );
    }

    private static WrongStateException CreateRefusal(GuestHandle handle, string reason) =>
        new($"Cannot list the updates of {handle.Guest.DisplayName}. {reason}");

    private async Task<Plan> PlanGetGuestUpdatesAsync(
        GuestRef guest,
        ClusterKey? cluster,
        CancellationToken cancellationToken
    )
    {
        var handle = resolver.GetGuest(guest, cluster);
        var obstacle =
            handle.Guest.Status is GuestStatus.Running
                ? GuestUpdatePlanner.FindCommandObstacle(handle, await handle.ReadConfigAsync(cancellationToken))
                : "It is not running.";
        return obstacle is null
            ? new() { Summary = $"Query the package manager of {handle.DisplayName} for updates, as root." }
            : throw CreateRefusal(handle, obstacle);
    }

    /// <summary>The checks of guests and apps are known even if no node responds.</summary>
    private async Task<Rows<NodeUpdates>> ReadNodesAsync(ClusterKey? cluster, CancellationToken cancellationToken)
    {
        try
        {
            return await fanOut.QueryNodesAsync<NodeUpdates>(
                null,
                cluster,
                "pending updates",
                NodeUpdateQuery.Calls,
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
