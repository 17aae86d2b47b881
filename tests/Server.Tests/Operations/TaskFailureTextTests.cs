using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;

namespace Jarvis.Server.Tests.Operations;

public sealed class TaskFailureTextTests
{
    [Theory]
    [InlineData(
        "job errors",
        "ERROR: Backup of VM 101 failed - the widget is jammed",
        "job errors (Backup of VM 101 failed - the widget is jammed)"
    )]
    [InlineData(
        "migration aborted",
        "2026-06-01 12:00:00 ERROR: cannot frob the widget",
        "migration aborted (cannot frob the widget)"
    )]
    [InlineData("start failed", "starting the guest", "start failed")]
    public void The_first_unusual_line_of_an_unknown_error_precedes_the_log_lines(
        string status,
        string line,
        string expected
    )
    {
        var result = new TaskResult
        {
            Upid = Upid.Parse("UPID:pve1:00001234:00005678:6840A000:vzdump:101:root@pam:"),
            Outcome = TaskOutcome.Error,
            ExitStatus = status,
            Duration = TimeSpan.Zero,
            LastLogLines = ["INFO: started", line, $"TASK ERROR: {status}"],
        };

        Assert.Equal(
            $"the task failed: {expected}. Last log lines: INFO: started / {line} / TASK ERROR: {status}",
            ProxmoxTaskRunner.DescribeFailure(result, new ErrorCatalog().ExplainTask("vzdump", result.LastLogLines))
        );
    }

    [Fact]
    public void A_log_that_only_repeats_the_status_is_left_out()
    {
        var result = new TaskResult
        {
            Upid = Upid.Parse("UPID:pve1:00001234:00005678:6840A000:vzdump:101:root@pam:"),
            Outcome = TaskOutcome.Error,
            ExitStatus = "unable to find command 'sendmail'",
            Duration = TimeSpan.Zero,
            LastLogLines = ["TASK ERROR: unable to find command 'sendmail'"],
        };

        Assert.Equal(
            "the task failed: unable to find command 'sendmail'.",
            ProxmoxTaskRunner.DescribeFailure(result, null)
        );
    }
}
