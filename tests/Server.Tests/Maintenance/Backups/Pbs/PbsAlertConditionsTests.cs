using Jarvis.Maintenance.Backups;
using Jarvis.Monitoring.Problems;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Server.Tests.Maintenance.Backups;

public sealed class PbsAlertConditionsTests
{
    private const string JobTarget = "pbs/vault/verify/nightly";
    private static readonly DateTimeOffset Now = new(2026, 3, 2, 12, 0, 0, TimeSpan.Zero);
    private static readonly PbsServerState Server = new("vault", "vault", new("https://127.0.0.1:8007"), null)
    {
        CheckedAt = Now,
        IsRepeated = true,
    };

    [Theory]
    [InlineData("OK", 60, PbsJobStatus.Ok, null)]
    [InlineData("OK", -59, PbsJobStatus.Ok, null)]
    [InlineData("OK", -61, PbsJobStatus.Overdue, PbsAlertConditions.JobOverdueKind)]
    [InlineData("WARNINGS: 2", 60, PbsJobStatus.Warning, null)]
    [InlineData("unknown", 60, PbsJobStatus.Unknown, PbsAlertConditions.JobFailedKind)]
    [InlineData("no space left", -600, PbsJobStatus.Failed, PbsAlertConditions.JobFailedKind)]
    [InlineData("verification failed - job aborted", 60, PbsJobStatus.Skipped, null)]
    [InlineData("verification failed - job aborted", -600, PbsJobStatus.Overdue, PbsAlertConditions.JobOverdueKind)]
    [InlineData("connection aborted", 60, PbsJobStatus.Failed, PbsAlertConditions.JobFailedKind)]
    [InlineData(null, -600, PbsJobStatus.Running, null)]
    public void A_job_is_judged_by_its_result_and_schedule(
        string? result,
        int dueInMinutes,
        PbsJobStatus status,
        string? kind
    )
    {
        var job = CreateJob(result, dueInMinutes);

        Assert.Equal(status, job.Status);
        Assert.Equal(kind, Evaluate(Server with { Jobs = [job] }).SingleOrDefault());
    }

    [Fact]
    public void A_server_that_just_woke_up_has_no_overdue_jobs() =>
        Assert.Empty(Evaluate(Server with { Jobs = [CreateJob("OK", -600)], IsRepeated = false }));

    [Theory]
    [InlineData(84, 30, null)]
    [InlineData(85, 30, PbsAlertConditions.DatastoreFullKind)]
    [InlineData(50, 13, PbsAlertConditions.DatastoreForecastKind)]
    public void A_filling_datastore_uses_the_storage_thresholds(int percent, int daysLeft, string? kind)
    {
        var store = new PbsDatastoreState("main")
        {
            UsedBytes = percent,
            AvailableBytes = 100 - percent,
            EstimatedFullAt = Now.AddDays(daysLeft),
        };

        Assert.Equal(kind, Evaluate(Server with { Datastores = [store] }).SingleOrDefault());
    }

    [Fact]
    public void A_failed_job_stays_alerted_until_a_run_succeeds()
    {
        var alert = new Alert
        {
            Id = "1",
            Kind = PbsAlertConditions.JobFailedKind,
            Cluster = Alert.BackupServerCluster,
            Target = JobTarget,
            Name = "nightly",
            Severity = AlertSeverity.Warning,
            Summary = "The job failed.",
            RaisedAt = Now,
        };
        PbsServerState[] undecided =
        [
            Server with
            {
                Error = "unreachable",
                IsUnreachable = true,
            },
            Server with
            {
                JobErrors = new Dictionary<PbsJobType, string> { [PbsJobType.Verify] = "timeout" },
            },
            Server with
            {
                Jobs = [CreateJob(null, 60)],
            },
        ];

        Assert.All(undecided, state =>
            Assert.Contains(PbsAlertConditions.JobFailedKind, Evaluate(state, active: alert))
        );
        Assert.Empty(Evaluate(Server with { Jobs = [CreateJob("OK", 60)] }, active: alert));
    }

    [Theory]
    [InlineData(true, false, true, PbsAlertConditions.UnavailableKind)]
    [InlineData(true, false, false, null)]
    [InlineData(true, true, true, null)]
    [InlineData(false, true, true, PbsAlertConditions.UnavailableKind)]
    public void Only_a_repeated_and_unexpected_outage_is_alerted(
        bool isUnreachable,
        bool mayBeOffline,
        bool isRepeated,
        string? kind
    )
    {
        var state = Server with { Error = "error", IsUnreachable = isUnreachable, IsRepeated = isRepeated };

        Assert.Equal(kind, Evaluate(state, mayBeOffline).SingleOrDefault());
    }

    [Fact]
    public void A_prune_job_without_retention_is_not_overdue()
    {
        var row = new PbsJobRow
        {
            Id = "default",
            Store = "main",
            Schedule = "daily",
            NextRun = Now.AddDays(-9).ToUnixTimeSeconds(),
        };

        Assert.Equal(PbsJobStatus.Paused, PbsJobs.Create(PbsJobType.Prune, row, Server).Status);
        Assert.Equal(PbsJobStatus.Overdue, PbsJobs.Create(PbsJobType.Prune, row with { KeepLast = 1 }, Server).Status);
    }

    [Fact]
    public void A_job_that_can_never_start_or_never_ends_is_alerted()
    {
        var neverDue = new PbsJobRow
        {
            Id = "a",
            Store = "main",
            Schedule = "2020-01-01",
        };
        var hanging = neverDue with
        {
            Schedule = "daily",
            LastRunUpid =
                $"UPID:pbs:00000001:00000001:00000001:{Now.AddDays(-4).ToUnixTimeSeconds():X8}:syncjob:a:root@pam:",
            NextRun = Now.AddDays(-3).ToUnixTimeSeconds(),
        };

        Assert.All((PbsJobRow[])[neverDue, hanging], row =>
            Assert.Equal(
                [PbsAlertConditions.JobOverdueKind],
                Evaluate(Server with { Jobs = [PbsJobs.Create(PbsJobType.Sync, row, Server)] })
            )
        );
    }

    [Theory]
    [InlineData("daily", 60, null, PbsJobStatus.Overdue)]
    [InlineData("daily", 3, null, PbsJobStatus.Pending)]
    [InlineData("daily", 60, 1, PbsJobStatus.Pending)]
    [InlineData("monthly", 20, null, PbsJobStatus.Pending)]
    [InlineData(null, 60, null, PbsJobStatus.Pending)]
    public void A_first_garbage_collection_is_missed_only_after_it_was_due(
        string? schedule,
        int snapshotDays,
        int? datastoreDays,
        PbsJobStatus status
    )
    {
        var groups = new Dictionary<PbsGroupId, IReadOnlyList<PbsSnapshot>>
        {
            [new("vm", "100")] = [new(Now.AddDays(-snapshotDays), 1, PbsVerification.None, null, false)],
        };
        var store = new PbsDatastoreState("main")
        {
            Namespaces = [new("", null, groups)],
            CreatedAt = datastoreDays is { } days ? Now.AddDays(-days) : null,
        };
        var row = new PbsJobRow
        {
            Store = "main",
            Schedule = schedule,
            NextRun = Now.AddHours(1).ToUnixTimeSeconds(),
        };

        Assert.Equal(status, PbsJobs.Create(PbsJobType.Gc, row, Server with { Datastores = [store] }).Status);
    }

    [Theory]
    [InlineData(true, true, 60, true)]
    [InlineData(true, false, 1, true)]
    [InlineData(true, false, 60, false)]
    [InlineData(false, true, 60, false)]
    public void A_storage_may_be_down_unless_its_server_is_known_to_be_awake(
        bool mayBeOffline,
        bool isUnreachable,
        int downMinutes,
        bool isExpected
    )
    {
        var state = Server with { MayBeOffline = mayBeOffline, IsUnreachable = isUnreachable };

        Assert.Equal(
            isExpected,
            PbsStorageStateSource.IsOutageExpected(state, "main", false, Now.AddMinutes(-downMinutes))
        );
    }

    private static PbsJobView CreateJob(string? result, int dueInMinutes) =>
        PbsJobs.Create(
            PbsJobType.Verify,
            new PbsJobRow
            {
                Id = "nightly",
                Store = "main",
                LastRunUpid = "UPID:pbs",
                LastRunState = result,
                NextRun = Now.AddMinutes(dueInMinutes).ToUnixTimeSeconds(),
            },
            Server
        );

    private static List<string> Evaluate(PbsServerState state, bool mayBeOffline = false, Alert? active = null) =>
        new PbsAlertConditions(state with { MayBeOffline = mayBeOffline }, active is null ? [] : [active], new())
            .Evaluate()
            .ConvertAll(condition => condition.Kind);
}
