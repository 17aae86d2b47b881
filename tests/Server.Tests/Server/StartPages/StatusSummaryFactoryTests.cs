using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Backups;
using Jarvis.Maintenance.Power;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.StartPages;
using OpenProblem = Jarvis.Monitoring.Problems.Problem;

namespace Jarvis.Server.Tests.Server.StartPages;

public sealed class StatusSummaryFactoryTests
{
    private static readonly DateTimeOffset Now = DateTimeOffset.UnixEpoch;

    [Fact]
    public void The_figures_are_those_of_the_overview()
    {
        var cluster = CreateCluster() with
        {
            Backups = new Dictionary<int, BackupProtection>
            {
                [100] = BackupProtection.Ok,
                [101] = BackupProtection.Overdue,
            },
            NodeUpdates = new Dictionary<string, bool> { ["pve1"] = true, ["pve2"] = false },
            GuestUpdates = new Dictionary<int, bool> { [100] = false },
        };

        var status = StatusSummaryFactory.Create(new([cluster], []));

        Assert.Equal(
            (HealthLevel.Healthy, 0, 0, 0),
            (status.Health, status.Problems, status.CriticalProblems, status.PendingFixes)
        );
        Assert.Equal((2, 3, 1, 2), (status.NodesOnline, status.NodesTotal, status.GuestsRunning, status.GuestsTotal));

        // 2 of 4 and 1.2 of 12 CPUs, 10 of 30 bytes of memory, and the fuller of two available storages.
        Assert.Equal((20.0, 33.3, 75.0), (status.CpuPercent, status.MemoryPercent, status.StoragePercent));
        Assert.Equal(
            (1, 1, 1, 0),
            (status.GuestsBackedUp, status.GuestsNotBackedUp, status.NodesWithUpdates, status.GuestsWithUpdates)
        );
    }

    [Fact]
    public void A_count_is_null_instead_of_zero_while_a_part_is_unknown()
    {
        var cluster = CreateCluster(HealthLevel.Checking) with
        {
            Backups = new Dictionary<int, BackupProtection> { [100] = BackupProtection.Ok },
            NodeUpdates = new Dictionary<string, bool> { ["pve1"] = false },
        };

        var status = StatusSummaryFactory.Create(new([cluster], []));

        Assert.Equal((HealthLevel.Checking, 1), (status.Health, status.GuestsBackedUp));
        Assert.All<int?>(
            [
                status.Problems,
                status.CriticalProblems,
                status.GuestsNotBackedUp,
                status.NodesWithUpdates,
                status.GuestsWithUpdates,
            ],
            count => Assert.Null(count)
        );
        Assert.Null(StatusSummaryFactory.Create(new([CreateCluster()], []) { MayLackProblems = true }).Problems);
    }

    [Fact]
    public void The_last_known_state_of_a_cluster_gives_no_figures()
    {
        var stale = CreateCluster(HealthLevel.Unknown) with
        {
            IsCurrent = false,
            Backups = new Dictionary<int, BackupProtection> { [100] = BackupProtection.Ok },
        };
        var empty = StatusSummaryFactory.Create(new([], []));

        var status = StatusSummaryFactory.Create(new([stale], []));
        var mixed = StatusSummaryFactory.Create(new([CreateCluster(), stale], []));

        Assert.Equal(empty with { Summary = "Unknown.", ObservedAt = Now }, status);
        Assert.Equal(
            [nameof(StatusSummary.Health), nameof(StatusSummary.Summary)],
            typeof(StatusSummary).GetProperties().Where(p => p.GetValue(empty) is not null).Select(p => p.Name)
        );
        Assert.Equal(
            (HealthLevel.Unknown, "lab: Unknown.", 2, 6),
            (mixed.Health, mixed.Summary, mixed.NodesOnline, mixed.NodesTotal)
        );
        Assert.Null(mixed.Problems);
    }

    [Theory]
    [InlineData(HealthLevel.Healthy, HealthLevel.Healthy, null, HealthLevel.Healthy, "All is well in 2 clusters.")]
    [InlineData(HealthLevel.Healthy, HealthLevel.Checking, null, HealthLevel.Checking, "lab: Checking.")]
    [InlineData(HealthLevel.Unknown, HealthLevel.Warning, HealthLevel.Warning, HealthLevel.Warning, "lab: Warning.")]
    [InlineData(HealthLevel.Unknown, HealthLevel.Healthy, HealthLevel.Warning, HealthLevel.Unknown, "lab: Unknown.")]
    [InlineData(HealthLevel.Unknown, HealthLevel.Healthy, HealthLevel.Critical, HealthLevel.Critical, "lab: Unknown.")]
    [InlineData(HealthLevel.Unknown, HealthLevel.Warning, HealthLevel.Critical, HealthLevel.Critical, "A problem.")]
    [InlineData(HealthLevel.Healthy, HealthLevel.Healthy, HealthLevel.Warning, HealthLevel.Warning, "A problem.")]
    public void The_health_is_the_worst_of_the_clusters_and_the_problems(
        HealthLevel first,
        HealthLevel second,
        HealthLevel? problem,
        HealthLevel expected,
        string summary
    )
    {
        IReadOnlyList<OpenProblem> problems = problem is { } level ? [CreateProblem(level)] : [];

        var status = StatusSummaryFactory.Create(new([CreateCluster(first), CreateCluster(second)], problems));

        Assert.Equal((expected, summary), (status.Health, status.Summary));
    }

    [Fact]
    public void The_UPS_that_is_worst_off_is_shown()
    {
        var online = new UpsStatus
        {
            Key = "a",
            Name = "A",
            State = UpsState.Online,
            Since = Now,
            ChargePercent = 100,
            RuntimeSeconds = 300,
            Watts = 80,
        };
        var onBattery = online with
        {
            State = UpsState.OnBattery,
            ChargePercent = 60,
            RuntimeSeconds = 900,
            Watts = 40,
        };
        var lost = new UpsStatus
        {
            Key = "b",
            Name = "B",
            State = UpsState.NoContact,
            Since = Now,
        };

        var cut = StatusSummaryFactory.Create(new([], []) { Upses = [online, onBattery] });
        var unknown = StatusSummaryFactory.Create(new([], []) { Upses = [online, lost] });

        Assert.Equal(
            (UpsState.OnBattery, 60.0, 900.0, 120.0),
            (cut.UpsState, cut.UpsChargePercent, cut.UpsRuntimeSeconds, cut.UpsWatts)
        );
        Assert.Equal(UpsState.NoContact, unknown.UpsState);
        Assert.Null(unknown.UpsChargePercent ?? unknown.UpsWatts);
    }

    private static OpenProblem CreateProblem(HealthLevel level) =>
        new()
        {
            Id = "1",
            Cluster = null,
            Level = level,
            Kind = "test",
            Target = "cluster",
            Title = "A problem",
            Summary = "",
            Fix = new(ProblemFixState.Manual, null, null, ""),
        };

    private static ClusterStatusInputs CreateCluster(HealthLevel level = HealthLevel.Healthy)
    {
        var node = new NodeView
        {
            Name = "pve1",
            Status = NodeStatus.Online,
            Cpu = 0.5,
            MaxCpu = 4,
            Memory = 5,
            MaxMemory = 10,
            ObservedAt = Now,
        };
        var guest = new GuestView
        {
            Vmid = 100,
            Name = "web",
            Node = "pve1",
            Type = GuestType.Vm,
            Status = GuestStatus.Running,
        };
        var storage = new StorageView
        {
            Id = "nfs",
            Name = "nfs",
            Node = null,
            Shared = true,
            Type = "nfs",
            Status = StorageStatus.Available,
            Used = 10,
            Total = 100,
        };
        var empty = new LiveCluster(new("lab", "lab", false, ClusterOrigin.Added), 2).Current.View;
        var view = empty with
        {
            Header = empty.Header with { ObservedAt = Now },
            Nodes =
            [
                node,
                node with
                {
                    Name = "pve2",
                    Cpu = 0.1,
                    MaxCpu = 12,
                    MaxMemory = 20,
                },
                node with
                {
                    Name = "pve3",
                    Status = NodeStatus.Offline,
                },
            ],
            Guests =
            [
                guest,
                guest with
                {
                    Vmid = 101,
                    Status = GuestStatus.Stopped,
                },
                guest with
                {
                    Vmid = 900,
                    Template = true,
                },
            ],
            Storages =
            [
                storage,
                storage with
                {
                    Used = 3,
                    Total = 4,
                },
                storage with
                {
                    Used = 99,
                    Status = StorageStatus.Unavailable,
                },
            ],
        };
        return new(view, new("lab", level, $"{level}.", level is not HealthLevel.Checking, 0, 0, 0, 0, 0))
        {
            IsCurrent = true,
        };
    }
}
