using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Jarvis.Platform.Core;

/// <summary>
/// <c>/api/health</c>: liveness, readiness and, for signed-in users, the result of each check. Features add checks with
/// <c>AddHealthChecks().AddCheck&lt;T&gt;(name)</c>. Checks tagged <c>ready</c> also determine readiness.
/// </summary>
internal static class HealthApi
{
    private static readonly TimeSpan CheckTimeout = TimeSpan.FromSeconds(5);

    public static void Map(IEndpointRouteBuilder app)
    {
        var health = app.MapGroup("/api/health").WithTags("health");
        health.MapGet("/live", () => TypedResults.Ok(new HealthStatusView(HealthStatus.Healthy))).AllowAnonymous();
        health.MapGet("/ready", ReadyAsync).AllowAnonymous().Produces<HealthStatusView>(503);
        health.MapGet("/", DetailAsync);
    }

    private static async Task<Results<Ok<HealthStatusView>, JsonHttpResult<HealthStatusView>>> ReadyAsync(
        HealthCheckService checks,
        IHostApplicationLifetime lifetime,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        var started =
            lifetime.ApplicationStarted.IsCancellationRequested
            && !lifetime.ApplicationStopping.IsCancellationRequested;
        var report = await CheckAsync(checks, check => check.Tags.Contains("ready"), time, cancellationToken);
        var view = new HealthStatusView(started ? report.Status : HealthStatus.Unhealthy);
        return view.Status == HealthStatus.Unhealthy
            ? TypedResults.Json(view, statusCode: StatusCodes.Status503ServiceUnavailable)
            : TypedResults.Ok(view);
    }

    private static async Task<Ok<HealthView>> DetailAsync(
        HealthCheckService checks,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        var report = await CheckAsync(checks, null, time, cancellationToken);
        return TypedResults.Ok(
            new HealthView(
                report.Status,
                time.GetUtcNow(),
                [
                    .. report
                        .Entries.OrderBy(e => e.Key, StringComparer.Ordinal)
                        .Select(e => new HealthCheckView(
                            e.Key,
                            e.Value.Status,
                            e.Value.Description,
                            e.Value.Duration.TotalMilliseconds
                        )),
                ]
            )
        );
    }

    private static async Task<HealthReport> CheckAsync(
        HealthCheckService checks,
        Func<HealthCheckRegistration, bool>? predicate,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        using var timeout = new CancellationTokenSource(CheckTimeout, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
        try
        {
            return await checks.CheckHealthAsync(predicate, linked.Token);
        }
        catch (OperationCanceledException) when (timeout.IsCancellationRequested)
        {
            var timedOut = new HealthReportEntry(
                HealthStatus.Unhealthy,
                $"The checks took longer than {Durations.FormatSeconds(CheckTimeout)}.",
                CheckTimeout,
                null,
                null
            );
            return new(new Dictionary<string, HealthReportEntry> { ["timeout"] = timedOut }, CheckTimeout);
        }
    }
}

public sealed record HealthStatusView(HealthStatus Status);

public sealed record HealthView(HealthStatus Status, DateTimeOffset CheckedAt, IReadOnlyList<HealthCheckView> Checks);

public sealed record HealthCheckView(string Name, HealthStatus Status, string? Description, double Milliseconds);
