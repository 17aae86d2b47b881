using Jarvis.Server.Backups.Alerts;
using Jarvis.Server.Backups.Inventory;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.Detection;
using Jarvis.Server.Tests.Clusters;
using Jarvis.Server.Tests.Monitoring;

namespace Jarvis.Server.Tests.Backups.Alerts;

public sealed class FailedBackupJobTests
{
    private const string StorageError = "could not activate storage 'pbs': connection refused";
    private readonly Dictionary<string, BackupLog> _logs = [];
    private readonly List<TaskView> _tasks = [];
    private FailedBackupJobTracker _tracker = new([]);

    [Fact]
    public async Task A_storage_failure_lasts_until_the_guests_of_that_storage_are_backed_up()
    {
        AddTask(0, StorageError, null);
        AddTask(1, "OK", "101 102 --storage nfs", 101, 102);
        AddTask(2, "OK", "--storage pbs --exclude 102 --all 1", 101);
        Assert.Equal($"A backup job on pve1 failed: {StorageError}", Assert.Single(await CheckAsync()).Summary);

        AddTask(3, "OK", "102 --mode snapshot --storage pbs", 102);
        Assert.Empty(await CheckAsync());
    }

    [Fact]
    public async Task A_failure_without_details_ends_with_the_next_run_at_the_same_time()
    {
        AddTask(0, "hook script failed", null);
        AddTask(1, "OK", "101 --storage nfs", 101);
        Assert.Single(await CheckAsync());

        AddTask(24, "OK", "101 --storage nfs", 101);
        Assert.Empty(await CheckAsync());
    }

    [Fact]
    public async Task A_job_that_lists_a_deleted_guest_is_reported_for_the_node()
    {
        var task = AddTask(0, "job errors", "101 999 --storage nfs", 101);
        _logs[task.Upid] = _logs[task.Upid] with
        {
            ErrorsByVmid = new Dictionary<int, string?> { [101] = null, [999] = "unable to find VM '999'" },
        };

        Assert.Equal((AlertKinds.BackupFailed, "node/pve1"), Assert.Single(await CheckAsync()).Key);
    }

    [Fact]
    public async Task A_failure_survives_the_task_list_and_a_restart_for_two_days()
    {
        AddTask(0, StorageError, null);
        var condition = Assert.Single(await CheckAsync());
        _tasks.Clear();
        Assert.Single(await CheckAsync());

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
        _tracker = new([AlertCondition.From(alert)]);
        AddTask(47, "OK", "101 --storage nfs", 101);
        Assert.Equal(condition.Evidence, Assert.Single(await CheckAsync()).Evidence);

        AddTask(49, "OK", "101 --storage nfs", 101);
        Assert.Empty(await CheckAsync());
    }

    private TaskView AddTask(int hour, string exitStatus, string? arguments, params int[] finished)
    {
        var start = Readings.Start.AddHours(hour);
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

    private Task<IReadOnlyList<AlertCondition>> CheckAsync()
    {
        var job = new ScheduledBackup("job", "daily", CalendarEvent.Parse("daily")!, new(null, "101,102", false, null))
        {
            Storage = "pbs",
        };
        return _tracker.CheckAsync(new TrackerHarness().View with { Tasks = _tasks }, [job], task =>
            Task.FromResult(_logs.GetValueOrDefault(task.Upid))
        );
    }
}
