using Jarvis.Proxmox;
using Jarvis.Server.Clusters.Actions;

namespace Jarvis.Server.Tests.Operations;

public sealed class TaskFailureTextTests
{
    [Theory]
    [InlineData(
        "job errors",
        "ERROR: Backup of VM 101 failed - No space left on device",
        "job errors (Backup of VM 101 failed - No space left on device)"
    )]
    [InlineData(
        "migration aborted",
        "2026-06-01 12:00:00 ERROR: storage 'tank' is not available",
        "migration aborted (storage 'tank' is not available)"
    )]
    [InlineData("start failed", "starting the guest", "start failed")]
    public void The_logged_cause_precedes_the_log_lines(string status, string line, string expected)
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
            ProxmoxTaskRunner.DescribeFailure(result)
        );
    }
}
