using System.Collections.Concurrent;
using System.Data.Common;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>
/// Periodically reconciles incidents with the active alerts: opens new incidents, advances open ones and resolves those
/// whose cause is gone. It compares states, so a missed change loses nothing.
/// </summary>
internal sealed partial class IncidentReconciler(
    AlertStore alerts,
    IncidentStore incidents,
    RunbookResolver runbookResolver,
    RemediationEngine remediation,
    RunbookToolInvoker invoker,
    TimeProvider time,
    ILogger<IncidentReconciler> log,
    WorkerSupervisor supervisor
) : PeriodicWorker(supervisor, "incidents and fixes")
{
    private const int MaxStepsPerTick = 6;
    private const int MaxAlertsPerIncident = 100;

    /// <summary>The longest time for which an unresponsive host can block the other incidents of its cluster.</summary>
    private static readonly TimeSpan IncidentTimeout = TimeSpan.FromMinutes(2);

    /// <summary>
    /// How long dependent resources, such as a node's guests, may take to recover after the cause has cleared.
    /// </summary>
    private static readonly TimeSpan DependentRecoveryTime = TimeSpan.FromMinutes(5);

    /// <summary>Steps that timed out but are still running. Their incidents are skipped until they finish.</summary>
    private readonly ConcurrentDictionary<string, Task> _overdueSteps = new(StringComparer.Ordinal);

    protected override TimeSpan Period => TimeSpan.FromSeconds(3);

    protected override async Task TickAsync(CancellationToken cancellationToken)
    {
        // An unavailable store is empty or stale, which says nothing about the clusters.
        if (alerts.Error is not null || incidents.Error is not null)
        {
            return;
        }

        if (alerts.Active.Count > 0 || incidents.Open.Count > 0)
        {
            await runbookResolver.RefreshAsync(cancellationToken);
        }

        // The plans of proposed fixes name their guests too.
        if (await incidents.Entries.PublishRenamesAsync(cancellationToken))
        {
            remediation.RecheckAll();
        }

        await OpenIncidentsAsync(alerts.Active, cancellationToken);
        foreach (var massCrash in alerts.Active.Where(alert => alert.Kind is AlertKinds.MassCrash))
        {
            await OpenNextRestartAsync(massCrash, cancellationToken);
        }

        await Task.WhenAll(
            incidents.Open.GroupBy(i => i.Cluster).Select(group => ProcessAsync([.. group], cancellationToken))
        );
    }

    private async Task OpenIncidentsAsync(IReadOnlyList<Alert> active, CancellationToken cancellationToken)
    {
        foreach (var alert in active)
        {
            var open = incidents.Open;
            if (open.Any(i => i.Alerts.Contains(alert.Id) && !NeedsOwnFix(alert, i)))
            {
                continue;
            }

            if (FindCoveringIncident(alert, open) is { } existing)
            {
                // A large node has many dependent alerts. They clear with it whether or not they are listed.
                if (alert.Cause is not null && existing.Alerts.Count >= MaxAlertsPerIncident)
                {
                    continue;
                }

                await incidents.ChangeAsync(
                    existing.Id,
                    "incident.changed",
                    IncidentSummaries.About(existing.Name, alert.Summary),
                    i => i with { Alerts = [.. i.Alerts, alert.Id] },
                    null,
                    cancellationToken
                );
            }
            else if (
                !(alert.Cause is { } parentId && active.Any(a => a.Id == parentId))
                && runbookResolver.NeedsIncident(alert)
            )
            {
                await OpenAsync(alert, alert.ProblemId, cancellationToken);
            }
        }
    }

    /// <summary>
    /// The guests of a mass crash have no incidents, except for an automatic fix. Only one fix runs at a time, so each
    /// guest gets its incident when its turn has come.
    /// </summary>
    private async Task OpenNextRestartAsync(Alert massCrash, CancellationToken cancellationToken)
    {
        var open = incidents.Open.Where(i => i.Cluster == massCrash.Cluster).ToList();
        var notChecked = alerts.Active.Where(a => a.IsNotChecked).Select(a => a.Id).ToHashSet(StringComparer.Ordinal);
        if (open.Exists(i => DelaysRestarts(i, notChecked.Contains(i.Alerts[0]), time.GetUtcNow())))
        {
            return;
        }

        var handled = open.SelectMany(i => i.Alerts).ToHashSet(StringComparer.Ordinal);
        var waiting = alerts
            .Active.Where(a => a.Cause == massCrash.Id && a.Kind is AlertKinds.GuestCrashed && !handled.Contains(a.Id))
            .ToList();
        if (await runbookResolver.FindAutomaticFixAsync(waiting, cancellationToken) is { } next)
        {
            await OpenAsync(next, massCrash.ProblemId, cancellationToken);
        }
    }

    /// <summary>Whether the incident's fix is in progress or about to start. One that is not checked does not advance.</summary>
    internal static bool DelaysRestarts(Incident incident, bool isNotChecked, DateTimeOffset now) =>
        incident is { State: IncidentState.Open } or { State: IncidentState.Diagnosing, Blocked: null }
            ? !isNotChecked && (now - incident.OpenedAt).Duration() < Guardrails.StaleAttemptAge
            : Guardrails.IsFixInProgress(incident, now);

    private async Task OpenAsync(Alert alert, string problemId, CancellationToken cancellationToken) =>
        await incidents.OpenAsync(
            new()
            {
                Id = incidents.NewId(),
                State = IncidentState.Open,
                Kind = alert.Kind,
                Cluster = alert.Cluster,
                Target = alert.Target,
                Node = alert.Node,
                Item = alert.Item,
                Name = alert.Name,
                Severity = alert.Severity,
                Summary = alert.Summary,
                LiveSummary = alert.LiveSummary,
                Alerts = [alert.Id],
                OpenedAt = time.GetUtcNow(),
                ProblemId = problemId,
            },
            cancellationToken
        );

    /// <summary>Returns the incident of the alert's problem whose fix also serves the alert. Otherwise it needs its own.</summary>
    private Incident? FindCoveringIncident(Alert alert, IReadOnlyList<Incident> open) =>
        open.FirstOrDefault(incident => alert.Cause is { } cause && incident.Alerts.Contains(cause))
        ?? open.FirstOrDefault(incident =>
            ProblemLinker.HaveSameSubject(incident, alert) && SharesFix(incident, alert)
        );

    /// <summary>An item that shares an incident can get a runbook later.</summary>
    private bool NeedsOwnFix(Alert alert, Incident incident) =>
        alert is { Item: not null, Cause: null }
        && alert.Kind == incident.Kind
        && alert.Id != incident.Alerts[0]
        && alerts.FindActive(incident.Alerts[0]) is { } primary
        && runbookResolver.FindRunbook(alert) is { } runbook
        && (runbook.FixesOneItem || runbookResolver.FindRunbook(primary)?.Name != runbook.Name);

    private bool SharesFix(Incident incident, Alert alert)
    {
        if (AlertKinds.IsCrash(alert.Kind))
        {
            return true;
        }

        // A failing check and a broken app are usually one fault, seen from outside and from inside.
        if ((incident.Kind is AlertKinds.ServiceDown) != (alert.Kind is AlertKinds.ServiceDown))
        {
            return runbookResolver.FindRunbook(alert) is null;
        }

        if (alert.Item is null || alerts.FindActive(incident.Alerts[0]) is not { } primary)
        {
            return false;
        }

        // Items that fail together and have no runbook, such as the disks of one controller, need one diagnosis.
        if (runbookResolver.FindRunbook(alert) is not { } runbook)
        {
            return alert.Kind == primary.Kind
                && alert.RaisedAt <= incident.OpenedAt
                && alert.Severity <= incident.Severity
                && runbookResolver.FindRunbook(primary) is null;
        }

        // A runbook that restarts the whole guest must not run once for each check.
        return !runbook.FixesOneItem
            && incident.State is not IncidentState.Escalated
            && runbookResolver.FindRunbook(primary)?.Name == runbook.Name;
    }

    private async Task ProcessAsync(IReadOnlyList<Incident> clusterIncidents, CancellationToken cancellationToken)
    {
        foreach (var initial in clusterIncidents.Where(i => !_overdueSteps.ContainsKey(i.Id)))
        {
            using var timeout = new CancellationTokenSource(IncidentTimeout, time);
            using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeout.Token);
            try
            {
                Incident? incident = initial;
                for (var step = 0; step < MaxStepsPerTick && incident is not null; step++)
                {
                    // The wait ignores shutdown, so that the step finishes and writes nothing after the server has
                    // stopped.
                    var stepTask = StepAsync(incident, linked.Token);
                    try
                    {
                        incident = await stepTask.WaitAsync(timeout.Token);
                    }
                    finally
                    {
                        if (!stepTask.IsCompleted)
                        {
                            TrackOverdueStep(initial.Id, stepTask);
                        }
                    }
                }
            }
            catch (Exception e)
                when (e is not EventStoreUnavailableException && !cancellationToken.IsCancellationRequested)
            {
                // A failing incident must not block the others.
                if (e is OperationCanceledException)
                {
                    LogTimedOut(initial.Name);
                }
                else
                {
                    LogFailed(e is DbException ? null : e, initial.Name, e.Message);
                }
            }
        }
    }

    private void TrackOverdueStep(string id, Task step)
    {
        _overdueSteps[id] = step;
        _ = step.ContinueWith(
            ended => _overdueSteps.TryRemove(KeyValuePair.Create(id, ended)) ? ended.Exception : null,
            CancellationToken.None,
            TaskContinuationOptions.None,
            TaskScheduler.Default
        );
    }

    private async Task<Incident?> StepAsync(Incident incident, CancellationToken cancellationToken)
    {
        if (remediation.HasUnfinishedRun(incident))
        {
            var alert = await GetPrimaryAlertAsync(incident, cancellationToken);
            return await remediation.ContinueRunAsync(incident, alert, cancellationToken);
        }

        // A quick fix can clear the alert before the next step. The incident must not end as if nothing had been done.
        if (remediation.HasUnrecordedFix(incident))
        {
            var alert = await GetPrimaryAlertAsync(incident, cancellationToken);
            return await remediation.StepAsync(incident, alert, cancellationToken);
        }

        var active = alerts.Active;
        var remaining = active.Where(a => incident.Alerts.Contains(a.Id)).ToList();
        // Wait for a running call to finish, so that its result is recorded in the incident.
        if (remaining.Count == 0 && incident.State is not IncidentState.Acting)
        {
            return await remediation.IsAwaitingReadinessAsync(incident, cancellationToken)
                ? null
                : await ResolveAsync(incident, DescribeRecovery(incident, active), [], null, cancellationToken);
        }

        // A guest that crashes again before its fix is verified has a new alert.
        if (
            (
                remaining.Find(a => a.Id == incident.Alerts[0])
                ?? remaining.Find(a => a.Kind is AlertKinds.GuestCrashed && ProblemLinker.HaveSameSubject(incident, a))
            ) is
            { } primary
        )
        {
            if (
                primary.Severity > incident.Severity
                && await incidents.ChangeAsync(
                    incident.Id,
                    "incident.changed",
                    primary.Summary,
                    i => i with { Severity = primary.Severity },
                    null,
                    cancellationToken
                )
                    is { } updated
            )
            {
                incident = updated;
            }

            // Until the cluster has been read after a restart, no runbook finds its target.
            if (
                incident.State is not IncidentState.Acting
                && primary.Severity is AlertSeverity.Warning
                && runbookResolver.CreateContext(incident) is not { Snapshot.View.Header.ObservedAt: null }
                && !runbookResolver.NeedsIncident(primary)
            )
            {
                return await ResolveAsync(incident, "No longer critical", [], primary.Summary, cancellationToken);
            }

            // A fix could neither be planned from a current state nor be verified.
            return primary.IsNotChecked && incident.State is not IncidentState.Acting
                ? null
                : await remediation.StepAsync(incident, primary, cancellationToken);
        }

        if (incident.State is IncidentState.Acting)
        {
            return await remediation.StepAsync(
                incident,
                remaining.FirstOrDefault() ?? await GetPrimaryAlertAsync(incident, cancellationToken),
                cancellationToken
            );
        }

        if (remaining.Find(a => a.Kind is AlertKinds.GuestFlapping) is { } flapping)
        {
            return await remediation.StepAsync(incident, flapping, cancellationToken);
        }

        // Without a fix, the other items have nothing to wait for. They get their own incident.
        if (incident.Attempts.Count == 0 && remaining.TrueForAll(a => a.Item is not null && a.Kind == incident.Kind))
        {
            return await ResolveAsync(incident, DescribeRecovery(incident, active), [], null, cancellationToken);
        }

        // Dependent alerts that outlast the recovery time get their own incidents. A UPS's are current at once.
        var recoveryTime = incident.Cluster == Alert.UpsCluster ? TimeSpan.Zero : DependentRecoveryTime;
        var cause = await GetPrimaryAlertAsync(incident, cancellationToken);
        return time.GetUtcNow() - cause.ClearedAt > recoveryTime
            ? await ResolveAsync(
                incident,
                "Recovered",
                [.. remaining.Take(5).Select(a => a.Name)],
                null,
                cancellationToken
            )
            : null;
    }

    /// <summary>An app may also have been stopped or removed, or have another problem now.</summary>
    private static string DescribeRecovery(Incident incident, IReadOnlyList<Alert> active) =>
        incident.Kind switch
        {
            _ when active.Any(alert =>
                    alert.Kind == incident.Kind
                    && alert.Item != incident.Item
                    && ProblemLinker.HaveSameSubject(incident, alert)
                ) => "Partly recovered",
            AlertKinds.AppEngineDown => "Docker is no longer reported as down",
            AlertKinds.AppFailed => "Its apps are no longer reported as failed",
            AlertKinds.AppRestarting => "Its apps are no longer reported as restarting",
            AlertKinds.AppUnhealthy => "Its apps are no longer reported as unhealthy",
            _ => "Recovered",
        };

    /// <summary>The last alert of the incident's own target to end tells whether that has recovered.</summary>
    private async Task<string?> FindClosedReasonAsync(Incident incident, CancellationToken cancellationToken)
    {
        List<Alert> own = [];
        foreach (var id in incident.Alerts)
        {
            if (await alerts.FindAsync(id, cancellationToken) is { } alert && alert.Target == incident.Target)
            {
                own.Add(alert);
            }
        }

        return own.MaxBy(alert => alert.ClearedAt)?.ClosedReason;
    }

    private async Task<Alert> GetPrimaryAlertAsync(Incident incident, CancellationToken cancellationToken) =>
        await alerts.FindAsync(incident.Alerts[0], cancellationToken)
        ?? throw new InvalidOperationException("The incident's primary alert is no longer stored.");

    private async Task<Incident?> ResolveAsync(
        Incident incident,
        string resolution,
        IReadOnlyList<string> stillAffected,
        string? remainingWarning,
        CancellationToken cancellationToken
    )
    {
        remediation.ClearState(incident.Id);
        var closedReason = remainingWarning is null ? await FindClosedReasonAsync(incident, cancellationToken) : null;
        var lastAttempt = closedReason is null && incident.Attempts is [.., var last] ? last : null;

        // A user can have opened the fix since this step began.
        var hasRequest = false;
        await incidents.ChangeAsync(
            incident.Id,
            "incident.resolved",
            IncidentSummaries.Resolved(incident.Name, closedReason ?? resolution, lastAttempt, stillAffected),
            i =>
            {
                hasRequest = i.Approval is not null;
                return i with
                {
                    State = IncidentState.Resolved,
                    ResolvedAt = time.GetUtcNow(),
                    RemainingWarning = remainingWarning,
                    IsClosed = closedReason is not null,
                    HasOutlastedFix = i.State is IncidentState.Proposed or IncidentState.Escalated,
                    Blocked = null,
                    BlockedParts = null,
                    Approval = null,
                };
            },
            null,
            cancellationToken
        );
        if (hasRequest)
        {
            invoker.WithdrawRequests(incident.Id);
        }

        return null;
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Processing the incident for {Name} timed out. It continues on the next tick."
    )]
    private partial void LogTimedOut(string name);

    [LoggerMessage(Level = LogLevel.Error, Message = "Could not process the incident for {Name}; will retry: {Reason}")]
    private partial void LogFailed(Exception? failure, string name, string reason);
}
