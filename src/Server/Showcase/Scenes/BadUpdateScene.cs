using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Updates;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Platform.Demo;

namespace Jarvis.Server.Showcase;

/// <summary>Makes a guest's next package upgrade break its services, and suggests that upgrade.</summary>
internal sealed class BadUpdateScene(DemoSimulator demo, GuestUpdateStore updates, TimeProvider time) : Scene
{
    /// <summary>The shortest time that the tool allows.</summary>
    private const int CheckTimeoutSeconds = 30;

    public override string Id => "update";

    public override string Title => "Break an update";

    public override string Summary => "Jarvis notices and rolls it back.";

    public override IReadOnlyList<string> Stages => ["Approve", "Snapshot", "Update", "Check services", "Roll back"];

    public override bool RunsAction => true;

    public override async Task<SceneRun> StartAsync(
        LiveCluster cluster,
        SceneTargets targets,
        CancellationToken cancellationToken
    )
    {
        var guest = PickGuest(cluster, targets.Update);
        var startedAt = time.GetUtcNow();
        var restore = demo.SaveGuest(guest.Vmid);
        var clearFault = await demo.AddFaultAsync("guest-bad-upgrade", PlanText.FormatNumber(guest.Vmid));
        var hasRolledBack = false;
        return new(
            async (_, token) =>
            {
                var all = await updates.ListProgressAsync([cluster], token);
                if (all.Items.FirstOrDefault(u => u.Vmid == guest.Vmid && u.StartedAt >= startedAt) is not { } update)
                {
                    return Suggest(guest);
                }

                // The check after the rollback is part of the last stage.
                hasRolledBack |= update.Step is GuestUpdateStep.Rollback;
                return Describe(guest, update, hasRolledBack) with
                {
                    Link = new("View update", DashboardLinks.GuestUpdates(cluster.Key)),
                };
            },
            async () =>
            {
                await clearFault();
                restore();
            }
        );
    }

    private static SceneProgress Suggest(GuestView guest) =>
        new(
            SceneState.Waiting,
            0,
            $"The next update of {guest.DisplayName} will break its services. Install it anyway."
        )
        {
            Call = CreateCall(
                $"Update {guest.Name}",
                $"Update {guest.DisplayName}",
                GuestUpdate.ToolName,
                new() { ["guest"] = guest.Vmid, ["check_timeout_s"] = CheckTimeoutSeconds }
            ),
        };

    private SceneProgress Describe(GuestView guest, GuestUpdate update, bool hasRolledBack)
    {
        var (stage, message) = update.Step switch
        {
            _ when hasRolledBack => (4, "The services stayed down. Rolling back, and checking them again…"),
            null or GuestUpdateStep.Check or GuestUpdateStep.Snapshot => (
                1,
                "Recording what runs, and creating a snapshot…"
            ),
            GuestUpdateStep.Upgrade or GuestUpdateStep.Reboot => (2, $"Installing the updates in {guest.DisplayName}…"),
            _ => (3, $"Installed the updates. The services have {CheckTimeoutSeconds} seconds to work as before…"),
        };
        return update.State switch
        {
            GuestUpdateState.Pending or GuestUpdateState.Running => new(SceneState.Playing, stage, message),
            GuestUpdateState.RolledBack => Finish(
                $"The update broke the services of {guest.DisplayName}, so Jarvis rolled it back to the snapshot from before."
            ),
            GuestUpdateState.Failed when update.Snapshot is not null && !hasRolledBack => Finish(update.Describe()),
            _ => new(SceneState.Stopped, stage, update.Describe()),
        };
    }
}
