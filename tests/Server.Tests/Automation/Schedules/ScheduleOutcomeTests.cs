using Jarvis.Automation.Schedules;
using Jarvis.Safety;

namespace Jarvis.Server.Tests.Automation.Schedules;

/// <summary>The result of a run whose change is not confirmed.</summary>
public sealed class ScheduleOutcomeTests
{
    private const string Interrupted = "the action was interrupted, so its change was not read back";

    [Theory]
    [InlineData("backup_guest", Interrupted, ScheduleRunStatus.Succeeded)]
    [InlineData("shutdown_vm", Interrupted, ScheduleRunStatus.Succeeded)]
    [InlineData("restart_vm", Interrupted, ScheduleRunStatus.Unknown)]
    [InlineData("migrate_guest", Interrupted, ScheduleRunStatus.Unknown)]
    [InlineData("create_vm_from_template", Interrupted, ScheduleRunStatus.Unknown)]
    [InlineData("rolling_update", Interrupted, ScheduleRunStatus.Unknown)]
    [InlineData("backup_guest", "the read-back timed out after 120 s", ScheduleRunStatus.Unknown)]
    public void An_unconfirmed_run_succeeds_only_if_its_last_task_is_the_whole_action(
        string tool,
        string detail,
        ScheduleRunStatus expected
    )
    {
        var outcome = new ToolOutcome.Completed(new("", IsJson: false, 0, null), null, null)
        {
            AuditId = "run",
            Verdict = new(VerdictCode.AllowLogged, "Allowed."),
            Verification = Verification.NotConfirmed(detail),
            IsReconciled = detail is Interrupted,
        };

        var (status, message) = ScheduleRunRecorder.Summarize(tool, outcome);

        Assert.Equal(expected, status);
        Assert.EndsWith($"Not confirmed: {detail}.", message, StringComparison.Ordinal);
    }
}
