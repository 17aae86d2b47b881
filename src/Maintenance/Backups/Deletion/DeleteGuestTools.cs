using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>The tool that deletes a guest.</summary>
internal sealed class DeleteGuestTools(TargetResolver resolver, DeletionPlanner planner, DeletionRunner runner)
{
    private const int OneDay = 86_400;

    [Tool(
        Tier.Orange,
        UserOnly = true,
        Scope = ScopeAccess.AnyScope,
        TimeoutSeconds = OneDay,
        Outline = nameof(OutlineDeleteGuest)
    )]
    [Description(
        "Deletes a stopped guest with its disks, snapshots, jobs and HA entry, by default after a final backup. "
            + "Only a signed-in user can request it."
    )]
    [Examples(
        "delete {guest}",
        "delete {guest} after a final backup",
        "remove the test guest {guest}",
        "I no longer need {guest}, delete it"
    )]
    [ReadBack("the final backup on the storage, and that the guest no longer exists")]
    [Phrase("{final_backup=false}delete {guest} without a final backup", "delete {guest}")]
    [Traits(ToolTraits.PublicPlan | ToolTraits.StaysInSimulator)]
    [NeedsPrivileges(AclPaths.Guest, "VM.Allocate")]
    public async Task<Planned<DeletedGuest>> DeleteGuestAsync(
        [Target(Kind.Guest)] GuestRef guest,
        [Description("the guest's name, typed by the user; its ID if it has no name"), MaxLength(255)]
            string confirmName,
        [Description("take a protected backup first, and delete nothing if it fails")] bool finalBackup = true,
        [Description("for the final backup; default: chosen automatically")] StorageId? storage = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var handle = resolver.GetGuest(guest, cluster);
        var deletion = await planner.PlanAsync(handle, confirmName, finalBackup, storage, cancellationToken);
        return new(deletion.Plan, (run, cancellationToken) => runner.RunAsync(deletion, run, cancellationToken));
    }

    private static StepOutline OutlineDeleteGuest(bool finalBackup) =>
        finalBackup
            ? new()
            {
                Warnings =
                [
                    "The guest and its disks will be deleted after a final backup.",
                    DeletionPlanner.DescribeLostSnapshots("all of its snapshots"),
                ],
                Undo = DeletionPlanner.Undo,
            }
            : new() { Warnings = [DeletionPlanner.NoFinalBackup] };
}
