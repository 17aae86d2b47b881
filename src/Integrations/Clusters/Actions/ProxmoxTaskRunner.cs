using System.Globalization;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>The result of a Proxmox task. The UPID is null if Proxmox performed the action synchronously.</summary>
public partial record TaskReport(
    string? Upid,
    string Outcome,
    string ExitStatus,
    [Unit(UnitKind.Seconds)] double DurationSeconds,
    IReadOnlyList<string> LastLogLines
) : IStructuredResult
{
    /// <summary>Omits the log of a successful task. <c>get_task_log</c> returns it for the UPID.</summary>
    public object? WithoutUntrustedText() => IsSuccessStatus(ExitStatus) ? this with { LastLogLines = [] } : null;

    internal static bool IsSuccessStatus(string exitStatus) => SuccessStatus().IsMatch(exitStatus);

    [GeneratedRegex(@"\A(?:OK|WARNINGS: [0-9]{1,9})\z")]
    private static partial Regex SuccessStatus();
}

/// <summary>A task failed. The message includes the error from Proxmox.</summary>
public sealed class TaskFailedException(string message) : Exception(message), IHasStep
{
    public RunStep? Step { get; private init; }

    public static TaskFailedException FromStep(string operation, string detail)
    {
        var step = new RunStep(operation, detail);
        return new(step.ToString()) { Step = step };
    }
}

/// <summary>Starts Proxmox tasks, waits for them to finish, and then refreshes the cluster state.</summary>
internal sealed class ProxmoxTaskRunner(
    TargetRefresher refresher,
    ClusterReaders readers,
    ErrorExplainer explainer,
    RunTasks runTasks,
    IGuestEditObserver editObserver,
    TimeProvider time
)
{
    private const int MaxStatusLength = 200;
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan HaTimeout = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan RestartTimeout = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan ReadRetryTimeout = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan UptimeTolerance = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan StartedAtTolerance = TimeSpan.FromMinutes(1);
    private static readonly string[] StatusTaskTypes =
    [
        "qmstart",
        "vzstart",
        "qmstop",
        "vzstop",
        "qmshutdown",
        "vzshutdown",
        "qmreboot",
        "vzreboot",
        "hastart",
        "hastop",
        "hamigrate",
        "qmrollback",
        "vzrollback",
    ];

    /// <summary>Starts a task, waits for it and reads a power change back. Cancelling the run stops the task.</summary>
    /// <exception cref="TaskFailedException">The task failed.</exception>
    /// <exception cref="OutcomeUnknownException">The request was sent, but its outcome is unknown.</exception>
    public async Task<TaskReport> RunAsync(
        GuestHandle handle,
        string operation,
        Func<CancellationToken, Task<Upid>> start,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        await handle.PinTo(run).RequireNotReplacedAsync(cancellationToken);
        var requestedAt = time.GetUtcNow();
        TaskReport report;
        // Power tasks interrupt a guest without editing it.
        await using (await BeginEditAsync(handle.Cluster, handle.Client, run, Effect.Changes, cancellationToken))
        {
            report = await RunTaskAsync(
                handle.Cluster,
                handle.Client,
                operation,
                async token => await start(token),
                run,
                cancellationToken
            );
        }

        var subject = ReadBacks.GetPowerSubject(handle);
        switch (report.Upid is { } upid ? Upid.Parse(upid).Type : null)
        {
            case "hastart":
                await WaitForHaStateAsync(handle, operation, "running", run, cancellationToken);
                break;
            case "hastop":
                await WaitForHaStateAsync(handle, operation, "stopped", run, cancellationToken);
                break;
            case "qmreboot":
                await WaitForRestartAsync(handle, operation, Upid.Parse(report.Upid!), run, cancellationToken);
                await run.RequireAsync(subject, async token =>
                    CheckRestart(handle, await handle.ReadStatusAsync(token), requestedAt)
                );
                break;
            case "vzreboot":
                await run.RequireAsync(subject, async token =>
                    CheckRestart(handle, await PublishStatusAsync(handle, token), requestedAt)
                );
                break;
            // A guest can crash right after it starts.
            case "qmstart" or "vzstart":
                await run.RequireAsync(subject, async token =>
                    ReadBacks.CheckPowerState(handle, await PublishStatusAsync(handle, token), "running")
                );
                break;
            case "qmstop" or "vzstop" or "qmshutdown" or "vzshutdown":
                await run.RequireAsync(subject, async token =>
                    ReadBacks.CheckPowerState(handle, await PublishStatusAsync(handle, token), "stopped")
                );
                break;
        }

        return report;
    }

    /// <summary>Rolls a guest back to a snapshot. With <paramref name="start"/>, waits until the guest runs again.</summary>
    /// <exception cref="TaskFailedException">The rollback failed, or the guest did not start.</exception>
    public async Task<TaskReport> RollBackAsync(
        GuestHandle handle,
        string snapshot,
        bool start,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        await handle.PinTo(run).RequireNotReplacedAsync(cancellationToken);
        var requestedAt = time.GetUtcNow();
        var wasAtSnapshot = !start && await IsAtSnapshotAsync(handle, snapshot, cancellationToken);
        var report = await RunAsync(
            handle.Cluster,
            handle.Client,
            $"Rolling back {handle.Guest.DisplayName} to {snapshot}",
            async token =>
                await handle.Client.RollBackSnapshotAsync(
                    handle.Guest.Node,
                    handle.Type,
                    handle.Vmid,
                    snapshot,
                    start,
                    token
                ),
            run,
            cancellationToken
        );
        if (start)
        {
            var operation = $"Rolled back {handle.Guest.DisplayName} to {snapshot}";
            await WaitForRestartAsync(handle, operation, Upid.Parse(report.Upid!), run, cancellationToken);
        }

        await RefreshAsync(handle);
        await run.RequireAsync(async token =>
        {
            var guest = handle.Guest.DisplayName;
            if (!await IsAtSnapshotAsync(handle, snapshot, token))
            {
                return Verification.Contradicted($"{guest} is not at snapshot {snapshot}");
            }

            if (
                start
                && CheckRestart(handle, await handle.ReadStatusAsync(token), requestedAt)
                    is { State: not VerificationState.Verified } restart
            )
            {
                return restart;
            }

            return wasAtSnapshot
                ? Verification.Unverifiable(
                    $"{guest} was stopped and {snapshot} was its current snapshot, so only its disks show the rollback"
                )
                : Verification.Verified($"{guest} is at snapshot {snapshot}");
        });
        return report;
    }

    private static async Task<bool> IsAtSnapshotAsync(
        GuestHandle handle,
        string snapshot,
        CancellationToken cancellationToken
    ) => (await handle.ReadSnapshotsAsync(cancellationToken)).Any(s => s.Name == "current" && s.Parent == snapshot);

    /// <summary>A guest that ignored the request is running too, so only its uptime shows the restart.</summary>
    private Verification CheckRestart(GuestHandle handle, LiveGuestStatus status, DateTimeOffset requestedAt)
    {
        var guest = handle.Guest.DisplayName;
        if (status.Status != "running")
        {
            return ReadBacks.CheckPowerState(handle, status, "running");
        }

        if (status.Uptime is not { } uptime)
        {
            return Verification.NotConfirmed($"Proxmox reports no uptime for {guest}");
        }

        // The second condition holds even if the node's clock runs at another rate.
        var startedAt = time.GetUtcNow().AddSeconds(-uptime);
        return startedAt >= requestedAt - UptimeTolerance || startedAt > handle.Guest.StartedAt + StartedAtTolerance
            ? Verification.Verified($"{guest} is running again")
            : Verification.Contradicted($"{guest} has been running since before the request");
    }

    /// <summary>Waits until the guest runs. A VM reboot and a rollback end with the guest off; a separate task or the HA manager then starts it.</summary>
    /// <exception cref="TaskFailedException">The guest did not start.</exception>
    private async Task WaitForRestartAsync(
        GuestHandle handle,
        string operation,
        Upid stopTask,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var startedAt = time.GetTimestamp();
        run.ReportStep($"Waiting for {handle.DisplayName} to start again.");
        while (true)
        {
            // The task comes first: a container's status request blocks for as long as its start waits for a mount.
            var start = await WaitForStartTaskAsync(handle, stopTask, cancellationToken);
            var current = await QueryOutcomeAsync(
                operation,
                () =>
                    handle.Client.GetGuestStatusNowAsync(
                        handle.Guest.Node,
                        handle.Type,
                        handle.Vmid,
                        cancellationToken
                    ),
                cancellationToken
            );
            if (current.Status == "running")
            {
                await refresher.PublishAsync(handle.Cluster, handle.Client, current);
                return;
            }

            if (start is { Outcome: TaskOutcome.Error })
            {
                var explanation = explainer.Explain(start.Upid, start.ExitStatus, start.LastLogLines);
                throw TaskFailedException.FromStep(
                    operation,
                    $"the guest stopped but failed to start again: {start.ExitStatus}"
                        + (explanation?.Cause is null ? "" : $". {explanation.Summary}")
                );
            }

            if (time.GetElapsedTime(startedAt) > RestartTimeout)
            {
                throw TaskFailedException.FromStep(
                    operation,
                    $"the guest stopped and is still {current.Status} after {Durations.FormatMinutes(RestartTimeout)}. "
                        + "Check its task history, then start it."
                );
            }

            await Task.Delay(PollInterval, time, cancellationToken);
        }
    }

    /// <summary>Follows the start task after <paramref name="stopTask"/> to its end. Null if there is none yet.</summary>
    private static async Task<TaskResult?> WaitForStartTaskAsync(
        GuestHandle handle,
        Upid stopTask,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var filter = new TaskFilter
            {
                VmId = handle.Vmid,
                Type = handle.Type is ApiGuestType.Qemu ? "qmstart" : "vzstart",
                Since = stopTask.StartTime,
                IncludeRunning = true,
                Limit = 1,
            };
            var starts = await handle.Client.GetNodeTasksNowAsync(handle.Guest.Node, filter, cancellationToken);
            return starts is [var task, ..] && Upid.TryParse(task.Upid, out var upid)
                ? await handle.Client.WaitAsync(upid, null, cancellationToken)
                : null;
        }
        catch (ProxmoxException)
        {
            // Without the task, the guest's status decides.
            return null;
        }
    }

    private async Task<LiveGuestStatus> PublishStatusAsync(GuestHandle handle, CancellationToken cancellationToken)
    {
        var current = await handle.ReadStatusAsync(cancellationToken);
        await refresher.PublishAsync(handle.Cluster, handle.Client, current);
        return current;
    }

    // For an HA resource, the task only queues the request with the HA manager, which may start the guest on another
    // node.
    private async Task WaitForHaStateAsync(
        GuestHandle handle,
        string operation,
        string expectedStatus,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var requestedAt = time.GetTimestamp();
        run.ReportStep(operation, "waiting for HA.");
        while (true)
        {
            var row = await GetHaStatusAsync(handle, operation, cancellationToken);
            if (row is null or { State: "error" })
            {
                throw TaskFailedException.FromStep(
                    operation,
                    $"HA did not carry out the request. HA state: {row?.State ?? "no longer managed"}."
                );
            }

            var node = row.Node ?? handle.Guest.Node;
            var current = await QueryOutcomeAsync(
                operation,
                () => handle.Client.GetGuestStatusNowAsync(node, handle.Type, handle.Vmid, cancellationToken),
                cancellationToken
            );
            if (current.Status == expectedStatus)
            {
                run.Report(
                    ReadBacks.GetPowerSubject(handle),
                    ReadBacks.CheckPowerState(handle, current, expectedStatus)
                );
                await refresher.PublishAsync(handle.Cluster, handle.Client, current);
                return;
            }

            // HA's own start or shutdown task can take longer.
            if (
                time.GetElapsedTime(requestedAt) > HaTimeout
                && await QueryOutcomeAsync(
                    operation,
                    () => handle.Client.FindRunningTaskAsync(node, handle.Vmid, cancellationToken),
                    cancellationToken
                )
                    is null
            )
            {
                throw OutcomeUnknownException.FromStep(
                    operation,
                    $"HA accepted the request, but the guest is still {current.Status} after "
                        + $"{Durations.FormatMinutes(HaTimeout)}."
                );
            }

            await Task.Delay(PollInterval, time, cancellationToken);
        }
    }

    /// <summary>
    /// Reads the HA status of a guest after a migrate, start or stop request. Returns null if HA no longer manages the
    /// guest.
    /// </summary>
    /// <exception cref="OutcomeUnknownException">The status cannot be read.</exception>
    public Task<HaStatusRow?> GetHaStatusAsync(
        GuestHandle handle,
        string operation,
        CancellationToken cancellationToken
    ) =>
        QueryOutcomeAsync(
            operation,
            async () =>
                (await handle.Client.GetHaStatusAsync(cancellationToken)).FirstOrDefault(r => r.Sid == handle.Sid),
            cancellationToken
        );

    /// <summary>Retries a read that fails, because the request is being carried out whether or not it can be seen.</summary>
    private async Task<T> QueryOutcomeAsync<T>(
        string operation,
        Func<Task<T>> query,
        CancellationToken cancellationToken
    )
    {
        var startedAt = time.GetTimestamp();
        while (true)
        {
            try
            {
                return await query();
            }
            catch (ProxmoxException e) when (e.IsTransient && time.GetElapsedTime(startedAt) < ReadRetryTimeout)
            {
                await Task.Delay(PollInterval, time, cancellationToken);
            }
            catch (ProxmoxException e)
            {
                throw OutcomeUnknownException.FromStep(
                    operation,
                    $"the request was sent, but its outcome cannot be read: {e.Message}",
                    e
                );
            }
        }
    }

    /// <summary>The cause comes before the log, because chat and notifications shorten the message.</summary>
    internal static string DescribeFailure(TaskResult result, ErrorExplanation? explanation)
    {
        var status = LogText.Show(result.ExitStatus, MaxStatusLength).TrimEnd('.');
        var line = explanation?.Line.Split("ERROR: ", 2)[^1];
        var isInStatus = line is null || LogText.Show(result.ExitStatus).Contains(line, StringComparison.Ordinal);
        if (explanation?.Cause is not null)
        {
            return $"the task failed: {status}. {explanation.Summary}{(isInStatus ? "" : $" Log: {line}")}";
        }

        var failure = $"the task failed: {status}{(isInStatus ? "" : $" ({line})")}.";
        return result.LastLogLines.All(text => text == $"TASK ERROR: {status}")
            ? failure
            : $"{failure} Last log lines: {string.Join(" / ", result.LastLogLines)}";
    }

    /// <summary>Runs an action that Proxmox may perform either as a task or synchronously.</summary>
    public async Task<TaskReport> RunAsync(
        LiveCluster cluster,
        ProxmoxClient client,
        string operation,
        Func<CancellationToken, Task<Upid?>> start,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        await using var edit = await BeginEditAsync(cluster, client, run, Effect.Removes, cancellationToken);
        return await RunTaskAsync(cluster, client, operation, start, run, cancellationToken);
    }

    /// <summary>Notifies the observer if the run has one guest, and its effect is from a change to <paramref name="maxEffect"/>.</summary>
    private async Task<IAsyncDisposable?> BeginEditAsync(
        LiveCluster cluster,
        ProxmoxClient client,
        ToolRun run,
        Effect maxEffect,
        CancellationToken cancellationToken
    ) =>
        run.Targets.Where(t => t.State.Target.Kind is Kind.Guest).ToList() is [var guest]
        && guest.Effect >= Effect.Changes
        && guest.Effect <= maxEffect
        && ParseVmid(guest.State.Target.Id) is { } vmid
            ? await editObserver.BeginAsync(cluster, client, vmid, run.Caller, cancellationToken)
            : null;

    private async Task<TaskReport> RunTaskAsync(
        LiveCluster cluster,
        ProxmoxClient client,
        string operation,
        Func<CancellationToken, Task<Upid?>> start,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        Upid? upid;
        try
        {
            upid = await start(cancellationToken);
        }
        catch (ProxmoxException e) when (e.Kind is ProxmoxFailure.OutcomeUnknown)
        {
            throw OutcomeUnknownException.FromStep(operation, e.Message, e);
        }
        catch (ProxmoxException e)
        {
            run.AddFixCommands(e.GetFixCommands());
            throw;
        }

        if (upid is null)
        {
            await refresher.RefreshAsync(cluster, client, GetScope(run));
            return new(null, "ok", "OK", 0, []);
        }

        run.Started(upid.ToString());
        runTasks.Add(run.AuditId, upid.ToString());
        run.ReportStep(operation);
        try
        {
            var log = new Queue<string>();
            var waiting = client.WaitAsync(
                upid,
                line =>
                {
                    run.ReportLogLine(operation, line.T ?? "");
                    log.Enqueue(line.T ?? "");
                    if (log.Count > ErrorExplainer.MaxLogLines)
                    {
                        log.Dequeue();
                    }
                },
                cancellationToken
            );
            var guard = ThinPoolGuard.Create(cluster, client, run.Plan, upid, time);
            var shortage = await guard.WatchAsync(waiting, cancellationToken);
            if (shortage is not null)
            {
                await StopAsync(client, upid);
            }

            var result = await waiting;
            await RefreshAfterAsync(cluster, client, upid);
            return result.Outcome switch
            {
                TaskOutcome.Error or TaskOutcome.Unknown when shortage is not null =>
                    throw TaskFailedException.FromStep(operation, shortage),
                TaskOutcome.Unknown => throw OutcomeUnknownException.FromStep(
                    operation,
                    $"the outcome of its task is unknown: {result.ExitStatus}"
                ),
                TaskOutcome.Error => throw CreateFailure(
                    cluster,
                    operation,
                    DescribeFailure(result, explainer.Explain(upid, result.ExitStatus, log)),
                    result,
                    run
                ),
                _ => new(
                    upid.ToString(),
                    result.Outcome.ToString().ToLowerInvariant(),
                    result.ExitStatus,
                    Math.Round(result.Duration.TotalSeconds, 1),
                    result.LastLogLines
                ),
            };
        }
        catch (OperationCanceledException) when (run.Cancelled)
        {
            await StopAsync(client, upid);
            throw;
        }
        // Losing track of the task does not stop it in Proxmox.
        catch (Exception e)
            when (e is not (TaskFailedException or OutcomeUnknownException)
                && !cancellationToken.IsCancellationRequested
            )
        {
            throw OutcomeUnknownException.FromStep(
                operation,
                $"its task was started, but its outcome cannot be read: {e.Message}",
                e
            );
        }
    }

    private TaskFailedException CreateFailure(
        LiveCluster cluster,
        string operation,
        string detail,
        TaskResult result,
        ToolRun run
    )
    {
        if (PermissionDenial.FromTask(result, readers.GetTokenId(cluster)) is not { } denial)
        {
            return TaskFailedException.FromStep(operation, detail);
        }

        run.AddFixCommands(denial.Commands);
        return TaskFailedException.FromStep(operation, $"{detail} {denial.Message}");
    }

    /// <summary>
    /// Polls the cluster again. The action has already happened, so a failed refresh does not change the result of the
    /// call.
    /// </summary>
    public Task RefreshClusterAsync(LiveCluster cluster, ProxmoxClient client) =>
        refresher.PublishAsync(cluster, client);

    /// <summary>Shows the result of an action that ended without a task of its own, such as an HA migration.</summary>
    public Task RefreshAsync(GuestHandle handle) =>
        refresher.RefreshAsync(handle.Cluster, handle.Client, new(handle.Guest.Node, handle.Vmid));

    /// <summary>Power, HA and rollback tasks publish the guest's status once they have verified it.</summary>
    private Task RefreshAfterAsync(LiveCluster cluster, ProxmoxClient client, Upid task) =>
        StatusTaskTypes.Contains(task.Type)
            ? refresher.PublishAsync(cluster, client)
            : refresher.RefreshAsync(cluster, client, new(task.Node, ParseVmid(task.Id)));

    private static ActionScope GetScope(ToolRun run)
    {
        var guest = run.Targets.FirstOrDefault(t => t.State.Target.Kind is Kind.Guest)?.State;
        return new(guest?.Node ?? run.Targets.Select(t => t.State.Node).FirstOrDefault(), ParseVmid(guest?.Target.Id));
    }

    private static int? ParseVmid(string? id) =>
        int.TryParse(id, NumberStyles.None, CultureInfo.InvariantCulture, out var vmid) ? vmid : null;

    private async Task StopAsync(ProxmoxClient client, Upid upid)
    {
        using var timeout = new CancellationTokenSource(StopTimeout, time);
        try
        {
            await client.StopTaskAsync(upid, timeout.Token);
        }
        catch (Exception e) when (e is ProxmoxException or OperationCanceledException)
        {
            throw new OutcomeUnknownException(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"Requested a stop of the task, but it is unknown whether it stopped: {e.Message}"
                ),
                e
            );
        }
    }
}
