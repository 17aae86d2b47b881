using Jarvis.Maintenance.Backups;
using Jarvis.Monitoring.Problems;
using Jarvis.Operations.Planning;
using Jarvis.Server.Tests.Monitoring.Problems;

namespace Jarvis.Server.Tests.Maintenance.Backups;

public sealed class RetryFailedBackupTests
{
    [Fact]
    public async Task The_runbook_proposes_the_variant_that_works_or_says_why_there_is_none()
    {
        await using var lab = await CheckHarness.StartAsync();
        await lab.Tools.PostToProxmoxAsync("/nodes/pve3/lxc/106/status/start");
        await lab.FaultAsync("backups-stored", "nfs", ("vmid", "102"), ("ages", "1,2"));
        await lab.FaultAsync("backups-stored", "nfs", ("vmid", "104"), ("ages", "1,2,3,4,5"));
        await lab.Tools.PutToProxmoxAsync("/storage/nfs", ("prune-backups", "keep-last=2"));
        await lab.AdvanceAsync(TimeSpan.FromSeconds(30));

        var plain = Assert.IsType<RemediationPlan.Call>(await PrepareAsync(lab, 103));
        Assert.Equal(("Back up cache (103) again", null), (plain.Description, plain.ApprovalReason));
        Assert.Equal("""{"guest":103,"mode":"snapshot","storage":"nfs"}""", plain.Arguments.ToJsonString());

        var prune = Assert.IsType<RemediationPlan.Call>(await PrepareAsync(lab, 102));
        Assert.Equal("Back up db (102) again, then prune 1 old backup", prune.Description);
        Assert.Contains("the last 2 backups", prune.ApprovalReason, StringComparison.Ordinal);
        await AssertNeedsApprovalAsync(lab, prune, AutonomyLevel.ActQuietly);

        var suspend = Assert.IsType<RemediationPlan.Call>(await PrepareAsync(lab, 106));
        Assert.Equal("""{"guest":106,"mode":"suspend","storage":"nfs"}""", suspend.Arguments.ToJsonString());
        // A reason to ask makes the fix a proposal, whatever the cluster's autonomy level.
        Assert.Contains("without interrupting it", suspend.ApprovalReason, StringComparison.Ordinal);
        Assert.DoesNotContain("Choose mode", suspend.ApprovalReason, StringComparison.Ordinal);
        await AssertNeedsApprovalAsync(lab, suspend, AutonomyLevel.Propose);

        var tooMany = Assert.IsType<RemediationPlan.Blocked>(await PrepareAsync(lab, 104));
        Assert.Contains("pruning would delete 4 backups", tooMany.Reason, StringComparison.Ordinal);

        var unusable = Assert.IsType<RemediationPlan.Blocked>(await PrepareAsync(lab, 103, "local-lvm"));
        Assert.StartsWith("Cannot retry the backup of cache (103). ", unusable.Reason, StringComparison.Ordinal);
        Assert.Contains("local-lvm", unusable.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_retry_that_must_fail_for_the_same_reason_is_not_proposed()
    {
        const string noSpace = "vma_queue_write: write error - No space left on device";
        await using var lab = await CheckHarness.StartAsync();
        Assert.IsType<RemediationPlan.Call>(await PrepareAsync(lab, 103, "nfs", noSpace));

        await lab.FaultAsync("disk-fill", "nfs", ("to-percent", "96"));
        await lab.AdvanceAsync(TimeSpan.FromSeconds(30));

        (string Storage, string Error, string Expected)[] cases =
        [
            ("nfs", noSpace, "free. Free up space"),
            (
                "gone",
                "could not get storage information for 'gone': storage 'gone' does not exist",
                "gone is not available on pve2. Select an existing"
            ),
            ("local", "backup owner check failed (a@pbs != b@pbs)", "Change the owner"),
            ("local", "encryption configured but no encryption key file found!", "Add the original key"),
            ("local", "unable to open file - Permission denied", "permission denied"),
        ];
        foreach (var (storage, error, expected) in cases)
        {
            var plan = Assert.IsType<RemediationPlan.Blocked>(await PrepareAsync(lab, 103, storage, error));
            Assert.Contains(expected, plan.Reason, StringComparison.Ordinal);
        }
    }

    private static async Task<RemediationPlan> PrepareAsync(
        CheckHarness lab,
        int vmid,
        string storage = "nfs",
        string error = "job errors"
    )
    {
        var context = lab.Get<RunbookResolver>()
            .CreateContext("lab1", AlertKinds.BackupFailed, $"guest/{vmid}", null, "incident")! with
        {
            Facts = AlertFacts.Write(new FailedBackupFacts(default, null, error, storage)),
        };
        return await new RetryFailedBackup().PlanAsync(context, CheckHarness.Cancellation);
    }

    private static async Task AssertNeedsApprovalAsync(CheckHarness lab, RemediationPlan.Call fix, AutonomyLevel level)
    {
        var runbook = new RetryFailedBackup();
        var incident = $"incident-{fix.Arguments["guest"]}";
        var outcome = await lab.Get<RunbookToolInvoker>()
            .SubmitAsync(
                RunbookToolInvoker.CreateCall(runbook, fix, "lab1"),
                RunbookToolInvoker.CreateCaller(runbook, incident, level),
                incident,
                CheckHarness.Cancellation
            );
        Assert.True(outcome is Jarvis.Safety.ToolOutcome.Waiting, outcome.Verdict.Why);
    }
}
