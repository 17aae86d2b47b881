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

    /// <summary>The version of the store when it was last found empty.</summary>
    private long? _emptyVersion;

    protected override bool ActsForUsers => true;

    protected override TimeSpan Period => Interval;

    protected override async Task TickAsync(CancellationToken cancellationToken)
    {
        var version = store.Version;
        // A wrong date would end every request.
        if (!_clock.CheckSettled() || version == _emptyVersion)
        {
            return;
        }

        var requests = await store.ListAsync(cancellationToken);
        _emptyVersion = requests.Count == 0 ? version : null;
        var now = time.GetUtcNow();
        var due = requests.FindAll(r => r.PendingReport is null && (r.Condition is not null || r.NextRunAt <= now));
        foreach (var reminder in due.Where(IsReminder))
        {
            await RunStepAsync(token => reminders.PublishAsync(reminder, token), cancellationToken);
        }

        due.RemoveAll(IsReminder);
        var corrected = requests.FindAll(r => r.PendingReport is null && CorrectNextRun(r, now));
        foreach (var ownRequests in due.GroupBy(request => request.UserName))
        {
            var owner = await callerResolver.ResolveByNameAsync(ownRequests.Key, cancellationToken);
            using var scope = AmbientScope.Enter(owner is null ? AccessScope.Nothing : owner.Access);
            foreach (var request in ownRequests)
            {
                if (request.Condition is null)
                {
                    AdvanceSchedule(request, now);
                }
                else
                {
                    Check(request, now);
                }
            }
        }

        if (due.Count + corrected.Count > 0)
        {
            await store.SaveChecksAsync([.. due, .. corrected], cancellationToken);
        }

        if (requests.Exists(request => request.PendingReport is not null))
        {
            reports.Signal();
        }
    }

    /// <summary>Moves a run that the clock has left in the future by being set back. Returns whether it did.</summary>
    private static bool CorrectNextRun(StandingRequestEntity request, DateTimeOffset now)
    {
        // The margin keeps a small correction from repeating the last report.
        var earliest = now + StandingRequestFactory.MinInterval;
        if (request.Schedule is null || !(request.NextRunAt > earliest))
        {
            return false;
        }

        var timing = GetTiming(request);
        if (!(timing.GetNext(earliest) < request.NextRunAt))
        {
            return false;
        }

        request.NextRunAt = timing.GetNext(now);
        return true;
    }

    private static ScheduleTiming GetTiming(StandingRequestEntity request) =>
        ScheduleTiming.FromStored(request.Schedule!, request.GetZone().Id);

    private static bool IsReminder(StandingRequestEntity request) => request.Kind is StandingRequestKind.Reminder;

    /// <summary>Sets the report and the next run. Runs that were missed while the server was stopped become one report.</summary>
    private static void AdvanceSchedule(StandingRequestEntity request, DateTimeOffset now)
    {
        var timing = GetTiming(request);
        var limit = request.NextRunAt!.Value + StandingRequestFactory.MinInterval - TimeSpan.FromSeconds(1);
        request.NextRunAt =
            timing.GetNext(now > limit ? now : limit) is { } next && next <= request.ExpiresAt ? next : null;
        var ending = timing.IsRecurring && request.NextRunAt is null ? " The request ends with this report." : "";
        request.PendingReport =
            $"Scheduled report: {DisplayFormat.Capitalize(request.Question!).TrimEnd('.', '?')}.{ending}";
    }

    /// <summary>Sets the report if the condition is met or the request has ended.</summary>
    private void Check(StandingRequestEntity request, DateTimeOffset now)
    {
        var isLate = now > request.ExpiresAt + MaxDelay;
        var check = ConditionCheck.Create(request, clusters, isLate ? request.ExpiresAt : now);
        if (check.IsTargetGone)
        {
            EndUnmet(request, "Its target no longer exists, or is outside your access.");
            return;
        }

        request.PendingReport = isLate ? null : check.Run().Report;
        request.ObservationsJson = check.Seen.ToJson();
        if (request.PendingReport is null && now >= request.ExpiresAt)
        {
            EndUnmet(request, check.Summarize());
        }
    }

    /// <summary>Sets the last report, and drops the question, which was meant for a condition that is met.</summary>
    private void EndUnmet(StandingRequestEntity request, string reason)
    {
        request.Question = null;
        request.PendingReport = $"The request “{request.Describe(clusters)}” has ended. {reason}";
    }
}
