using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Backups;
using Jarvis.Monitoring.Problems;
using Jarvis.Proxmox;
using Jarvis.Simulator.Pbs;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Maintenance.Backups;

/// <summary>Reads a simulated server in a situation, and checks the state and the alerts that follow from it.</summary>
public sealed class PbsSituationTests
{
    private static readonly DateTimeOffset Noon = new(2026, 3, 2, 12, 0, 0, TimeSpan.Zero);
    private readonly FakeTimeProvider _clock = new(Noon);
    private PbsServerState? _state;
    private List<Alert> _alerts = [];

    private PbsServerState State => _state!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Damaged_snapshots_stay_alerted_after_a_verify_job_has_skipped_them()
    {
        await using var pbs = await StartAsync(new() { Jobs = true, IgnoreVerified = true });
        pbs.AddSnapshot("main", "site", "host", "pve1", Noon.AddDays(-2), "failed");
        pbs.AddSnapshot("main", "site", "host", "pve1", Noon.AddDays(-1), "ok");
        const string Damaged = "Datastore main on vault holds 1 backup that failed verification.";

        Assert.Contains(Damaged, await RefreshAsync(pbs));
        Assert.Equal(PbsJobStatus.Ok, GetJob("verify-main").Status);

        pbs.SetProxyError(500, "/main/snapshots");
        Assert.Contains(Damaged, await RefreshAsync(pbs));
    }

    [Theory]
    [InlineData("Datastore.Modify", "failed: cannot update atime")]
    [InlineData("Datastore.Audit", "is overdue: it has never succeeded, so the space of deleted backups is not freed")]
    public async Task Garbage_collection_that_never_succeeded_is_alerted(string privilege, string problem)
    {
        await using var pbs = await StartAsync();
        pbs.SetPrivileges("/", "Datastore.Audit", privilege is "Datastore.Audit" ? "Remote.Audit" : privilege);
        pbs.AddSnapshot("main", "", "vm", "100", Noon.AddDays(-30));
        pbs.SetJobError("main", "cannot update atime");

        Assert.Equal([$"The garbage collection of datastore main on vault {problem}."], await RefreshAsync(pbs));

        pbs.SetJobError("main", null);
        _clock.Advance(TimeSpan.FromDays(1));
        Assert.Empty(await RefreshAsync(pbs));
    }

    [Theory]
    [InlineData(null, "not mounted")]
    [InlineData("read-only", "in read-only maintenance mode (new disk, back on Friday)")]
    [InlineData("offline", "in offline maintenance mode (new disk, back on Friday)")]
    public async Task Datastores_that_a_user_took_away_raise_no_alert(string? mode, string reason)
    {
        await using var pbs = await StartAsync();
        await RefreshAsync(pbs);
        SetPaused(true);
        _clock.Advance(TimeSpan.FromDays(3));

        Assert.Empty(await RefreshAsync(pbs));
        Assert.Equal(reason, State.ToView().Datastores[0].Paused);
        Assert.All(State.Jobs, job => Assert.Equal(PbsJobStatus.Paused, job.Status));
        Assert.Equal($"datastore main is {reason}", GetJob("prune-main").Reason);

        pbs.StopScheduler();
        SetPaused(false);
        Assert.Empty(await RefreshAsync(pbs));
        _clock.Advance(PbsServerState.ResumeGracePeriod);
        Assert.Contains(await RefreshAsync(pbs), alert => alert.Contains("is overdue", StringComparison.Ordinal));

        void SetPaused(bool isPaused)
        {
            foreach (var store in (string[])["main", "offsite"])
            {
                pbs.SetMounted(store, !isPaused || mode is not null);
                pbs.SetMaintenance(store, isPaused ? mode : null, "new disk, back on Friday");
            }
        }
    }

    [Fact]
    public async Task A_failed_sync_job_is_named_by_both_of_its_sides()
    {
        await using var pbs = await StartAsync();
        pbs.SetJobError("sync-offsite", "out of space");

        Assert.Equal(
            ["The sync job of datastore offsite (pull from main) on vault failed: out of space."],
            await RefreshAsync(pbs)
        );
    }

    [Fact]
    public async Task The_cache_of_a_datastore_on_S3_has_no_forecast()
    {
        await using var pbs = await StartAsync();
        pbs.UseS3("offsite", Noon.AddDays(5));

        Assert.Empty(await RefreshAsync(pbs));
        Assert.True(State.ToView().Datastores[1] is { SizesAreS3Cache: true, EstimatedFullAt: null, TotalBytes: > 0 });
    }

    [Fact]
    public async Task A_stale_file_system_affects_only_its_datastore()
    {
        await using var pbs = await StartAsync();
        pbs.AddSnapshot("main", "", "vm", "100", Noon);
        await RefreshAsync(pbs);
        pbs.SetFileSystemError("offsite", "ESTALE: Stale file handle");

        Assert.Equal(
            ["Datastore offsite on vault is unavailable: ESTALE: Stale file handle."],
            await RefreshAsync(pbs)
        );
        Assert.Single(State.GetNamespace("main", "").Groups);
        Assert.NotNull(State.Datastores[0].UsedFraction);
        Assert.Equal(5, State.Jobs.Count);
    }

    [Theory]
    [InlineData(504, "/offsite/snapshots", "The snapshots in datastore offsite")]
    [InlineData(502, "/offsite/namespace", "The namespaces of datastore offsite")]
    [InlineData(500, "/admin/prune", "The prune jobs")]
    public async Task A_failing_list_is_named_and_hides_nothing_else(int status, string path, string subject)
    {
        await using var pbs = await StartAsync();
        pbs.SetProxyError(status, path);

        Assert.Equal(
            [$"{subject} on vault cannot be listed: a proxy returned an error page."],
            await RefreshAsync(pbs)
        );
        Assert.Null(State.GetNamespace("main", "").Error);
        Assert.Equal(PbsJobStatus.Ok, GetJob("verify-main").Status);

        pbs.SetProxyError(null);
        Assert.Empty(await RefreshAsync(pbs));
    }

    [Theory]
    [InlineData(502)]
    [InlineData(503)]
    public async Task A_server_that_sleeps_behind_a_proxy_raises_no_alert_and_may_catch_up(int status)
    {
        await using var pbs = await StartAsync();
        _state = new("vault", "vault", pbs.Address, pbs.Fingerprint) { MayBeOffline = true };
        pbs.StopScheduler();
        pbs.SetProxyError(status);

        Assert.Empty(await RefreshAsync(pbs));
        Assert.Equal($"vault is unreachable: a proxy returned an error page (HTTP {status}).", State.Error);

        _clock.Advance(TimeSpan.FromDays(2));
        pbs.SetProxyError(null);
        Assert.Empty(await RefreshAsync(pbs));
    }

    [Fact]
    public async Task Sizes_that_version_2_hides_are_unknown()
    {
        await using var pbs = await StartAsync(new() { Version = new(2, 4, 1) });
        pbs.AddSnapshot("main", "lab", "vm", "100", Noon);
        pbs.SetPrivileges("/");
        pbs.SetPrivileges("/datastore/main/lab", "Datastore.Audit");

        Assert.Empty(await RefreshAsync(pbs));
        Assert.True(State.Datastores is [{ TotalBytes: null, UsedBytes: null, AvailableBytes: null }]);
    }

    [Theory]
    [InlineData("offline", "offline", null)]
    [InlineData("read-only,message=new%20disk", "read-only", "new disk")]
    [InlineData("message=\"a, type=b\",type=offline", "offline", "a, type=b")]
    public void Maintenance_settings_are_parsed(string setting, string mode, string? message) =>
        Assert.Equal(new PbsMaintenance(mode, message), PbsMaintenance.Parse(setting));

    private Task<PbsHost> StartAsync(PbsHostOptions? options = null) =>
        PbsHost.StartAsync(options ?? new() { Jobs = true }, _clock, Cancellation);

    private PbsJobView GetJob(string id) => State.Jobs.Single(job => job.Id == id);

    /// <summary>Refreshes twice, because some alerts need a repetition, and returns the summaries of the alerts.</summary>
    private async Task<List<string>> RefreshAsync(PbsHost pbs)
    {
        using var client = new PbsClient(
            pbs.Address,
            pbs.Fingerprint,
            pbs.Token,
            new TestClock(Noon).Transport.ForProxmox()
        );
        _state ??= new("vault", "vault", pbs.Address, pbs.Fingerprint);
        for (var refresh = 0; refresh < 2; refresh++)
        {
            _state = await new PbsStateReader(client, _clock).ReadAsync(_state, Cancellation);
            _alerts = new PbsAlertConditions(_state, _alerts, new()).Evaluate().ConvertAll(ToAlert);
        }

        return _alerts.ConvertAll(alert => alert.Summary);
    }

    private static Alert ToAlert(AlertCondition condition) =>
        new()
        {
            Id = condition.Target,
            Kind = condition.Kind,
            Cluster = Alert.BackupServerCluster,
            Target = condition.Target,
            Name = condition.Name,
            Severity = condition.Severity,
            Summary = condition.Summary,
            RaisedAt = Noon,
        };
}
