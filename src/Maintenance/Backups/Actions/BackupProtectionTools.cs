using System.ComponentModel;
using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>A backup after its protection was changed.</summary>
public sealed record BackupProtectionReport(string Cluster, string Volume, bool Protected, UndoCall Undo);

/// <summary>Tools that protect a backup from pruning and deletion, and remove that protection.</summary>
internal sealed class BackupProtectionTools(
    TargetResolver resolver,
    BackupVolumeReader backups,
    BackupJobService jobs,
    DeletedGuestStore deletedGuests
)
{
    private const string NodeDescription = "needed if each node has a storage of that name";

    /// <summary>Proxmox's limit per guest if the storage sets none and the token may not manage the storage.</summary>
    [Limit("Protected backups per guest and storage that Proxmox allows by default")]
    private const int DefaultLimit = 5;

    [Tool(Tier.Yellow, Outside = false, Scope = ScopeAccess.AnyScope)]
    [Description("Protects a backup from pruning and deletion. It then does not count against the retention.")]
    [Examples(
        "protect the backup of {guest} from pruning",
        "mark that backup as protected",
        "keep this backup forever",
        "pin the vzdump archive so that it is never pruned",
        "exempt a backup from the retention"
    )]
    [ReadBack("the backup's protection on the storage")]
    [Phrase("protect a backup[ of {planned_guest}][ on {volume:storage}]")]
    [Traits(ToolTraits.PublicPlan)]
    [SucceedsOnce("the backup stays protected")]
    [NeedsPrivileges(AclPaths.Guest, "VM.Backup", Or = "Datastore.Allocate", OrPath = AclPaths.AnyStorage)]
    [NeedsPrivileges(AclPaths.AnyStorage, "Datastore.AllocateSpace", Or = "Datastore.Allocate")]
    public async Task<Planned<BackupProtectionReport>> ProtectBackupAsync(
        [Target(Kind.Volume, Effect = Effect.Adds)] VolumeId volume,
        [Description(NodeDescription)] NodeName? node = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var (liveCluster, client) = resolver.GetCluster(cluster);
        var backup = await backups.GetAsync(liveCluster, volume, node?.Value, cancellationToken);
        var description = BackupTools.DescribeBackup(liveCluster, backup);
        if (backup.Protected)
        {
            throw StateErrors.AlreadyDone($"{DisplayFormat.Capitalize(description)} is already protected.");
        }

        if (backup.IsUnfinished)
        {
            throw new WrongStateException($"Cannot protect {description}: it is unfinished.");
        }

        var (obstacle, error) = await OptionalPlanRead.TryAsync(
            async token => backup.Vmid is { } vmid ? await FindLimitObstacleAsync(client, backup, vmid, token) : null,
            OptionalPlanRead.Timeout,
            client.TimeoutClock,
            cancellationToken
        );
        if (obstacle is not null)
        {
            throw new WrongStateException($"Cannot protect {description}: {obstacle}");
        }

        var plan = new Plan
        {
            Summary = $"Protect {description} from pruning and deletion.",
            Subject = BackupTools.GetSubject(liveCluster, backup),
            Changes = [new(volume.Value, "not protected", "protected")],
            WarningDetails = error is null
                ? []
                : [$"Could not check the limit of protected backups on {backup.Storage.Name}: {error}"],
            Undo = "remove the protection",
        };
        return new(plan, (run, cancellationToken) =>
            SetAsync(liveCluster, backup, isProtected: true, run, cancellationToken)
        );
    }

    [Tool(Tier.Red, Outside = false, Scope = ScopeAccess.AnyScope)]
    [Description("Removes a backup's protection, so that pruning can delete it.")]
    [Examples(
        "unprotect the backup of {guest}",
        "lift the protection of that backup",
        "unpin the protected vzdump archive",
        "allow this protected backup to be pruned again"
    )]
    [ReadBack("the backup's protection on the storage")]
    [Title("Remove backup protection")]
    [Phrase("remove the protection from a backup[ of {planned_guest}][ on {volume:storage}]")]
    [Traits(ToolTraits.PublicPlan)]
    [SucceedsOnce("the backup stays unprotected")]
    [NeedsPrivileges(AclPaths.Guest, "VM.Backup", Or = "Datastore.Allocate", OrPath = AclPaths.AnyStorage)]
    [NeedsPrivileges(AclPaths.AnyStorage, "Datastore.AllocateSpace", Or = "Datastore.Allocate")]
    public async Task<Planned<BackupProtectionReport>> UnprotectBackupAsync(
        [Target(Kind.Volume, Effect = Effect.Changes)] VolumeId volume,
        [Description(NodeDescription)] NodeName? node = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var liveCluster = resolver.GetCluster(cluster).Cluster;
        var backup = await backups.GetAsync(liveCluster, volume, node?.Value, cancellationToken);
        var description = BackupTools.DescribeBackup(liveCluster, backup);
        if (!backup.Protected)
        {
            throw StateErrors.AlreadyDone($"{DisplayFormat.Capitalize(description)} is not protected.");
        }

        // Otherwise two approvals would delete it without the passphrase. Several clusters can share its storage.
        if ((await deletedGuests.ListCompletedAsync(cancellationToken)).Exists(guest => guest.Volume == volume.Value))
        {
            throw new WrongStateException(
                $"Cannot remove the protection from {description}: it is the final backup of a deleted guest. "
                    + "To delete it, use Backups → Recently deleted."
            );
        }

        var plan = new Plan
        {
            Summary = $"Remove the protection from {description}.",
            Subject = BackupTools.GetSubject(liveCluster, backup),
            Changes = [new(volume.Value, "protected", "not protected")],
            WarningDetails = [PlanWarning.DataLoss("The next pruning can delete this backup.")],
            Undo = "protect the backup again, unless it has been pruned",
        };
        return new(plan, (run, cancellationToken) =>
            SetAsync(liveCluster, backup, isProtected: false, run, cancellationToken)
        );
    }

    /// <summary>Returns why the guest cannot have another protected backup on the storage, or null if it can.</summary>
    private static async Task<string?> FindLimitObstacleAsync(
        ProxmoxClient client,
        BackupVolume backup,
        int vmid,
        CancellationToken cancellationToken
    )
    {
        var storage = backup.Storage.Name;
        var configs = await client.GetStorageConfigNowAsync(cancellationToken);
        var limit = configs.FirstOrDefault(config => config.Storage == storage)?.MaxProtectedBackups;
        if (limit is null)
        {
            var permissions = await client.GetPermissionsAsync(cancellationToken);
            var mayManage = PermissionEvaluator.HasPrivilege(permissions, $"/storage/{storage}", "Datastore.Allocate");
            limit = mayManage ? -1 : DefaultLimit;
        }

        if (limit < 0)
        {
            return null;
        }

        var volumes = await client.GetGuestBackupsNowAsync(backup.Node, storage, vmid, cancellationToken);
        var count = volumes.Count(volume =>
            volume.Protected is true && BackupOwner.GetGuestType(volume) == backup.Type
        );
        return count < limit
            ? null
            : $"{storage} allows {Plural.Format(limit.Value, "protected backup")} per guest. "
                + "Remove the protection from another one, or raise the storage's max-protected-backups in Proxmox.";
    }

    private async Task<BackupProtectionReport> SetAsync(
        LiveCluster liveCluster,
        BackupVolume backup,
        bool isProtected,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var client = resolver.GetClient(liveCluster);
        var storage = backup.Storage.Name;
        try
        {
            await client.SetBackupProtectionAsync(backup.Node, storage, backup.VolId, isProtected, cancellationToken);
        }
        catch (ProxmoxException e) when (e.Kind is ProxmoxFailure.OutcomeUnknown)
        {
            throw new OutcomeUnknownException($"Changing the protection of {backup.VolId}: {e.Message}", e);
        }
        finally
        {
            // No task ends that would outdate the cached listings.
            jobs.Invalidate(liveCluster);
        }

        await run.RequireAsync(async token =>
        {
            var volumes = await client.GetStorageContentNowAsync(backup.Node, storage, "backup", token);
            if (volumes.FirstOrDefault(row => row.VolId == backup.VolId) is not { } listed)
            {
                return Verification.Contradicted($"{storage} does not list the backup");
            }

            var isListedAsProtected = listed.Protected is true;
            return Verification.FromRead(
                isListedAsProtected == isProtected,
                $"{storage} lists the backup as {(isListedAsProtected ? "protected" : "not protected")}"
            );
        });

        JsonObject arguments = new() { ["volume"] = backup.VolId };
        if (backup.Storage.Node is { } owner)
        {
            arguments["node"] = owner;
        }

        var undo = UndoCall.Create(isProtected ? "unprotect_backup" : "protect_backup", liveCluster, arguments);
        return new(liveCluster.Key, backup.VolId, isProtected, undo);
    }
}
