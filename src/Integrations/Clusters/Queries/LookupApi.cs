using System.Security.Claims;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Integrations.Clusters;

/// <summary>REST endpoints for data that is read from Proxmox on demand.</summary>
internal static class LookupApi
{
    private const int MaxVolumes = 2_000;
    private const int MaxLogLines = 2_000;
    private const int MaxLineLength = 4_000;
    private static readonly TimeSpan CacheDuration = TimeSpan.FromSeconds(10);

    public static void MapLookupApi(this IEndpointRouteBuilder app)
    {
        var api = app.MapGroup("/api/clusters/{key}").WithTags("Cluster").RequireAuthorization("viewer");
        api.MapGet("/guests/{vmid:int}/config", GetConfigAsync).AllowScoped().WithSummary("A guest's settings.");
        api.MapGet("/guests/{vmid:int}/snapshots", GetSnapshotsAsync).AllowScoped().WithSummary("A guest's snapshots.");
        api.MapGet("/storages/{storage}/content", GetStorageContentAsync)
            .AllowScoped()
            .WithSummary("The volumes on a storage, newest first.");
        api.MapGet("/tasks/{upid}/log", GetTaskLogAsync).AllowScoped().WithSummary("The log of a task.");
    }

    private static async Task<Results<Ok<GuestConfigView>, ProblemHttpResult>> GetConfigAsync(
        string key,
        int vmid,
        LiveClusters clusters,
        ClusterReaders readers,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    )
    {
        var found = FindGuest(clusters, key, vmid);
        if (found.Failed)
        {
            return found.Error.ToProblem();
        }

        var (cluster, guest) = found.Value;
        var result = await readers
            .For(cluster, CallerScope.Current)
            .ReadAsync(
                CacheDuration,
                async client =>
                    ToGuestConfig(
                        await client.GetGuestConfigAsync(guest.Node, guest.GetApiType(), vmid, cancellationToken)
                    ),
                cancellationToken
            );
        return ToHttpResult(LookupRedaction.Apply(result, user));
    }

    private static async Task<Results<Ok<IReadOnlyList<SnapshotView>>, ProblemHttpResult>> GetSnapshotsAsync(
        string key,
        int vmid,
        LiveClusters clusters,
        ClusterReaders readers,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    )
    {
        var found = FindGuest(clusters, key, vmid);
        if (found.Failed)
        {
            return found.Error.ToProblem();
        }

        var (cluster, guest) = found.Value;
        var result = await readers
            .For(cluster, CallerScope.Current)
            .ReadAsync(
                CacheDuration,
                client => SnapshotQuery.ReadAsync(client, guest, cancellationToken),
                cancellationToken
            );
        return ToHttpResult(LookupRedaction.Apply(result, user));
    }

    private static async Task<Results<Ok<VolumePage>, ProblemHttpResult>> GetStorageContentAsync(
        string key,
        string storage,
        string? node,
        LiveClusters clusters,
        ClusterReaders readers,
        CancellationToken cancellationToken
    )
    {
        var (cluster, lookupError) = ClusterApi.Find(clusters, key);
        if (cluster is null)
        {
            return lookupError!.ToProblem();
        }

        var view = cluster.Current.View;
        var storages = view
            .Storages.Where(s => s.Name == storage && (node is null || s.Shared || s.Node == node))
            .ToList();
        if (storages.Count == 0 || node is not null && cluster.Current.Node(node) is null)
        {
            return ApiError
                .NotFound(
                    "STORAGE_UNKNOWN",
                    $"{key} has no storage '{storage}'{(node is null ? "" : $" on node '{node}'")}."
                )
                .ToProblem();
        }

        if (storages.Count > 1)
        {
            return ApiError
                .BadRequest(
                    "NODE_REQUIRED",
                    $"Several nodes have a storage named '{storage}'. Set node= to one of: "
                        + $"{string.Join(", ", storages.Select(s => s.Node))}."
                )
                .ToProblem();
        }

        return ToHttpResult(
            await readers
                .For(cluster, CallerScope.Current)
                .ReadAsync(
                    CacheDuration,
                    async client =>
                        ToVolumePage(
                            await VolumeQuery.ReadAsync(client, cluster, storages[0], null, cancellationToken)
                        ),
                    cancellationToken
                )
        );
    }

    private static async Task<Results<Ok<TaskLog>, ProblemHttpResult>> GetTaskLogAsync(
        string key,
        string upid,
        int? start,
        int? limit,
        LiveClusters clusters,
        ClusterReaders readers,
        ErrorExplainer explainer,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    )
    {
        var (cluster, lookupError) = ClusterApi.Find(clusters, key);
        if (cluster is null)
        {
            return lookupError!.ToProblem();
        }

        var from = start ?? 0;
        var maxLines = limit ?? 500;
        if (from < 0 || maxLines is < 1 or > MaxLogLines)
        {
            return ApiError
                .BadRequest("LOG_RANGE", $"start must be 0 or more, and limit must be 1 to {MaxLogLines}.")
                .ToProblem();
        }

        if (!Upid.TryParse(upid, out var task))
        {
            return ApiError
                .BadRequest("TASK_FORM", "A task ID must have the format UPID:NODE:PID:PSTART:STARTTIME:TYPE:ID:USER:.")
                .ToProblem();
        }

        if (!cluster.CanSeeTask(upid))
        {
            return ApiError.NotFound("TASK_UNKNOWN", "The task does not belong to a guest in your scope.").ToProblem();
        }

        if (cluster.Current.Node(task.Node) is null)
        {
            return ApiError
                .NotFound("TASK_UNKNOWN", $"The task ID refers to node '{task.Node}', which is not in {key}.")
                .ToProblem();
        }

        var result = await readers
            .For(cluster, CallerScope.Current)
            .ReadAsync(
                CacheDuration,
                async client =>
                {
                    var part = await new TaskLogQuery(client, cluster, explainer).ReadAsync(
                        task,
                        from,
                        maxLines,
                        cancellationToken
                    );
                    return ToTaskLog(upid, part, from, maxLines);
                },
                cancellationToken
            );
        return ToHttpResult(LookupRedaction.Apply(result, user));
    }

    internal static Results<Ok<T>, ProblemHttpResult> ToHttpResult<T>(Result<T, ApiError> result)
        where T : class => result.Value is { } value ? TypedResults.Ok(value) : result.Error!.ToProblem();

    internal static Result<(LiveCluster Cluster, GuestView Guest), ApiError> FindGuest(
        LiveClusters clusters,
        string key,
        int vmid
    )
    {
        var cluster = ClusterApi.Find(clusters, key);
        if (cluster.Failed)
        {
            return cluster.Error;
        }

        return cluster.Value.Current.Guest(vmid) is { } guest
            ? (cluster.Value, guest)
            : ApiError.NotFound("GUEST_UNKNOWN", $"{key} has no guest {vmid}.");
    }

    private static GuestConfigView ToGuestConfig(GuestConfig config) =>
        new([
            .. config
                .Settings.Where(s => s.Key != "digest")
                .OrderBy(s => s.Key, StringComparer.Ordinal)
                .Select(s => new ConfigEntry(s.Key, LookupRedaction.MaskPassword(s.Key, s.Value))),
        ]);

    private static VolumePage ToVolumePage(IReadOnlyList<StorageVolume> rows) =>
        new(
            [
                .. rows.Take(MaxVolumes)
                    .Select(r => new VolumeView(
                        r.VolId,
                        r.Content ?? "unknown",
                        r.Format,
                        r.Size,
                        UnixTime.FromSeconds(r.CTime),
                        r.VmId is > 0 ? r.VmId : null
                    )),
            ],
            rows.Count > MaxVolumes
        );

    private static TaskLog ToTaskLog(string upid, TaskLogPart part, int from, int maxLines)
    {
        string[] lines = [.. part.Lines.Select(line => SanitizeLine(line.T ?? ""))];
        var mayHaveMore = lines.Length >= maxLines || part.State.Status == "running";
        return new(upid, part.State.Status, part.State.ExitStatus, lines, mayHaveMore ? from + lines.Length : null)
        {
            Explanation = part.Explanation,
        };
    }

    private static string SanitizeLine(string line)
    {
        var clean = string.Concat(line.Where(c => !char.IsControl(c)));
        return ShortText.Cut(clean, MaxLineLength);
    }
}
