using System.Security.Claims;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Maintenance.Apps;

/// <summary>The <c>/api/apps</c> endpoints.</summary>
internal static class AppsApi
{
    public static void MapAppsApi(this IEndpointRouteBuilder app)
    {
        var apps = app.MapGroup("/api/apps")
            .WithTags("Apps")
            .AddEndpointFilter(AlertsApi.HandleStoreErrorsAsync)
            .WithMetadata(new RequestSizeLimitAttribute(32 * 1024))
            .ProducesProblem(404)
            .ProducesProblem(503);
        apps.MapGet("", ListAsync)
            .RequireAuthorization("viewer")
            .AllowScoped()
            .WithSummary("Lists the apps inside guests, and the guests that could not be read.");
        apps.MapGet("/clusters", ListClustersAsync)
            .RequireAuthorization("viewer")
            .AllowScoped()
            .WithSummary("Lists the clusters for which app discovery is on, with their intervals.");
        apps.MapPost("/refresh", RefreshAsync)
            .RequireAuthorization("operator")
            .AllowScoped()
            .ProducesProblem(400)
            .ProducesProblem(409)
            .ProducesProblem(429)
            .WithSummary("Reads the apps of one guest now, and returns them.");
        apps.MapGet("/settings", GetSettingsAsync)
            .RequireAuthorization("admin")
            .WithSummary("Returns the discovery settings of all clusters, and the script that discovery runs.");
        apps.MapPut("/settings", SaveSettingsAsync)
            .CheckReferences<AppReferences, AppDiscoveryRequest>()
            .RequireAuthorization("admin")
            .ProducesProblem(400)
            .WithSummary("Turns app discovery on or off for a cluster.");
    }

    private static async Task<Results<Ok<AppList>, ProblemHttpResult>> ListAsync(
        string? cluster,
        int? vmid,
        LiveClusters clusters,
        AppReader reader,
        CancellationToken cancellationToken
    )
    {
        var selected = clusters.All;
        if (!string.IsNullOrEmpty(cluster))
        {
            var lookup = MonitorApi.FindCluster(clusters, cluster);
            if (lookup.Value is not { } match)
            {
                return lookup.Error!.ToProblem();
            }

            selected = [match];
        }

        return TypedResults.Ok(await reader.ListAsync(selected, vmid, cancellationToken));
    }

    private static async Task<Ok<DiscoveredCluster[]>> ListClustersAsync(
        LiveClusters clusters,
        AppDiscoveryStore store,
        CancellationToken cancellationToken
    )
    {
        await store.LoadAsync(cancellationToken);
        var rows =
            from cluster in clusters.All
            let settings = store.Get(cluster.Key)
            where settings.Enabled
            select new DiscoveredCluster(
                cluster.Key,
                settings.IntervalMinutes,
                (int)store.GetVmInterval(cluster).TotalMinutes,
                settings.LogsForViewers
            );
        return TypedResults.Ok(rows.ToArray());
    }

    private static async Task<Results<Ok<AppList>, ProblemHttpResult>> RefreshAsync(
        RefreshAppsRequest request,
        LiveClusters clusters,
        TargetResolver resolver,
        RefreshLimiter limiter,
        AppRefresher refresher,
        AppReader reader,
        CancellationToken cancellationToken
    )
    {
        var lookup = MonitorApi.FindCluster(clusters, request.Cluster);
        if (lookup.Value is not { } cluster)
        {
            return lookup.Error!.ToProblem();
        }

        if (cluster.Current.Guest(request.Vmid) is not { Missing: false } guest)
        {
            return ApiError.NotFound("GUEST_UNKNOWN", $"{cluster.Entry.Name} has no guest {request.Vmid}.").ToProblem();
        }

        var isCovered = (await reader.ReadAsync([cluster], guest.Vmid, cancellationToken)).Count > 0;
        var obstacle = isCovered ? AppRefresher.FindObstacle(cluster, guest) : "app discovery is off for this guest";
        if (obstacle is not null)
        {
            return ApiError
                .Conflict("APPS_UNREADABLE", $"Cannot read the apps of {guest.DisplayName}: {obstacle}.")
                .ToProblem();
        }

        if (!limiter.TryAcquire(cluster.Key, guest.Vmid))
        {
            const string Detail = "The apps were refreshed a moment ago. Try again in 10 seconds.";
            return new ApiError(StatusCodes.Status429TooManyRequests, "APPS_REFRESH_LIMIT", Detail).ToProblem();
        }

        await refresher.RefreshAsync(resolver.CreateHandle(cluster, guest), cancellationToken);
        return TypedResults.Ok(await reader.ListAsync([cluster], guest.Vmid, cancellationToken));
    }

    private static async Task<Ok<AppDiscoveryStatus>> GetSettingsAsync(
        LiveClusters clusters,
        AppDiscoveryStore store,
        Documents<StoredAppDiscovery> documents,
        CancellationToken cancellationToken
    )
    {
        var stored = await documents.ListVersionedAsync(DocumentFilter.All, cancellationToken);
        var rows =
            from cluster in clusters.All
            let document = stored.Find(document => document.Value.Cluster == cluster.Key)
            let settings = (document?.Value ?? documents.FindDefault(cluster.Key)!).Settings
            select new ClusterAppDiscovery(
                cluster.Key,
                settings.Enabled,
                settings.Selector,
                settings.IntervalMinutes,
                (int)store.GetVmInterval(cluster).TotalMinutes,
                cluster.Current.View.Guests.Count(settings.Matches),
                settings.CheckImages,
                settings.LogsForViewers,
                document?.Version ?? 0
            );
        return TypedResults.Ok(new AppDiscoveryStatus(GuestInspector.Statement, GuestInspector.Script, [.. rows]));
    }

    private static async Task<Results<Ok<AppDiscoveryStatus>, ProblemHttpResult>> SaveSettingsAsync(
        AppDiscoveryRequest request,
        LiveClusters clusters,
        AppDiscoveryStore store,
        Documents<StoredAppDiscovery> documents,
        VersionHeaders versions,
        EventLog events,
        ClaimsPrincipal user,
        ICallerResolver callers,
        CancellationToken cancellationToken
    )
    {
        // An API key may be in the hands of a model.
        if (callers.ResolveOperator(user) is not { } caller)
        {
            return ApiError
                .Forbidden("APPS_ADMIN", "Only a signed-in administrator can change app discovery.")
                .ToProblem();
        }

        var lookup = MonitorApi.FindCluster(clusters, request.Cluster);
        if (lookup.Value is not { } cluster)
        {
            return lookup.Error!.ToProblem();
        }

        var entered = new AppDiscoverySettings(
            request.Enabled,
            request.Selector,
            request.IntervalMinutes,
            request.CheckImages
        );
        if ((entered.Validate() ?? FindUnknownGuests(entered, cluster.Current.View)) is { } error)
        {
            return error.ToProblem();
        }

        var saved = await documents.EditAsync(
            cluster.Key,
            versions.IfMatch,
            loaded => new StoredAppDiscovery(
                cluster.Key,
                entered with
                {
                    LogsForViewers = request.LogsForViewers ?? loaded.Settings.LogsForViewers,
                }
            ),
            cancellationToken
        );
        if (saved.Failed)
        {
            return saved.Error.ToProblem();
        }

        var settings = versions.SendETag(saved.Value).Settings;
        var guests = settings.Selector is null
            ? "all guests"
            : Plural.Format(cluster.Current.View.Guests.Count(settings.Matches), "guest");
        events.TryPost(
            new()
            {
                Type = "app.settings",
                Severity = Severity.Info,
                Source = Source.User,
                Actor = caller.User,
                Cluster = cluster.Key,
                Summary = settings.Enabled
                    ? $"{caller.User} turned on app discovery for {guests} of {cluster.Entry.Name}."
                    : $"{caller.User} turned off app discovery for {cluster.Entry.Name}.",
                Data = JsonElement.Parse(AppJson.Serialize(settings)),
            }
        );
        return await GetSettingsAsync(clusters, store, documents, cancellationToken);
    }

    private static ApiError? FindUnknownGuests(AppDiscoverySettings settings, ClusterView cluster)
    {
        if (!settings.Enabled || settings.Selector?.Names is not { } names)
        {
            return null;
        }

        var unknown = names
            .Where(name => !cluster.Guests.Any(new GuestSelector(Names: [name]).Matches))
            .Select(name => name.ToString())
            .ToList();
        return unknown.Count == 0
            ? null
            : AppDiscoverySettings.CreateError($"There is no guest {NameList.Format(unknown, 5)}.");
    }
}
