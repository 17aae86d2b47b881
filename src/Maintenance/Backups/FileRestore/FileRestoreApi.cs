using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.Net.Http.Headers;

namespace Jarvis.Maintenance.Backups;

/// <summary>The endpoints for single-file restore. There are no tools for it, so models cannot reach it.</summary>
internal static partial class FileRestoreApi
{
    public static void MapFileRestore(this IEndpointRouteBuilder app)
    {
        var group = app.MapGroup("/api/clusters/{key}/backup-files")
            .WithTags("Backups")
            .RequireRecentAdminAuthentication()
            .ProducesProblem(400)
            .ProducesProblem(404)
            .ProducesProblem(409)
            .ProducesProblem(429)
            .ProducesProblem(502)
            .ProducesProblem(503);
        group.MapGet("", ListAsync).WithSummary("Lists a directory in a Proxmox Backup Server backup.");
        group
            .MapGet("/content", DownloadAsync)
            .Produces<Stream>(200, contentType: "application/octet-stream")
            .ProducesProblem(422)
            .WithSummary("Downloads a file, or a directory as a ZIP archive, from a Proxmox Backup Server backup.");
    }

    private static async Task<Results<Ok<BackupDirectory>, ProblemHttpResult>> ListAsync(
        string key,
        string? volume,
        string? path,
        CurrentUser user,
        LiveClusters clusters,
        FileRestoreService fileRestore,
        CancellationToken cancellationToken
    )
    {
        var (cluster, lookupError) = ClusterApi.Find(clusters, key);
        if (cluster is null)
        {
            return lookupError!.ToProblem();
        }

        var request = Parse(cluster, volume, path, user);
        if (request.Value is not { } access)
        {
            return request.Error!.ToProblem();
        }

        var result = await fileRestore.ListAsync(access, cancellationToken);
        return result.Value is { } directory ? TypedResults.Ok(directory) : result.Error!.ToProblem();
    }

    private static async Task<Results<EmptyHttpResult, ProblemHttpResult>> DownloadAsync(
        string key,
        string? volume,
        string? path,
        CurrentUser user,
        HttpContext http,
        LiveClusters clusters,
        FileRestoreService fileRestore,
        CancellationToken cancellationToken
    )
    {
        var (cluster, lookupError) = ClusterApi.Find(clusters, key);
        if (cluster is null)
        {
            return lookupError!.ToProblem();
        }

        var request = Parse(cluster, volume, path, user);
        if (request.Value is not { } access)
        {
            return request.Error!.ToProblem();
        }

        var error = await fileRestore.DownloadAsync(
            access,
            (name, size) => http.Response.StartDownload(name, size),
            cancellationToken
        );
        if (error is null)
        {
            return TypedResults.Empty;
        }

        if (!http.Response.HasStarted)
        {
            http.Response.ContentLength = null;
            http.Response.Headers.Remove(HeaderNames.ContentDisposition);
            return error.ToProblem();
        }

        // Abort the connection, so that the browser does not save a partial file as complete.
        http.Abort();
        return TypedResults.Empty;
    }

    private static Result<BackupAccess, ApiError> Parse(
        LiveCluster cluster,
        string? volume,
        string? path,
        CurrentUser user
    )
    {
        if (volume is null || !VolumePattern().IsMatch(volume))
        {
            return ApiError.BadRequest(
                "VOLUME_INVALID",
                "volume must be the volume ID of a backup, such as pbs:backup/ct/101/2026-01-31T02:15:00Z."
            );
        }

        if (BackupPath.Parse(path) is not { } backupPath)
        {
            return ApiError.BadRequest("PATH_INVALID", "path must be the Base64-encoded path of a listed entry.");
        }

        return new BackupAccess(cluster, volume, backupPath, user.Name);
    }

    [GeneratedRegex(@"\A[A-Za-z][A-Za-z0-9_.\-]{0,99}:backup/[A-Za-z0-9_.:/\-]{1,200}\z")]
    private static partial Regex VolumePattern();
}
