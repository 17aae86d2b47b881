using System.ComponentModel.DataAnnotations;
using System.Data.Common;
using System.Security.Claims;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Monitoring.Problems;

/// <summary>
/// A page of alerts, newest first. Pass <c>Next</c> as <c>before</c> to get the next page. <c>error</c> is the reason
/// why alerts cannot be raised, if any.
/// </summary>
public sealed record AlertPage(IReadOnlyList<Alert> Items, string? Next, string? Error);

/// <summary>Everything whose last check failed.</summary>
public sealed record UncheckedPage(IReadOnlyList<UncheckedItem> Items);

/// <summary>The health of every cluster.</summary>
public sealed record HealthPage(IReadOnlyList<HealthDetails> Items);

/// <summary>
/// A measure with its default thresholds (<c>Usual</c>) and the thresholds that apply to targets without an override
/// (<c>Now</c>).
/// </summary>
public sealed record MeasureSettings(
    string Name,
    string Kind,
    string Unit,
    bool LowIsBad,
    bool HasPast,
    AlertThreshold Usual,
    AlertThreshold Now
);

/// <summary>The threshold settings and the measures that support thresholds.</summary>
public sealed record SettingsPage(IReadOnlyList<MeasureSettings> Measures, MonitorSettings Settings);

/// <summary>
/// Thresholds to test against the history of one target. Omitted values default to the target's current thresholds.
/// </summary>
public sealed record ReplayRequest(
    [property: MaxLength(64)] string? Cluster,
    [property: MaxLength(300)] string Target,
    [property: MaxLength(64)] string Measure,
    AlertThreshold? Limit,
    [property: Range(1, 90)] int? Days
);

/// <summary>Endpoints for alerts, cluster health and alert thresholds.</summary>
internal static class AlertsApi
{
    private const int MaxPageSize = 200;

    public static void MapAlertsApi(this IEndpointRouteBuilder app)
    {
        app.MapGet("/api/alerts", ListAsync)
            .WithTags("Monitoring")
            .AddEndpointFilter(HandleStoreErrorsAsync)
            .ProducesProblem(503)
            .AllowScoped()
            .RequireAuthorization("viewer")
            .WithSummary("Lists alerts, newest first. With active=true, lists only active alerts.");
        var monitor = app.MapGroup("/api/monitor")
            .WithTags("Monitoring")
            .AddEndpointFilter(HandleStoreErrorsAsync)
            .WithMetadata(new RequestSizeLimitAttribute(256 * 1024))
            .ProducesProblem(503);
        monitor
            .MapGet("/health", ListHealth)
            .AllowScoped()
            .RequireAuthorization("viewer")
            .WithSummary("Returns the health of each cluster, with its worst problems and pending fixes.");
        monitor
            .MapGet("/unchecked", ListUnchecked)
            .AllowScoped()
            .RequireAuthorization("viewer")
            .WithSummary("Lists what monitoring could not check, with the reason.");
        monitor
            .MapGet("/settings", ReadSettingsAsync)
            .RequireAuthorization("viewer")
            .WithSummary("Returns the alert thresholds.");
        monitor
            .MapPut("/settings", ChangeSettingsAsync)
            .RequireAuthorization("admin")
            .CheckReferences<MonitoringReferences, MonitorSettings>()
            .ProducesProblem(400)
            .WithSummary("Sets the global and per-target alert thresholds. Omitted thresholds use their defaults.");
        monitor
            .MapPost("/replay", ReplayAsync)
            .RequireAuthorization("operator")
            .ProducesProblem(400)
            .ProducesProblem(404)
            .WithSummary("Tests thresholds against metric history and returns the alerts they would have raised.");
    }

    private static Ok<HealthPage> ListHealth(LiveClusters clusters, [FromServices] HealthSource health) =>
        TypedResults.Ok(new HealthPage([.. clusters.All.Select(health.GetHealth)]));

    private static Ok<UncheckedPage> ListUnchecked(LiveClusters clusters, UncheckedItems items) =>
        TypedResults.Ok(new UncheckedPage([.. clusters.All.SelectMany(items.List)]));

    private static async Task<Ok<AlertPage>> ListAsync(
        AlertStore alertStore,
        string? cluster,
        bool? active,
        [MaxLength(64)] string? before,
        [Range(1, MaxPageSize)] int? limit,
        CancellationToken cancellationToken
    )
    {
        var pageSize = limit ?? 50;
        var items = await alertStore.Entries.ListAsync(
            cluster,
            active is true ? true : null,
            before,
            pageSize,
            cancellationToken
        );
        return TypedResults.Ok(new AlertPage(items, items.Count == pageSize ? items[^1].Id : null, alertStore.Error));
    }

    private static async Task<Ok<SettingsPage>> ReadSettingsAsync(
        MonitorSettingsStore store,
        VersionHeaders versions,
        CancellationToken cancellationToken
    ) => TypedResults.Ok(CreateSettingsPage(versions.SendETag(await store.ReadVersionedAsync(cancellationToken))));

    private static async Task<Results<Ok<SettingsPage>, ProblemHttpResult>> ChangeSettingsAsync(
        MonitorSettings settings,
        MonitorSettingsStore store,
        VersionHeaders versions,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    )
    {
        var saved = await store.PutAsync(settings, versions.IfMatch, user.Identity!.Name!, cancellationToken);
        return saved.Failed
            ? saved.Error.ToProblem()
            : TypedResults.Ok(CreateSettingsPage(versions.SendETag(saved.Value)));
    }

    private static async Task<Results<Ok<ThresholdReplayResult>, ProblemHttpResult>> ReplayAsync(
        ReplayRequest request,
        LiveClusters clusters,
        MonitorSettingsStore store,
        ThresholdReplayer thresholdReplayer,
        CancellationToken cancellationToken
    )
    {
        var (cluster, lookupError) = ClusterApi.Find(clusters, request.Cluster);
        if (cluster is null)
        {
            return lookupError!.ToProblem();
        }

        if (MetricsReader.ValidateTarget(cluster.Current, request.Target) is { } unknown)
        {
            return ApiError.NotFound("TARGET_UNKNOWN", unknown).ToProblem();
        }

        if (
            !Measure.All.TryGetValue(request.Measure, out var measure)
            || ThresholdReplayer.GetMetric(measure) is null
            || !measure.AppliesTo(request.Target)
        )
        {
            var supported = Measure
                .All.Values.Where(m => ThresholdReplayer.GetMetric(m) is not null && m.AppliesTo(request.Target))
                .Select(m => m.Name)
                .Order(StringComparer.Ordinal);
            return ApiError
                .BadRequest(
                    "MEASURE_UNKNOWN",
                    $"The history of {request.Target} supports only these measures: {string.Join(", ", supported)}."
                )
                .ToProblem();
        }

        var effective = (await store.ReadAsync(cancellationToken)).GetThreshold(measure, cluster.Key, request.Target);
        var alertThreshold = request.Limit?.WithDefaults(effective) ?? effective;
        return alertThreshold.Validate(measure) is { } error
            ? ApiError.BadRequest("LIMIT_REFUSED", error).ToProblem()
            : TypedResults.Ok(
                await thresholdReplayer.RunAsync(
                    cluster,
                    request.Target,
                    measure,
                    alertThreshold,
                    request.Days ?? 30,
                    cancellationToken
                )
            );
    }

    private static SettingsPage CreateSettingsPage(MonitorSettings settings) =>
        new(
            [
                .. Measure
                    .All.Values.OrderBy(m => m.Name, StringComparer.Ordinal)
                    .Select(m => new MeasureSettings(
                        m.Name,
                        m.Kind,
                        m.Unit,
                        m.LowIsBad,
                        ThresholdReplayer.GetMetric(m) is not null,
                        m.DefaultThreshold,
                        settings.GetThreshold(m, "", "")
                    )),
            ],
            settings
        );

    /// <summary>Endpoint filter that turns storage failures into 503 responses.</summary>
    internal static async ValueTask<object?> HandleStoreErrorsAsync(
        EndpointFilterInvocationContext context,
        EndpointFilterDelegate next
    )
    {
        try
        {
            return await next(context);
        }
        catch (Exception e) when (e is DbException or EventStoreUnavailableException or HistoryUnavailableException)
        {
            return new ApiError(
                StatusCodes.Status503ServiceUnavailable,
                "MONITORING_UNAVAILABLE",
                $"Nothing was changed: monitoring data is unavailable. {StorageFailure.Describe(e) ?? e.Message}"
            ).ToProblem();
        }
    }
}
