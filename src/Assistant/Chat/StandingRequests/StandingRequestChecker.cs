using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// Finds the requests whose condition is met, whose time has come or that have expired, and stores their reports. It
/// sends reminders itself, because a report can wait for a model or a busy conversation.
/// </summary>
internal sealed class StandingRequestChecker(
    StandingRequestStore store,
    StandingReportWorker reports,
    ReminderPublisher reminders,
    ICallerResolver callerResolver,
    LiveClusters clusters,
    TimeProvider time,
    WorkerSupervisor supervisor
) : PeriodicWorker(supervisor, "checks of standing requests")
{
    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(1);

    /// <summary>An expiry that is noticed later than this has passed while the server was stopped.</summary>
    private static readonly TimeSpan MaxDelay = 2 * Interval;

    private readonly ClockJumpDetector _clock = new(time);

    protected override bool ActsForUsers => true;

    protected override TimeSpan Period => Interval;

    protected override async Task TickAsync(CancellationToken cancellationToken)
    {
        // A wrong date would end every request.
        if (!_clock.CheckSettled())
        {
            return;
        }

        var requests = await store.ListAsync(cancellationToken);
        var now = time.GetUtcNow();
        var due = requests.FindAll(r => r.PendingReport is null && (r.Condition is not null || r.NextRunAt <= now));
        foreach (var reminder in due.Where(IsReminder))
        {
            await RunStepAsync(token => reminders.PublishAsync(reminder, token), cancellationToken);
        }

        due.RemoveAll(IsReminder);
        var results = requests
            .Where(request => request.PendingReport is null)
            .Select(request => CorrectNextRun(request, now))
            .OfType<StandingRequest>()
            .ToList();
        foreach (var ownRequests in due.GroupBy(request => request.UserName))
        {
            var owner = await callerResolver.ResolveByNameAsync(ownRequests.Key, cancellationToken);
            using var scope = AmbientScope.Enter(owner is null ? AccessScope.Nothing : owner.Access);
            results.AddRange(ownRequests.Select(r => r.Condition is null ? AdvanceSchedule(r, now) : Check(r, now)));
        }

        if (results.Count > 0)
        {
            await store.SaveChecksAsync(results, cancellationToken);
        }

        if (requests.Concat(results).Any(request => request.PendingReport is not null))
        {
            reports.Signal();
        }
    }

    /// <summary>Moves a run that the clock has left in the future by being set back. Returns null if there is none.</summary>
    private static StandingRequest? CorrectNextRun(StandingRequest request, DateTimeOffset now)
    {
        // The margin keeps a small correction from repeating the last report.
        var earliest = now + StandingRequestFactory.MinInterval;
        if (request.Schedule is null || !(request.NextRunAt > earliest))
        {
            return null;
        }

        var timing = GetTiming(request);
        return timing.GetNext(earliest) < request.NextRunAt ? request with { NextRunAt = timing.GetNext(now) } : null;
    }

    private static ScheduleTiming GetTiming(StandingRequest request) =>
        ScheduleTiming.FromStored(request.Schedule!, request.GetZone().Id);

    private static bool IsReminder(StandingRequest request) => request.Kind is StandingRequestKind.Reminder;

    /// <summary>Sets the report and the next run. Runs that were missed while the server was stopped become one report.</summary>
    private static StandingRequest AdvanceSchedule(StandingRequest request, DateTimeOffset now)
    {
        var timing = GetTiming(request);
        var limit = request.NextRunAt!.Value + StandingRequestFactory.MinInterval - TimeSpan.FromSeconds(1);
        var next = timing.GetNext(now > limit ? now : limit);
        var hasNext = next <= request.ExpiresAt;
        var ending = timing.IsRecurring && !hasNext ? " The request ends with this report." : "";
        return request with
        {
            NextRunAt = hasNext ? next : null,
            PendingReport =
                $"Scheduled report: {DisplayFormat.Capitalize(request.Question!).TrimEnd('.', '?')}.{ending}",
        };
    }

    /// <summary>Sets the report if the condition is met or the request has ended.</summary>
    private StandingRequest Check(StandingRequest request, DateTimeOffset now)
    {
        var isLate = now > request.ExpiresAt + MaxDelay;
        var check = ConditionCheck.Create(request, clusters, isLate ? request.ExpiresAt : now);
        if (check.IsTargetGone)
        {
            return EndUnmet(request, "Its target no longer exists, or is outside your access.");
        }

        var report = isLate ? null : check.Run().Report;
        var result = request with { PendingReport = report, ObservationsJson = check.Seen.ToJson() };
        return report is null && now >= request.ExpiresAt ? EndUnmet(result, check.Summarize()) : result;
    }

    /// <summary>Sets the last report, and drops the question, which was meant for a condition that is met.</summary>
    private StandingRequest EndUnmet(StandingRequest request, string reason) =>
        request with
        {
            Question = null,
            PendingReport = $"The request “{request.Describe(clusters)}” has ended. {reason}",
        };
}
