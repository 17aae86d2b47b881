using System.ComponentModel;
using Jarvis.Proxmox;
using Jarvis.Safety;
using Jarvis.Server.Automation.GuestUpdates.Parts;
using Jarvis.Server.Automation.GuestUpdates.Planning;
using Jarvis.Server.Clusters.Actions;
using Jarvis.Server.Operations.Packages;
using Jarvis.Server.Platform.Tools;
using GuestStatus = Jarvis.Server.Clusters.State.GuestStatus;

namespace Jarvis.Server.Automation.GuestUpdates;

/// <summary>Checks a VM for package updates. Containers are checked over SSH, by <see cref="UpgradeTools"/>.</summary>
internal sealed class VmUpdateCheckTools(TargetResolver resolver, GuestAptRunner apt, PendingUpdateCache cache)
{
    [
        Tool(
            Tier.Yellow,
            Outside = true,
            Scope = ScopeAccess.AnyScope,
            TimeoutSeconds = 1800,
            Plan = nameof(PlanRefreshAsync)
        ),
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
    [NoReadBack("package lists that were already current look the same after a refresh")]
    [Phrase("check {guest} for updates")]
    [Traits(ToolTraits.PublicPlan | ToolTraits.Slow)]
    public async Task<PendingGuestUpdates> RefreshVmUpdatesAsync(
        [Target(Kind.Guest, Effect = Effect.Adds)] GuestRef guest,
        ToolRun run,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var handle = resolver.GetGuest(guest, cluster);
        cache.Invalidate(handle.Cluster, handle.Vmid);
        var system = await apt.InspectAsync(handle, cancellationToken);
        if (!system.UsesApt && system.OtherManager is null)
        {
            cache.SaveError(handle.Cluster, handle.Vmid, GuestSystem.UnsupportedReason);
            throw CreateRefusal(handle, GuestSystem.UnsupportedReason);
        }

        var pending = await apt.CheckAsync(handle, system, run, cancellationToken);
        return cache.Save(handle.Cluster, handle.Vmid, pending, system.OtherManager);
    }

    private static WrongStateException CreateRefusal(GuestHandle handle, string reason) =>
        new($"Cannot check {handle.Guest.DisplayName} for updates. {reason}");

    private async Task<Plan> PlanRefreshAsync(GuestRef guest, ClusterKey? cluster, CancellationToken cancellationToken)
    {
        var handle = resolver.GetGuest(guest, cluster);
        var obstacle = handle switch
        {
            { Type: not GuestType.Qemu } => "It is a container. Check it on the Updates page.",
            { Guest.Status: not GuestStatus.Running } => "It is not running.",
            _ => GuestUpdatePlanner.FindCommandObstacle(handle, await handle.ReadConfigAsync(cancellationToken)),
        };
        return obstacle is null
            ? new() { Summary = $"Refresh the package lists of {handle.DisplayName}, and count its updates." }
            : throw CreateRefusal(handle, obstacle);
    }
}
