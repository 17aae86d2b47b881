using System.Data.Common;
using System.Globalization;
using System.Text;
using Jarvis.Safety;
using Jarvis.Server.Auth.Accounts;
using Jarvis.Server.Events;
using Jarvis.Server.Gate;

namespace Jarvis.Server.Automation.Schedules;

/// <summary>Sends a claimed run through the safety gate, and records and reports its outcome.</summary>
internal sealed partial class ScheduleRunner(
    SafetyKernel kernel,
    ScheduleStore store,
    AccountStore accounts,
    EventLog events,
    TimeProvider time,
    ILogger<ScheduleRunner> log
)
{
    private const int MaxMessageLength = 1000;
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    /// <summary>Never throws. If the server stops, the run stays unfinished for <see cref="RecoverAsync"/>.</summary>
    public async Task RunAsync(ScheduleEntity schedule, ScheduleRunEntity run, CancellationToken cancellationToken)
    {
        try
        {
            var outcome = await StartAsync(schedule, run, cancellationToken);
            run.AuditId = outcome.AuditId;
            await TrySaveAsync(run);
            await FinishAsync(run, await WaitAsync(schedule.Tool, outcome, cancellationToken));
        }
        catch (Exception e) when (!cancellationToken.IsCancellationRequested)
        {
            await FinishAsync(run, ScheduleRunStatus.Unknown, kernel.Redacted(e.Message));
        }
        catch (Exception e) when (e is OperationCanceledException or ObjectDisposedException)
        {
            LogInterrupted(schedule.Id);
        }
    }

    /// <summary>Finishes the runs that were in progress when the server stopped. They are never started again.</summary>
    public async Task RecoverAsync(CancellationToken cancellationToken)
    {
        foreach (var run in await store.ListUnfinishedRunsAsync(cancellationToken))
        {
            var outcome = run.AuditId is { } id ? kernel.Invoker.Find(id) : null;
            await (
                outcome is ToolOutcome.Completed or ToolOutcome.Failed
                    ? FinishAsync(run, outcome)
                    : FinishAsync(
                        run,
                        ScheduleRunStatus.Unknown,
                        "The server stopped during the run. It is not repeated: check the tasks and the audit log."
                    )
            );
        }
    }

    /// <summary>Posts the event of a finished run. Every status but success is a warning, which is notified.</summary>
    public void Report(ScheduleRunEntity run)
    {
        var subject = $"The scheduled action {ScheduleService.Describe(run.Tool, run.Targets)}";
        // Events reach viewers and notification channels, so they leave out errors that can quote a command's output.
        var (type, summary) = run.Status switch
        {
            ScheduleRunStatus.Succeeded => ("schedule.succeeded", $"{subject} succeeded."),
            ScheduleRunStatus.Missed => ("schedule.missed", $"{subject} was missed. {run.Message}"),
            ScheduleRunStatus.Refused => ("schedule.refused", $"{subject} was refused. {run.Message}"),
            ScheduleRunStatus.Failed => ("schedule.failed", $"{subject} failed. See Automation → Runs."),
            _ => ("schedule.unknown", $"{subject} has an unknown outcome. See Automation → Runs."),
        };
        events.TryPost(
            new()
            {
                Type = type,
                Severity = run.Status is ScheduleRunStatus.Succeeded ? Severity.Info : Severity.Warning,
                Source = Source.System,
                Cluster = run.Cluster.Length == 0 ? null : run.Cluster,
                Summary = PlainText.Shown(summary, 400),
                Correlation = run.ScheduleId,
            }
        );
    }

    private async Task<ToolOutcome> StartAsync(
        ScheduleEntity schedule,
        ScheduleRunEntity run,
        CancellationToken cancellationToken
    )
    {
        var approval = ScheduleService.GetApproval(schedule);
        var owner = await FindAccountAsync(schedule.Owner, schedule, cancellationToken);
        var approver = await FindAccountAsync(approval.ApprovedBy, schedule, cancellationToken);
        var caller = new Caller.Schedule
        {
            Id = schedule.Id,
            Owner = schedule.Owner,
            Approval = approval,
            Role = owner is null ? Jarvis.Safety.Role.Viewer : CallerFactory.ToSafetyRole(owner.Role),
            Access = AccessScope.Intersect(
                AccessScope.FromJson(schedule.Scope),
                AccessScope.Intersect(owner?.Scope, approver?.Scope)
            ),
        };
        var turn = new Turn("schedule", schedule.Id)
        {
            AnswerAtOnce = true,
            IdempotencyKey = run.DueAt.ToString("O", CultureInfo.InvariantCulture),
        };
        if (owner is null || approver is null)
        {
            var reason = owner is null
                ? $"The account of its creator, {schedule.Owner}, was deleted. Create the schedule again."
                : $"The account of its approver, {approval.ApprovedBy}, was deleted. Create the schedule again.";
            return kernel.Invoker.Malformed(schedule.Tool, reason, caller, turn, VerdictCode.DenyRole);
        }

        var arguments = Encoding.UTF8.GetBytes(approval.Arguments);
        return await kernel.Invoker.InvokeAsync(approval.Tool, arguments, caller, turn, cancellationToken);
    }

    // A later account with the same name is another user.
    private async Task<Account?> FindAccountAsync(
        string name,
        ScheduleEntity schedule,
        CancellationToken cancellationToken
    ) =>
        await accounts.FindAccountAsync(name, cancellationToken) is { } account
        && account.CreatedAt <= schedule.CreatedAt
            ? account
            : null;

    private async Task<ToolOutcome?> WaitAsync(string tool, ToolOutcome started, CancellationToken cancellationToken)
    {
        var maxDuration = 2 * (kernel.Invoker.Catalogue.Find(tool)?.Timeout ?? TimeSpan.Zero);
        var startedAt = time.GetTimestamp();
        var outcome =
            started is ToolOutcome.Running
                ? await kernel.Invoker.EndOfAsync(started.AuditId, cancellationToken)
                : started;
        // The limit applies if the gate could not record the end of the run.
        while (outcome is ToolOutcome.Running && time.GetElapsedTime(startedAt) < maxDuration)
        {
            await Task.Delay(PollInterval, time, cancellationToken);
            outcome = await kernel.Invoker.EndOfAsync(started.AuditId, cancellationToken);
        }

        return outcome;
    }

    private Task FinishAsync(ScheduleRunEntity run, ToolOutcome? outcome) =>
        outcome switch
        {
            ToolOutcome.Completed { Verification: { State: VerificationState.NotConfirmed } verification } =>
                FinishAsync(run, ScheduleRunStatus.Unknown, verification.Describe()),
            ToolOutcome.Completed => FinishAsync(run, ScheduleRunStatus.Succeeded, outcome.Verification?.Describe()),
            ToolOutcome.Failed failed => FinishAsync(run, ScheduleRunStatus.Failed, failed.Why),
            ToolOutcome.Refused refused => FinishAsync(run, ScheduleRunStatus.Refused, refused.Why),
            ToolOutcome.Unknown unknown => FinishAsync(run, ScheduleRunStatus.Unknown, unknown.Why),
            _ => FinishAsync(run, ScheduleRunStatus.Unknown, "The outcome was not recorded. Check the tasks."),
        };

    private async Task FinishAsync(ScheduleRunEntity run, ScheduleRunStatus status, string? message)
    {
        run.Status = status;
        run.Message = message is null ? null : PlainText.Shown(message, MaxMessageLength);
        run.FinishedAt = time.GetUtcNow();
        await TrySaveAsync(run);
        Report(run);
    }

    private async Task TrySaveAsync(ScheduleRunEntity run)
    {
        try
        {
            await store.SaveRunAsync(run, CancellationToken.None);
        }
        catch (DbException e)
        {
            LogNotSaved(run.ScheduleId, e.Message);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Could not save a run of schedule {Id}: {Reason}")]
    private partial void LogNotSaved(string id, string reason);

    [LoggerMessage(Level = LogLevel.Information, Message = "The server stopped during a run of schedule {Id}")]
    private partial void LogInterrupted(string id);
}
