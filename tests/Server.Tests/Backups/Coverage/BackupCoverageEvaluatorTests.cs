using Jarvis.Server.Backups.Coverage;
using Jarvis.Server.Backups.Inventory;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.HealthChecks;
using static Jarvis.Server.Tests.Clusters.Readings;

namespace Jarvis.Server.Tests.Backups.Coverage;

public sealed class BackupCoverageEvaluatorTests
{
    private static readonly ClusterView View = Build(
        Reading(0, Node("pve1"), Guest(100), Storage("nfs", "pve1", shared: true))
    );

    [Theory]
    [InlineData("02:30", 1, BackupCoverageState.Ok)]
    [InlineData("02:30", 20, BackupCoverageState.Overdue)]
    [InlineData("yearly", 20, BackupCoverageState.Ok)]
    [InlineData(null, 3, BackupCoverageState.Ok)]
    [InlineData(null, 20, BackupCoverageState.Overdue)]
    public void A_backup_is_overdue_by_its_schedule(string? schedule, int ageDays, BackupCoverageState expected)
    {
        var status = CreateStatus(CreateBackup(ageDays)) with { Jobs = schedule is null ? [] : [CreateJob(schedule)] };

        var item = Evaluate(status);

        Assert.Equal(expected, item.State);
        Assert.Equal(expected is BackupCoverageState.Ok, item.Reason is null);
        Assert.Equal(Start.AddDays(-ageDays), item.LastBackupAt);
    }

    [Fact]
    public void A_damaged_backup_does_not_count_as_a_copy()
    {
        var item = Evaluate(CreateStatus(CreateBackup(1, "failed"), CreateBackup(2, "ok")));

        Assert.Equal((BackupCoverageState.Damaged, 1), (item.State, item.Copies));
        Assert.Equal(Start.AddDays(-2), item.LastBackupAt);
        Assert.Equal(DateTimeOffset.FromUnixTimeSeconds(0x69A2_0000), item.LastVerifiedAt);
    }

    [Fact]
    public void A_guest_without_a_backup_is_ignored_once_its_finding_is_dismissed()
    {
        var finding = new Finding
        {
            Id = "f1",
            Kind = "no-backup",
            Cluster = "lab",
            Target = "guest/100",
            Summary = "guest-100 (100) has no backup.",
            Rank = 2,
            State = FindingState.New,
            FoundAt = Start,
        };
        var dismissed = finding with { State = FindingState.Dismissed, By = "anna", Reason = "A test VM." };

        Assert.Equal(BackupCoverageState.None, Evaluate(CreateStatus(), finding: finding).State);
        var item = Evaluate(CreateStatus(), finding: dismissed);
        Assert.Equal((BackupCoverageState.Ignored, "Ignored by anna: A test VM."), (item.State, item.Reason));
    }

    [Fact]
    public void An_unreadable_source_makes_the_state_unknown()
    {
        BackupStatus[] statuses =
        [
            BackupStatus.Unknown("nfs is unreachable."),
            CreateStatus() with
            {
                Jobs = [CreateJob("02:30") with { Storage = "nfs-hidden" }],
            },
            CreateStatus() with
            {
                Inventory = new([CreateBackup(1)], View.Storages),
                UnreadableStorages = [new("nfs", "The request timed out.")],
            },
        ];

        Assert.All(statuses, status =>
        {
            var item = Evaluate(status);
            Assert.Equal(BackupCoverageState.Unknown, item.State);
            Assert.Contains("nfs", item.Reason, StringComparison.Ordinal);
        });
    }

    [Theory]
    [InlineData("no space left", 2, BackupCoverageState.Failed)]
    [InlineData("no space left", 0, BackupCoverageState.Ok)]
    [InlineData(null, 2, BackupCoverageState.Ok)]
    public void A_failed_job_counts_for_the_guests_that_failed_until_their_next_backup(
        string? error,
        int backupAgeDays,
        BackupCoverageState expected
    )
    {
        var log = new BackupLog(new Dictionary<int, string?> { [100] = error, [101] = "timeout" }, true, null);
        var status = CreateStatus(CreateBackup(backupAgeDays)) with
        {
            FailedTaskLogs = new Dictionary<string, BackupLog> { ["job"] = log },
        };

        var item = Evaluate(status, CreateFailedJobTask("job errors"));

        Assert.Equal(expected, item.State);
        Assert.Equal(expected is BackupCoverageState.Failed ? "job" : null, item.LastTask);
    }

    [Fact]
    public void A_job_that_could_not_activate_its_storage_failed_for_its_guests()
    {
        var status = CreateStatus(CreateBackup(2)) with { Jobs = [CreateJob("02:30")] };

        var item = Evaluate(status, CreateFailedJobTask("could not activate storage 'nfs': not online"));

        Assert.Equal(BackupCoverageState.Failed, item.State);
        Assert.Equal(BackupResult.Failed, item.LastResult);
    }

    [Fact]
    public void A_job_with_hidden_errors_still_counts_as_failed()
    {
        var status = CreateStatus(CreateBackup(2)) with { Jobs = [CreateJob("02:30")] };
        var view = View with { Tasks = [CreateFailedJobTask("could not activate storage 'nfs': not online")] };

        var attempt = new BackupAttempts(view, status, []) { HideJobErrors = true }.FindLatest(view.Guests[0]);

        Assert.Equal("the job ended before it reached this guest", attempt?.Error);
    }

    [Theory]
    [InlineData("nfs", 1, BackupCoverageState.Ok)]
    [InlineData("nfs", 20, BackupCoverageState.Overdue)]
    [InlineData("usb", 1, BackupCoverageState.Unknown)]
    [InlineData(null, 1, BackupCoverageState.Ok)]
    [InlineData(null, 20, BackupCoverageState.Unknown)]
    public void An_unreadable_storage_matters_only_if_it_could_change_the_state(
        string? jobStorage,
        int ageDays,
        BackupCoverageState expected
    )
    {
        var status = CreateStatus() with
        {
            Inventory = new([CreateBackup(ageDays)], [View.Storages[0] with { Id = "pve1/usb", Name = "usb" }]),
            UnreadableStorages = [new("pve1/usb", "The request timed out.")],
            Jobs = jobStorage is null ? [] : [CreateJob("02:30") with { Storage = jobStorage }],
        };

        Assert.Equal(expected, Evaluate(status).State);
    }

    [Fact]
    public void A_missing_job_is_a_cause_only_if_the_jobs_are_known()
    {
        var status = CreateStatus() with { ListedAt = Start, AreJobsKnown = true };
        var disabled = status with { Jobs = [CreateJob("02:30") with { Enabled = false }] };

        Assert.Equal("guest-100 (100) has no backup. No backup job includes this guest.", Evaluate(status).Reason);
        Assert.Equal("nightly", Assert.Single(Evaluate(disabled).Causes).Job);
        Assert.Equal(
            BackupCauseKind.NotChecked,
            Assert.Single(Evaluate(status with { AreJobsKnown = false }).Causes).Kind
        );
    }

    [Fact]
    public void Backups_that_are_all_on_the_guests_node_are_a_cause()
    {
        var view = Build(Reading(0, Node("pve1"), Guest(100), Storage("local", "pve1", shared: false)));
        var local = CreateBackup(1) with { StorageId = "pve1/local" };
        IEnumerable<BackupCauseKind> FindCauses(params BackupFile[] backups) =>
            new BackupCauseFinder(view, CreateStatus(backups), BackupConfig.Empty)
                .Find(view.Guests[0], null)
                .Select(cause => cause.Kind);

        Assert.Equal([BackupCauseKind.SameNode], FindCauses(local));
        Assert.Empty(FindCauses(local, CreateBackup(2)));
        Assert.Empty(FindCauses());
    }

    [Fact]
    public void A_failed_restore_test_is_a_cause_and_keeps_the_date_of_the_last_passed_test()
    {
        var status = CreateStatus(CreateBackup(1));
        RestoreTestResult[] tests = [new(100, Start, "The guest did not boot."), new(100, Start.AddDays(-7), null)];
        var evaluator = new BackupCoverageEvaluator(View, status, new(View, status, []), new(), [], Start)
        {
            RestoreTests = tests.ToLookup(test => test.Vmid),
        };

        var item = evaluator.Evaluate(View.Guests[0]);

        Assert.Equal(Start.AddDays(-7), item.LastRestoreTestAt);
        Assert.Equal(BackupCauseKind.RestoreTestFailed, Assert.Single(item.Causes).Kind);
    }

    [Theory]
    [InlineData(1, "The guest did not boot.", BackupCoverageState.Damaged)]
    [InlineData(2, "The guest did not boot.", BackupCoverageState.Ok)]
    [InlineData(1, null, BackupCoverageState.Ok)]
    public void A_guest_is_damaged_if_its_newest_backup_failed_the_restore_test(
        int testedAgeDays,
        string? error,
        BackupCoverageState expected
    )
    {
        var status = CreateStatus(CreateBackup(1), CreateBackup(2));
        RestoreTestResult[] tests = [new(100, Start, error, Start.AddDays(-testedAgeDays))];
        var evaluator = new BackupCoverageEvaluator(View, status, new(View, status, []), new(), [], Start)
        {
            RestoreTests = tests.ToLookup(test => test.Vmid),
        };

        var item = evaluator.Evaluate(View.Guests[0]);

        Assert.Equal(expected, item.State);
        Assert.Equal(expected is BackupCoverageState.Ok, item.Reason is null);
    }

    [Fact]
    public void The_calendar_marks_the_last_thirty_days()
    {
        BackupFile[] backups = [CreateBackup(1), CreateBackup(2, "failed"), CreateBackup(29, "ok"), CreateBackup(30)];

        var calendar = BackupCalendar.Create(backups, Start, true, Start.ToOffset(TimeSpan.FromHours(-7)));

        Assert.Equal($"v{new string('-', 26)}dbf", calendar.Days);
        Assert.Equal(DateOnly.FromDateTime(Start.UtcDateTime.AddHours(-7)), calendar.LastDay);
        Assert.Equal(new string('?', 30), BackupCalendar.Create([], null, false, Start).Days);
    }

    private static GuestBackupCoverage Evaluate(BackupStatus status, TaskView? task = null, Finding? finding = null)
    {
        var view = View with { Tasks = task is null ? [] : [task] };
        var evaluator = new BackupCoverageEvaluator(
            view,
            status,
            new(view, status, []),
            new(),
            finding is null ? [] : [finding],
            Start
        );
        return evaluator.Evaluate(view.Guests[0]);
    }

    private static TaskView CreateFailedJobTask(string error) =>
        new("job", "pve1", "vzdump", "", "root@pam", Start.AddHours(-9), Start.AddHours(-8), TaskState.Failed, error);

    private static BackupStatus CreateStatus(params BackupFile[] backups) =>
        new(new(backups, []), [], [], new Dictionary<string, BackupLog>());

    private static ScheduledBackup CreateJob(string schedule) =>
        new("nightly", schedule, CalendarEvent.Parse(schedule)!, new(null, "100", false, null))
        {
            Storage = "nfs",
            NextRun = Start.AddDays(1),
        };

    private static BackupFile CreateBackup(int ageDays, string? verification = null) =>
        new(
            "nfs",
            new()
            {
                VolId = $"nfs:backup/vm/100/{ageDays}",
                VmId = 100,
                CTime = Start.AddDays(-ageDays).ToUnixTimeSeconds(),
                Verification = new()
                {
                    State = verification,
                    Upid = "UPID:pbs:00000A2C:00D3B1F0:00000001:69A20000:verificationjob:main:root@pam:",
                },
            }
        );
}
