using System.ComponentModel;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>Lists and refreshes the package updates of one guest. <see cref="UpgradeTools"/> refreshes those of a container.</summary>
internal sealed class GuestPackageTools(TargetResolver resolver, GuestAptRunner apt, PendingUpdateCache cache)
{
    private const int MaxListedPackages = 50;

    [Tool(Tier.Yellow, Scope = ScopeAccess.AnyScope, TimeoutSeconds = 300)]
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
    [Phrase("list the updates of {guests}")]
    [Traits(ToolTraits.Foreground)]
    [Headline("{vmid} has {total#update}[, including {security#security update}].", "{vmid} has no known updates.")]
    [ShowFacts("Updates: total | Security updates: security | packages")]
    [ShowText("{note}")]
    public async Task<Planned<GuestPackageUpdates>> GetGuestUpdatesAsync(
        [Target(Kind.Guest, Effect = Effect.Reads)] GuestRef guest,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var handle = resolver.GetGuest(guest, cluster);
        await RequireCommandsAsync(handle, cancellationToken);
        var plan = new Plan { Summary = $"Query the package manager of {handle.DisplayName} for updates, as root." };
        return new(plan, (_, cancellationToken) => ListAsync(handle, cancellationToken));
    }

    [
        Tool(Tier.Yellow, Scope = ScopeAccess.AnyScope, TimeoutSeconds = 1800),
        Description(
            "Refreshes the package lists (apt update) of a running Linux VM through its guest agent, "
                + "and counts its pending updates. Installs nothing."
        )
    ]
    [Examples(
        "check the VM {guest} for updates",
        "count the pending updates of the VM {guest}",
        "run apt update in the virtual machine {guest}",
        "look for security updates through the guest agent of {guest}"
    )]
    [NoReadBack(UpgradeTools.NoRefreshReadBack)]
    [Phrase("check {guest} for updates")]
    [Traits(ToolTraits.PublicPlan | ToolTraits.Slow)]
    public async Task<Planned<PendingGuestUpdates>> RefreshVmUpdatesAsync(
        [Target(Kind.Guest, Effect = Effect.Adds)] GuestRef guest,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var handle = resolver.GetGuest(guest, cluster);
        if (handle.Type is not ApiGuestType.Qemu)
        {
            throw CreateRefusal(handle, "It is a container. Check it on the Updates page.");
        }

        await RequireCommandsAsync(handle, cancellationToken);
        var plan = new Plan { Summary = $"Refresh the package lists of {handle.DisplayName}, and count its updates." };
        return new(plan, (run, cancellationToken) => RefreshAsync(handle, run, cancellationToken));
    }

    private static WrongStateException CreateRefusal(GuestHandle handle, string reason) =>
        new($"Cannot check {handle.Guest.DisplayName} for updates. {reason}");

    /// <summary>Refuses a guest that does not run, or in which Jarvis cannot run commands.</summary>
    private static async Task RequireCommandsAsync(GuestHandle handle, CancellationToken cancellationToken)
    {
        var obstacle =
            handle.Guest.Status is GuestStatus.Running
                ? GuestUpdatePlanner.FindCommandObstacle(handle, await handle.ReadConfigAsync(cancellationToken))
                : "It is not running.";
        if (obstacle is not null)
        {
            throw CreateRefusal(handle, obstacle);
        }
    }

    private async Task<GuestPackageUpdates> ListAsync(GuestHandle handle, CancellationToken cancellationToken)
    {
        var system = await InspectAsync(handle, cancellationToken);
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

    private async Task<PendingGuestUpdates> RefreshAsync(
        GuestHandle handle,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        cache.Invalidate(handle.Cluster, handle.Vmid);
        var system = await InspectAsync(handle, cancellationToken);
        var pending = await apt.CheckAsync(handle, system, run, cancellationToken);
        return cache.Save(handle.Cluster, handle.Vmid, pending, system.OtherManager);
    }

    private async Task<GuestSystem> InspectAsync(GuestHandle handle, CancellationToken cancellationToken)
    {
        var system = await apt.InspectAsync(handle, cancellationToken);
        if (!system.UsesApt && system.OtherManager is null)
        {
            cache.SaveError(handle.Cluster, handle.Vmid, GuestSystem.UnsupportedReason);
            throw CreateRefusal(handle, GuestSystem.UnsupportedReason);
        }

        return system;
    }
}
