using System.Security.Claims;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox.Wire;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Maintenance.Backups;

internal static class GuestBackupsApi
{
    public static void MapGuestBackupsApi(this IEndpointRouteBuilder app) =>
        app.MapGet("/api/clusters/{key}/guests/{vmid:int}/backups", GetBackupsAsync)
            .AllowScoped()
            .WithTags("Cluster")
            .RequireAuthorization("viewer")
            .WithSummary("A guest's backups on all readable storages, newest first.");

    private static async Task<Results<Ok<BackupList>, ProblemHttpResult>> GetBackupsAsync(
        string key,
        int vmid,
        LiveClusters clusters,
        BackupLister backupLister,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    )
    {
        var found = LookupApi.FindGuest(clusters, key, vmid);
        if (found.Failed)
        {
            return found.Error.ToProblem();
        }

        var cluster = found.Value.Cluster;
        var result = await backupLister.ReadAsync(cluster, vmid, null, cancellationToken);
        if (result.Value is not { } files)
        {
            return result.Error!.ToProblem();
        }

        var backups = new BackupList(
            [.. files.Items.Select(f => ToBackupView(f.Storage, f.Volume))],
            files.UnreadableStorages
        )
        {
            Note = files.OmitsEarlierGuest ? BackupOwner.DescribeEarlierBackups(cluster.Ledger, vmid) : null,
        };
        return TypedResults.Ok(LookupRedaction.Apply(backups, user));
    }

    private static BackupView ToBackupView(string storage, StorageVolume volume) =>
        new(
            volume.VolId,
            storage,
            UnixTime.FromSeconds(volume.CTime),
            volume.Size,
            volume.Notes,
            volume.Protected is true
        );
}
