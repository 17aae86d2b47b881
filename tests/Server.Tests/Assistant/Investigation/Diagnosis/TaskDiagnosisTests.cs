using Jarvis.Assistant.Investigation;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Server.Tests.Assistant.Investigation;

/// <summary>Tests which failed task or action a diagnosis selects, and what it says about it.</summary>
public sealed class TaskDiagnosisTests
{
    private static readonly DateTimeOffset Now = new(2026, 3, 14, 12, 0, 0, TimeSpan.Zero);

    private static readonly FaultFacts Healthy = new()
    {
        Nodes = [new() { Name = "pve1" }],
        Guests =
        [
            new()
            {
                Vmid = 200,
                Name = "wiki",
                Node = "pve1",
            },
        ],
    };

    [Theory]
    [InlineData("qmigrate", Symptom.MigrationFailed, "Migration of wiki (200) failed.")]
    [InlineData("qmshutdown", Symptom.StopFailed, "Shutdown of wiki (200) failed.")]
    [InlineData("qmsnapshot", Symptom.TaskFailed, "Snapshot of wiki (200) failed.")]
    [InlineData("qmrestore", Symptom.Unspecified, "Restore of wiki (200) failed.")]
    [InlineData("replication", Symptom.Unspecified, "The replication of wiki (200) is failing.")]
    public void An_unknown_error_is_quoted_and_no_step_is_guessed(string type, Symptom symptom, string failure)
    {
        var task = Failed(type, 5, "command 'helper' failed: exit code 3", "starting", "helper: cannot calibrate gyro");

        var result = Diagnose(symptom, Healthy with { Tasks = [task] });

        Assert.Equal($"{failure} The error was: helper: cannot calibrate gyro.", result.Summary);
        Assert.Equal((Causes.TaskError, ""), (result.Cause, result.NextStep));
    }

    [Fact]
    public void A_failed_hook_of_Proxmox_is_not_blamed_on_a_script_of_the_user()
    {
        var task = Failed(
            "vzstart",
            5,
            "startup for container '200' failed",
            "lxc_init: 845 Failed to run lxc.hook.pre-start for container \"200\""
        );

        var result = Diagnose(Symptom.StartFailed, Healthy with { Tasks = [task] });

        Assert.Contains("--debug", result.NextStep, StringComparison.Ordinal);
        Assert.DoesNotContain("remove", result.NextStep, StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public void A_failure_that_a_success_has_followed_is_reported_only_on_request()
    {
        var facts = Healthy with { Tasks = [Failed("qmigrate", 60, "gyro failed"), Failed("qmigrate", 10, "OK")] };

        Assert.Null(Diagnose(Symptom.Unspecified, facts).Cause);
        Assert.EndsWith(
            "A later attempt succeeded.",
            Diagnose(Symptom.MigrationFailed, facts).Summary,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void A_question_about_one_type_of_task_is_not_answered_with_another()
    {
        var result = Diagnose(Symptom.MigrationFailed, Healthy with { Tasks = [Failed("qmsnapshot", 5, "failed")] });

        Assert.Equal((null, "No failed migration was found in the last 7 days."), (result.Cause, result.Summary));
    }

    [Fact]
    public void An_open_question_gets_the_latest_fault_first_and_names_the_other()
    {
        var tasks = new[] { Failed("replication", 90, "gyro failed"), Failed("qmsnapshot", 5, "clock failed") };

        Assert.Equal(
            "Snapshot of wiki (200) failed. The error was: clock failed. Also: The replication of wiki (200) is failing.",
            Diagnose(Symptom.Unspecified, Healthy with { Tasks = tasks }).Summary
        );
    }

    [Fact]
    public void Two_tasks_with_one_error_are_one_finding()
    {
        var tasks = new[] { Failed("replication", 90, "clock failed"), Failed("qmsnapshot", 5, "clock failed") };

        Assert.Equal(
            "Snapshot of wiki (200) failed. The error was: clock failed.",
            Diagnose(Symptom.Unspecified, Healthy with { Tasks = tasks }).Summary
        );
    }

    [Theory]
    [InlineData("safe_update_guest", 12, Causes.RecentChange)]
    [InlineData("safe_update_guest", 300, null)]
    [InlineData("safe_update_guest", 2, null)]
    [InlineData("create_snapshot", 12, null)]
    public void Only_an_action_shortly_before_a_service_failed_is_its_likely_cause(
        string tool,
        int minutesAgo,
        string? cause
    )
    {
        var facts = Healthy with
        {
            Problems = [new(AlertKinds.ServiceDown, "Service check failing: http", Now.AddMinutes(-10))],
            Actions = [new(tool, Now.AddMinutes(-minutesAgo), DiagnosisActionOutcome.Completed, null)],
        };

        var result = Diagnose(Symptom.Unreachable, facts);

        Assert.Equal((Symptom.ServiceDown, cause), (result.Symptom, result.Cause));
        Assert.Equal("Service check failing: http", Assert.Single(result.OpenProblems!).Summary);
        Assert.Single(result.RecentActions!);
    }

    [Theory]
    [InlineData(20, null)]
    [InlineData(5, Causes.RecentChange)]
    public void An_update_is_not_the_cause_of_a_failure_after_its_rollback(int minutesSinceRollback, string? cause)
    {
        var update = new ActionFacts("safe_update_guest", Now.AddMinutes(-30), DiagnosisActionOutcome.Failed, null)
        {
            RolledBackAt = Now.AddMinutes(-minutesSinceRollback),
        };
        var facts = Healthy with
        {
            Problems = [new(AlertKinds.ServiceDown, "Service check failing: http", Now.AddMinutes(-10))],
            Actions = [update],
        };

        Assert.Equal(cause, Diagnose(Symptom.Unreachable, facts).Cause);
    }

    [Fact]
    public void A_cancelled_backup_is_not_the_cause_of_an_earlier_failure_that_is_still_open()
    {
        var tasks = new[] { Failed("vzdump", 30, "gyro failed"), Failed("vzdump", 5, "interrupted by signal") };
        var facts = Healthy with { Tasks = tasks };
        var problem = new ProblemFacts(AlertKinds.BackupFailed, "The backup failed.", Now.AddMinutes(-30));

        var withProblem = Diagnose(Symptom.BackupFailed, facts with { Problems = [problem] });

        Assert.Contains("gyro failed", withProblem.Summary, StringComparison.Ordinal);
        Assert.Contains("interrupted", Diagnose(Symptom.BackupFailed, facts).Summary, StringComparison.Ordinal);
    }

    [Fact]
    public void A_failed_upgrade_by_Jarvis_is_explained_like_a_task()
    {
        const string error = "E: Could not get lock /var/lib/dpkg/lock-frontend. It is held by process 812 (apt)";
        var action = new ActionFacts("safe_update_guest", Now.AddMinutes(-5), DiagnosisActionOutcome.Failed, error);

        var result = Diagnose(Symptom.UpdateFailed, Healthy with { Tasks = [action.ToUpdateTask("pve1", 200)!] });

        Assert.StartsWith("The update of wiki (200) failed.", result.Summary, StringComparison.Ordinal);
        Assert.NotEmpty(result.NextStep);
    }

    private static TaskFacts Failed(string type, int minutesAgo, string status, params string[] log) =>
        new(type, "pve1", 200, "root@pam", Now.AddMinutes(-minutesAgo))
        {
            EndedAt = Now.AddMinutes(-minutesAgo),
            Status = status,
            Log = log,
        };

    private static DiagnosisResult Diagnose(Symptom symptom, FaultFacts facts)
    {
        var fault = FaultLocator.Locate(facts, new ErrorCatalog(), "guest/200", symptom, Now);
        return DiagnosisEngine.Diagnose("lab", "guest/200", fault, []);
    }
}
