using Jarvis.Integrations.Hosts;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Maintenance.Backups;

/// <summary>The <c>/api/host-config</c> endpoints. There are no tools for them, so models cannot reach them.</summary>
internal static class HostConfigApi
{
    public static void MapHostConfig(this IEndpointRouteBuilder app)
    {
        var group = app.MapGroup("/api/host-config")
            .WithTags("Backups")
            .AddEndpointFilter(DatabaseErrorFilter.InvokeAsync)
            .ProducesProblem(503);
        group
            .MapGet("/nodes", ListAsync)
            .RequireAuthorization(Policies.Admin)
            .WithSummary("Lists the nodes with the dates of their configuration backups.");

        var sensitive = group.MapGroup("").RequireRecentAdminAuthentication().ProducesProblem(404).ProducesProblem(409);
        sensitive.MapPost("/nodes/{cluster}/{node}", BackUpAsync).WithSummary("Backs up a node's configuration now.");
        sensitive
            .MapDelete("/nodes/{cluster}/{node}", DeleteAsync)
            .WithSummary("Deletes a node's configuration backups and stops its daily backup.");
        sensitive
            .MapGet("/versions/{id:long}/changes", CompareAsync)
            .WithSummary("Compares a version with the version 'against'. Without one, all files are listed as added.");
        sensitive
            .MapGet("/versions/{id:long}/archive", DownloadAsync)
            .Produces<Stream>(200, contentType: "application/gzip")
            .WithSummary("Downloads a version as an unencrypted tar.gz archive.");
    }

    private static Task<IReadOnlyList<HostConfigNode>> ListAsync(
        string? cluster,
        HostConfigService backups,
        CancellationToken cancellationToken
    ) => backups.ListAsync(string.IsNullOrEmpty(cluster) ? null : cluster, cancellationToken);

    private static async Task<Results<Ok<HostConfigBackupResult>, ProblemHttpResult>> BackUpAsync(
        string cluster,
        string node,
        CurrentUser user,
        HostConfigService backups,
        CancellationToken cancellationToken
    )
    {
        var result = await backups.BackUpAsync(cluster, node, user.Name, cancellationToken);
        return result.Value is { } backup ? TypedResults.Ok(backup) : result.Error!.ToProblem();
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> DeleteAsync(
        string cluster,
        string node,
        CurrentUser user,
        HostConfigService backups,
        EventLog events,
        CancellationToken cancellationToken
    )
    {
        if (!(await backups.ListAsync(cluster, cancellationToken)).Any(n => n.Node == node && n.Versions.Count > 0))
        {
            return ApiError
                .NotFound("HOST_CONFIG_UNKNOWN", $"Node '{node}' of cluster '{cluster}' has no configuration backups.")
                .ToProblem();
        }

        var summary = $"{user.Name} deleted the configuration backups of {node}.";
        var auditEvent = HostConfigEvents.Create("host-config.delete", cluster, node, user.Name, summary);
        if (await events.AuditAsync(auditEvent, cancellationToken) is { } error)
        {
            return error.ToProblem();
        }

        await backups.DeleteAsync(cluster, node, cancellationToken);
        return TypedResults.NoContent();
    }

    private static async Task<Results<Ok<HostConfigChanges>, ProblemHttpResult>> CompareAsync(
        long id,
        long? against,
        CurrentUser user,
        HostConfigStore store,
        EventLog events,
        CancellationToken cancellationToken
    )
    {
        var opened = await OpenAsync(id, "host-config.view", "viewed", user, store, events, cancellationToken);
        if (opened.Value is not { } version)
        {
            return opened.Error!.ToProblem();
        }

        List<HostConfigFile> before = [];
        if (against is { } baselineId)
        {
            var baseline = await OpenAsync(
                baselineId,
                "host-config.view",
                "viewed",
                user,
                store,
                events,
                cancellationToken
            );
            if (baseline.Value is null)
            {
                return baseline.Error!.ToProblem();
            }

            before = HostConfigArchive.Read(baseline.Value.Archive);
        }

        return TypedResults.Ok(
            HostConfigComparer.Compare(before, new(HostConfigArchive.Read(version.Archive), version.ExcludedPaths))
        );
    }

    private static async Task<Results<FileContentHttpResult, ProblemHttpResult>> DownloadAsync(
        long id,
        CurrentUser user,
        HostConfigStore store,
        EventLog events,
        CancellationToken cancellationToken
    )
    {
        var opened = await OpenAsync(id, "host-config.download", "downloaded", user, store, events, cancellationToken);
        if (opened.Value is not { Version: var version, Archive: var archive })
        {
            return opened.Error!.ToProblem();
        }

        var date = Timestamps.FormatDate(version.CreatedAt);
        return TypedResults.File(archive, "application/gzip", $"{version.Node}-config-{date}.tar.gz");
    }

    /// <summary>Decrypts a version and records the access.</summary>
    private static async Task<Result<StoredHostConfig, ApiError>> OpenAsync(
        long id,
        string eventType,
        string verb,
        CurrentUser user,
        HostConfigStore store,
        EventLog events,
        CancellationToken cancellationToken
    )
    {
        StoredHostConfig? stored;
        try
        {
            stored = await store.FindAsync(id, cancellationToken);
        }
        catch (SecretUnavailableException e)
        {
            return ApiError.Conflict("HOST_CONFIG_UNREADABLE", e.Message);
        }

        if (stored is null)
        {
            return ApiError.NotFound(
                "HOST_CONFIG_UNKNOWN",
                $"Configuration backup {id} does not exist or has expired."
            );
        }

        var version = stored.Version;
        var createdAt = Timestamps.FormatExact(version.CreatedAt);
        var summary = $"{user.Name} {verb} the configuration backup of {version.Node} from {createdAt}.";
        var auditEvent = HostConfigEvents.Create(eventType, version.Cluster, version.Node, user.Name, summary);
        if (await events.AuditAsync(auditEvent, cancellationToken) is { } error)
        {
            return error;
        }

        return stored;
    }
}
