using System.Security.Cryptography;
using System.Text.Json;
using Jarvis.Gate.Hosting;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Automation.Schedules;

/// <summary>Creates, lists, pauses and revokes schedules. A caller with a scope has access only to their own.</summary>
internal sealed class ScheduleService(
    ScheduleStore store,
    ScheduleOwnership ownership,
    ScheduleQueue queue,
    TargetResolver resolver,
    LiveClusters clusters,
    EventLog events,
    TimeProvider time
)
{
    private const int MaxUpcoming = 5;

    public static ApiError NotFound { get; } = ApiError.NotFound("SCHEDULE_UNKNOWN", "The schedule was not found.");

    /// <summary>Describes the call, such as "“Restart VM” for web (101)".</summary>
    public static string Describe(string tool, string targets) =>
        $"“{ApprovalDescriber.GetTitle(tool)}”{(targets.Length == 0 ? "" : $" for {targets}")}";

    /// <summary>Describes the schedule, such as "“Restart VM” for web (101) every day at 02:00".</summary>
    public static string Describe(StoredSchedule schedule) =>
        $"{Describe(schedule.Tool, schedule.Targets)} {DescribeTiming(schedule)}";

    /// <summary>Describes the schedule to a user who may not see all of its targets.</summary>
    public static string DescribeWithoutTargets(StoredSchedule schedule) =>
        $"{Describe(schedule.Tool, "")} {DescribeTiming(schedule)}";

    /// <summary>Stores the schedule that the gate approved for this run of <c>create_schedule</c>.</summary>
    /// <exception cref="WrongStateException">The schedule has no run left, or there are too many schedules.</exception>
    public async Task<ScheduleView> CreateAsync(ScheduleTiming timing, ToolRun run, CancellationToken cancellationToken)
    {
        var approval = run.ScheduleApproval ?? throw new InvalidOperationException("The schedule is not approved.");
        var now = time.GetUtcNow();
        var schedule = new StoredSchedule
        {
            Id = RandomNumberGenerator.GetHexString(12, lowercase: true),
            Cluster = JsonElement.Parse(approval.Arguments).TryGetProperty("cluster", out var key) ? $"{key}" : "",
            Tool = approval.Tool,
            Targets = DescribeTargets(run.Targets),
            Selection = SelectionHistory.Create(run.Targets),
            Approval = approval,
            Schedule = timing.Text,
            TimeZone = timing.Zone.Id,
            Owner = run.Caller.Person!,
            Scope = run.Caller.Access,
            CreatedAt = now,
            NextRunAt = timing.GetNext(now) ?? throw new WrongStateException("The scheduled time has passed."),
        };
        var action = new ScheduledAction(approval.Tool, approval.Arguments);
        if (action.HasSelector && action.FindGuests(resolver) is { } found)
        {
            schedule = SelectionHistory.Add(schedule, found.Guests);
        }

        if (await store.AddAsync(schedule, hasUserLimit: run.Caller.Role < Role.Admin, cancellationToken) is { } limit)
        {
            throw new WrongStateException(
                limit is ScheduleLimit.PerUser
                    ? $"You have reached the limit of {ScheduleStore.MaxSchedulesPerUser} schedules per user. "
                        + "Delete some first."
                    : $"The limit of {ScheduleStore.MaxSchedules} schedules has been reached. Delete some first."
            );
        }

        PostEvent("schedule.created", "Created", schedule, run.Caller);
        return ToView(schedule, null, run.Caller);
    }

    /// <summary>Returns the schedules that the caller can see, next run first.</summary>
    public async Task<IReadOnlyList<ScheduleView>> ListAsync(
        Caller caller,
        string? cluster,
        CancellationToken cancellationToken
    )
    {
        var lastRuns = await store.GetLastRunsAsync(cancellationToken);
        return
        [
            .. (await ownership.ListVisibleAsync(caller, cancellationToken))
                .Where(s => cluster is null || s.Cluster == cluster || s.Cluster.Length == 0)
                .OrderBy(s => s.NextRunAt ?? DateTimeOffset.MaxValue)
                .Select(s => ToView(s, lastRuns.GetValueOrDefault(s.Id), caller)),
        ];
    }

    public async Task<IReadOnlyList<ScheduleSummary>> ListSummariesAsync(
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        [
            .. (await ownership.ListVisibleAsync(caller, cancellationToken))
                .Where(s => s.Paused || HasFurtherRuns(s))
                .Select(s => new ScheduleSummary(
                    s.Id,
                    s.Tool,
                    s.Cluster,
                    s.WithCurrentNames(clusters, time.GetUtcNow()).Targets,
                    ScheduleResources.List(s, resolver),
                    DescribeTiming(s),
                    s.TryGetTiming(),
                    s.Paused
                )),
        ];

    public async Task<IReadOnlyList<ScheduleRunView>> ListRunsAsync(
        Caller caller,
        string? cluster,
        string? scheduleId,
        int limit,
        CancellationToken cancellationToken
    )
    {
        List<string>? ids = scheduleId is null ? null : [scheduleId];
        if (caller.Access is not null)
        {
            var visible = (await ownership.ListVisibleAsync(caller, cancellationToken)).Select(s => s.Id);
            ids = [.. visible.Where(id => scheduleId is null || id == scheduleId)];
        }

        return [.. (await store.ListRunsAsync(ids, cluster, limit, cancellationToken)).Select(r => ToView(r, caller))];
    }

    public async Task<StoredSchedule?> FindAsync(string id, Caller caller, CancellationToken cancellationToken) =>
        (await ownership.ListVisibleAsync(caller, cancellationToken)).Find(s => s.Id == id);

    /// <summary>
    /// Describes a schedule for the plan of a tool, which knows the caller's scope but not the caller.
    /// </summary>
    public async Task<string?> DescribeInScopeAsync(string id, CancellationToken cancellationToken)
    {
        if (await store.FindAsync(id, cancellationToken) is not { } schedule)
        {
            return null;
        }

        if (AmbientScope.Current is not { } scope)
        {
            return DescribeWithCurrentNames(schedule);
        }

        if (schedule.OwnerDeleted)
        {
            return null;
        }

        if (scope.Contains(schedule.Scope))
        {
            return DescribeWithCurrentNames(schedule);
        }

        // The caller can be the owner after a change of scope, or another user, so the targets are left out.
        return await ownership.HasScopeOfAccountAsync(scope, schedule.Owner, cancellationToken)
            ? DescribeWithoutTargets(schedule)
            : null;
    }

    /// <summary>Deletes a schedule and with it its approval. Returns the error, or null.</summary>
    public async Task<ApiError?> DeleteAsync(string id, Caller caller, CancellationToken cancellationToken)
    {
        var (schedule, error) = await FindChangeableAsync(id, caller, cancellationToken);
        if (schedule is null)
        {
            return error;
        }

        await store.DeleteAsync(id, cancellationToken);
        PostEvent("schedule.deleted", "Deleted", schedule, caller);
        return null;
    }

    /// <summary>Pauses or resumes a schedule. Returns the error, or null.</summary>
    public async Task<ApiError?> SetPausedAsync(
        string id,
        bool paused,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        var (schedule, error) = await FindChangeableAsync(id, caller, cancellationToken);
        if (schedule is null)
        {
            return error;
        }

        if (schedule.Paused == paused)
        {
            return null;
        }

        if (!paused && CheckResume(schedule, caller) is { } refusal)
        {
            return refusal;
        }

        var next = paused ? null : schedule.TryGetTiming()?.GetNext(time.GetUtcNow());
        if (paused ? !HasFurtherRuns(schedule) : next is null)
        {
            return ApiError.Conflict("SCHEDULE_FINISHED", "The schedule has no further runs. Create a new one.");
        }

        await store.SetNextRunAsync(id, next, cancellationToken);
        PostEvent(paused ? "schedule.paused" : "schedule.resumed", paused ? "Paused" : "Resumed", schedule, caller);
        return null;
    }

    /// <summary>Names the targets of a call. The backups that a guest's backup prunes are left out.</summary>
    public static string DescribeTargets(IReadOnlyList<Touched> targets)
    {
        var hasGuest = targets.Any(t => t.State.Target.Kind is Kind.Guest);
        var names = targets
            .Select(t => t.State)
            .Where(s => !hasGuest || s.Target.Kind is not Kind.Volume)
            .Select(s => s.Target.Kind is Kind.Guest ? ResourceRef.FormatGuest(s.Name, s.Target.Id) : s.Target.Id);
        return SelectionHistory.FormatNames([.. names]);
    }

    // An owner who has become a viewer can still stop the schedule.
    private async Task<Result<StoredSchedule, ApiError>> FindChangeableAsync(
        string id,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        var schedule = await FindAsync(id, caller, cancellationToken);
        if (caller.Role < Role.Operator && (schedule is null || !ScheduleOwnership.IsOwner(schedule, caller)))
        {
            return ApiError.Forbidden("SCHEDULE_OWNER", "A viewer can pause or delete only their own schedules.");
        }

        return schedule is null ? NotFound : schedule;
    }

    private static ApiError? CheckResume(StoredSchedule schedule, Caller caller)
    {
        if (schedule.PausedReason is { } reason)
        {
            return ApiError.Conflict("SCHEDULE_FINISHED", $"The schedule cannot be resumed. {reason}");
        }

        // A schedule runs with its creator's permissions, which other operators must not be able to borrow.
        return
            caller.Role is Role.Admin || (caller.Role is Role.Operator && ScheduleOwnership.IsOwner(schedule, caller))
            ? null
            : ApiError.Forbidden(
                "SCHEDULE_OWNER",
                "Only an administrator, or the creator as an operator, can resume a schedule."
            );
    }

    private bool HasFurtherRuns(StoredSchedule schedule) =>
        schedule.NextRunAt is not null || queue.HasWaitingRun(schedule.Id);

    private ScheduleView ToView(StoredSchedule schedule, ScheduleRunRow? lastRun, Caller caller)
    {
        var approval = schedule.Approval;
        var timing = schedule.TryGetTiming();
        return new()
        {
            Id = schedule.Id,
            Tool = schedule.Tool,
            Args = ScheduleArguments.Show(schedule.Tool, approval.Tier, approval.Arguments, schedule.Owner, caller),
            Schedule = schedule.Schedule,
            TimeZone = schedule.TimeZone,
            NextRunAt = schedule.NextRunAt,
            LastRun = lastRun is null ? null : ToView(lastRun, caller),
            Description = DescribeTiming(schedule),
            Upcoming = schedule.NextRunAt is { } next
                ? [next, .. timing?.GetRunsAfter(next).Take(MaxUpcoming - 1) ?? []]
                : [],
            Cluster = schedule.Cluster,
            Targets = schedule.WithCurrentNames(clusters, time.GetUtcNow()).Targets,
            Resources = ScheduleResources.List(schedule, resolver),
            Paused = schedule.Paused,
            PausedReason = schedule.Paused ? schedule.PausedReason : null,
            IsOwn = ScheduleOwnership.IsOwner(schedule, caller),
            CreatedBy = schedule.Owner,
            ApprovedBy = approval.ApprovedBy,
            CreatedAt = schedule.CreatedAt,
        };
    }

    private static string DescribeTiming(StoredSchedule schedule) =>
        schedule.TryGetTiming()?.Describe() ?? schedule.Schedule;

    private string DescribeWithCurrentNames(StoredSchedule schedule) =>
        Describe(schedule.WithCurrentNames(clusters, time.GetUtcNow()));

    private ScheduleRunView ToView(ScheduleRunRow run, Caller caller)
    {
        // The error of a failed run can quote a command's output.
        var hidesError =
            caller.Role < Role.Operator
            && run.Status is ScheduleRunStatus.Failed or ScheduleRunStatus.PartlyDone or ScheduleRunStatus.Unknown;
        var message = $"{(hidesError ? null : run.Message)} {run.Warning}".Trim();
        return new(
            run.Id,
            run.ScheduleId,
            run.Cluster,
            run.Tool,
            run.GetCurrentTargets(clusters),
            run.DueAt,
            run.FinishedAt,
            run.Status,
            message.Length == 0 ? null : message,
            run.AuditId
        )
        {
            WaitingUntil = run.WaitUntil,
            Warning = run.Warning,
        };
    }

    private void PostEvent(string type, string verb, StoredSchedule schedule, Caller caller) =>
        events.TryPost(
            new()
            {
                Type = type,
                Severity = Severity.Info,
                Source = Source.User,
                Actor = caller.Person,
                Cluster = schedule.Cluster.Length == 0 ? null : schedule.Cluster,
                Summary = $"{verb} the schedule {DescribeWithCurrentNames(schedule)}.",
                Correlation = schedule.Id,
            }
        );
}
