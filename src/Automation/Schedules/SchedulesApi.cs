using System.ComponentModel.DataAnnotations;
using System.Security.Claims;
using Jarvis.Gate.Hosting;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Automation.Schedules;

/// <summary>
/// The <c>/api/schedules</c> endpoints. They work while the kill switch is on. The <c>create_schedule</c> tool creates
/// schedules, because that needs an approval. A viewer can pause and delete only their own schedules.
/// </summary>
internal static class SchedulesApi
{
    private const int DefaultRunCount = 200;
    private const int PreviewRunCount = 5;
    private static readonly TimeSpan TimeZoneCacheDuration = TimeSpan.FromMinutes(1);

    public static void MapSchedules(this IEndpointRouteBuilder app)
    {
        var schedules = app.MapGroup("/api/schedules").WithTags("Schedules").ProducesProblem(503);
        schedules
            .MapGet("", ListAsync)
            .RequireAuthorization("viewer")
            .AllowScoped()
            .WithSummary("Lists schedules with their next and last runs.");
        schedules
            .MapGet("/runs", ListRunsAsync)
            .RequireAuthorization("viewer")
            .AllowScoped()
            .ProducesProblem(400)
            .WithSummary("Lists past and current runs of schedules, newest first.");
        schedules
            .MapGet("/preview", PreviewAsync)
            .RequireAuthorization("viewer")
            .AllowScoped()
            .ProducesProblem(400)
            .ProducesProblem(404)
            .WithSummary("Reads a time or schedule, and returns it in words with its next runs.");
        schedules
            .MapPatch("/{id}", UpdateAsync)
            .RequireAuthorization("viewer")
            .AllowScoped()
            .WithMetadata(new RequestSizeLimitAttribute(1024))
            .ProducesProblem(400)
            .ProducesProblem(403)
            .ProducesProblem(404)
            .ProducesProblem(409)
            .WithSummary("Pauses or resumes a schedule.");
        schedules
            .MapDelete("/{id}", DeleteAsync)
            .RequireAuthorization("viewer")
            .AllowScoped()
            .ProducesProblem(403)
            .ProducesProblem(404)
            .WithSummary("Deletes a schedule and revokes its approval.");
    }

    private static async Task<ScheduleList> ListAsync(
        [MaxLength(64)] string? cluster,
        ScheduleService schedules,
        ClaimsPrincipal user,
        SafetyKernel kernel,
        CancellationToken cancellationToken
    ) => new(await schedules.ListAsync(GetCaller(user, kernel), cluster, cancellationToken));

    private static async Task<ScheduleRunList> ListRunsAsync(
        [MaxLength(64)] string? cluster,
        [MaxLength(64)] string? schedule,
        [Range(1, 1000)] int? limit,
        ScheduleService schedules,
        ClaimsPrincipal user,
        SafetyKernel kernel,
        CancellationToken cancellationToken
    )
    {
        var caller = GetCaller(user, kernel);
        return new(
            await schedules.ListRunsAsync(caller, cluster, schedule, limit ?? DefaultRunCount, cancellationToken)
        );
    }

    /// <summary>With a cluster, the time zone of its nodes replaces <c>timeZone</c>, as for a job that Proxmox runs.</summary>
    private static async Task<Results<Ok<SchedulePreview>, ProblemHttpResult>> PreviewAsync(
        [MaxLength(ScheduleReader.MaxLength)] string text,
        [MaxLength(64)] string timeZone,
        [MaxLength(16)] string? kind,
        [MaxLength(64)] string? cluster,
        LiveClusters clusters,
        ClusterReaders readers,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        if (cluster is null)
        {
            return Preview(text, timeZone, kind, time);
        }

        var (selected, lookupError) = ClusterApi.Find(clusters, cluster);
        if (selected is null)
        {
            return lookupError!.ToProblem();
        }

        var node = selected.Current.View.Nodes.FirstOrDefault(n => n.Status is NodeStatus.Online)?.Name ?? "localhost";
        var clock = await readers
            .For(selected, CallerScope.Current)
            .ReadAsync(
                TimeZoneCacheDuration,
                client => client.GetNodeTimeAsync(node, cancellationToken),
                cancellationToken
            );
        return clock.Value is { } value ? Preview(text, value.TimeZone ?? "", kind, time) : clock.Error!.ToProblem();
    }

    private static Results<Ok<SchedulePreview>, ProblemHttpResult> Preview(
        string text,
        string timeZone,
        string? kind,
        TimeProvider time
    )
    {
        try
        {
            var (zone, now) = (TimeZones.Parse(timeZone), time.GetUtcNow());
            var calendarEvent = kind is "backup-job" ? ScheduleReader.ReadCalendarEvent(text) : null;
            var timing = kind switch
            {
                null or "action" => ScheduleReader.Read(text, zone, now),
                "recurring" => ScheduleReader.ReadRecurring(text, zone),
                "backup-job" => CalendarEvent.Parse(calendarEvent)!.ToTiming(zone),
                _ => throw new FormatException("The kind must be action, recurring or backup-job."),
            };
            var runs = timing.RequireRuns(now, PreviewRunCount);

            // As input, a stored expression with both day fields would mean either day.
            var schedule = Recurrence.FromCrontab(timing.Text) == timing.Text ? timing.Text : text.Trim();
            return TypedResults.Ok(
                new SchedulePreview(calendarEvent ?? schedule, timing.Describe(), timing.Zone.Id, runs)
            );
        }
        catch (FormatException e)
        {
            return ApiError.BadRequest("SCHEDULE_INVALID", e.Message).ToProblem();
        }
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> UpdateAsync(
        string id,
        ScheduleUpdateRequest request,
        ScheduleService schedules,
        ClaimsPrincipal user,
        SafetyKernel kernel,
        CancellationToken cancellationToken
    ) =>
        await schedules.SetPausedAsync(id, request.Paused, GetCaller(user, kernel), cancellationToken) is { } error
            ? error.ToProblem()
            : TypedResults.NoContent();

    private static async Task<Results<NoContent, ProblemHttpResult>> DeleteAsync(
        string id,
        ScheduleService schedules,
        ClaimsPrincipal user,
        SafetyKernel kernel,
        CancellationToken cancellationToken
    ) =>
        await schedules.DeleteAsync(id, GetCaller(user, kernel), cancellationToken) is { } error
            ? error.ToProblem()
            : TypedResults.NoContent();

    private static Caller.Operator GetCaller(ClaimsPrincipal user, SafetyKernel kernel) =>
        CallerFactory.CreateOperator(CurrentUser.From(user)!, kernel);
}
