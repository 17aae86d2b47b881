using System.ComponentModel.DataAnnotations;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Monitoring.Reports;

/// <summary>Endpoints for the weekly report.</summary>
internal static class WeeklyReportApi
{
    public static void MapWeeklyReportApi(this IEndpointRouteBuilder app)
    {
        var report = app.MapGroup("/api/findings/report")
            .WithTags("Monitoring")
            .AddEndpointFilter(AlertsApi.HandleStoreErrorsAsync)
            .ProducesProblem(503);
        report
            .MapGet("", GetAsync)
            .RequireAuthorization("viewer")
            .WithSummary("Returns the report of the last seven days, with the days of a time zone.");
        report
            .MapPost("/send", SendAsync)
            .RequireAuthorization("admin")
            .ProducesProblem(409)
            .WithSummary("Sends the weekly report to every e-mail channel now.");
    }

    private static async Task<Ok<WeeklyReport>> GetAsync(
        WeeklyReportBuilder builder,
        LiveClusters clusters,
        [MaxLength(64)] string? timeZone,
        CancellationToken cancellationToken
    )
    {
        // The report names its zone, so one that this server does not know need not fail it.
        var zone = TimeZones.Find(timeZone) ?? TimeZoneInfo.Utc;
        return TypedResults.Ok(await builder.CreateAsync(clusters.All, zone, cancellationToken));
    }

    private static async Task<Results<Ok<WeeklyReportRecipients>, ProblemHttpResult>> SendAsync(
        WeeklyReportMailer mailer,
        CancellationToken cancellationToken
    )
    {
        var channels = await mailer.SendNowAsync(cancellationToken);
        return channels.Count > 0
            ? TypedResults.Ok(new WeeklyReportRecipients(channels))
            : ApiError
                .Conflict(
                    "REPORT_NO_CHANNEL",
                    "Cannot send the report: add an e-mail channel under Settings → Notifications."
                )
                .ToProblem();
    }
}
