using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Backups;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Monitoring.Problems;

namespace Jarvis.Server.Tests.Maintenance.Backups;

public sealed class FailedBackupJobTests
{
    private const string StorageError = "could not activate storage 'pbs': connection refused";
    private readonly Dictionary<string, BackupLog> _logs = [];
    private readonly List<TaskView> _tasks = [];
    private IReadOnlyList<AlertCondition> _active = [];
    private DateTimeOffset _now = Readings.Start;

    [Fact]
    public void A_storage_failure_lasts_until_the_guests_of_that_storage_are_backed_up()
    {
        AddTask(0, StorageError, null);
        AddTask(1, "OK", "101 102 --storage nfs", 101, 102);
        AddTask(2, "OK", "--storage pbs --exclude 102 --all 1", 101);
        var conditions = Check();
        Assert.Equal(
            [("node/pve1", null), ("guest/102", "node/pve1")],
            conditions.Select(c => (c.Target, c.Parent?.Target))
        );
        Assert.StartsWith(
            "A backup job to pbs on pve1 failed: storage could not be activated. Not backed up: ",
            conditions[0].Summary,
            StringComparison.Ordinal
        );

        AddTask(3, "OK", "102 --mode snapshot --storage pbs", 102);
        Assert.Empty(Check());
    }

    [Fact]
    public void A_failure_without_details_ends_with_the_next_run_at_the_same_time()
    {
        AddTask(0, "hook script failed", null);
        AddTask(1, "OK", "101 --storage nfs", 101);
        Assert.Single(Check());

        AddTask(24, "OK", "101 --storage nfs", 101);
        Assert.Empty(Check());
    }

    [Fact]
    public void A_job_that_lists_a_deleted_guest_is_reported_for_the_node()
    {
        var task = AddTask(0, "job errors", "101 999 --storage nfs", 101);
        _logs[task.Upid] = _logs[task.Upid] with
        {
            ErrorsByVmid = new Dictionary<int, string?> { [101] = null, [999] = "unable to find VM '999'" },
        };

        Assert.Equal((AlertKinds.BackupFailed, "node/pve1"), Assert.Single(Check()).Key);
    }

    [Theory]
    [InlineData("No space left on device", 1)]
    [InlineData("CT is locked (snapshot)", 2)]
    public void Failures_of_different_tasks_are_one_problem_only_with_the_same_cause(string secondError, int problems)
    {
        foreach (
            var (hour, vmid, error) in ((int, int, string)[])
                [(0, 101, "No space left on device"), (1, 102, secondError)]
        )
        {
            var task = AddTask(hour, "job errors", $"{vmid} --storage pbs");
            _logs[task.Upid] = _logs[task.Upid] with { ErrorsByVmid = new Dictionary<int, string?> { [vmid] = error } };
        }

        Assert.Equal(problems, Check().Count(condition => condition.Parent is null));
    }

    [Fact]
    public void A_failure_survives_the_task_list_and_a_restart_for_two_days()
    {
        AddTask(0, "hook script failed", null);
        var condition = Assert.Single(Check());
        _tasks.Clear();
        Assert.Single(Check());

        var alert = new Alert
        {
            Id = "1",
            Kind = condition.Kind,
            Cluster = "lab1",
            Target = condition.Target,
            Node = condition.Node,
            Name = condition.Name,
            Severity = condition.Severity,
            Summary = condition.Summary,
            Facts = condition.Facts,
            RaisedAt = Readings.Start,
        };
        _active = [AlertCondition.From(alert)];
        AddTask(47, "OK", "101 --storage nfs", 101);
        Assert.Equal(condition.Evidence, Assert.Single(Check()).Evidence);

        AddTask(49, "OK", "101 --storage nfs", 101);
        Assert.Empty(Check());
    }

    private TaskView AddTask(int hour, string exitStatus, string? arguments, params int[] finished)
    {
        var start = Readings.Start.AddHours(hour);
        _now = start;
        var state = exitStatus == "OK" ? TaskState.Ok : TaskState.Failed;
        var task = new TaskView($"task-{hour}", "pve1", "vzdump", "", "root@pam", start, start, state, exitStatus);
        _tasks.Add(task);
        _logs[task.Upid] = new(
            finished.ToDictionary(vmid => vmid, _ => (string?)null),
            IsComplete: true,
            arguments is null ? null : VzdumpCommand.Parse($"INFO: starting new backup job: vzdump {arguments}")
        );
        return task;
    }

    private IReadOnlyList<AlertCondition> Check()
    {
        var job = new ScheduledBackup("job", "daily", CalendarEvent.Parse("daily")!, new(null, "101,102", false, null))
        {
            Storage = "pbs",
        };
        var view = new TrackerHarness().View;
        var status = new BackupStatus(new([], []), [], [job]) { AreJobsKnown = true };
        var attempts = new BackupAttempts(
            view,
            status,
            [.. _tasks.Select(task => new BackupRun(task, _logs[task.Upid]))],
            _active,
            _now
        );
        var verdicts = new BackupEvaluator(view, new(status), attempts, new(), [], _now).EvaluateAll(view);
        _active = new BackupAlertBuilder(view, _active, new HashSet<string>(), (_, _, _) => null).Build(
            verdicts,
            attempts.FindFailedJobs(verdicts.Select(verdict => verdict.Failure).OfType<BackupAttempt>()),
            null
        );
        return _active;
    }
}
