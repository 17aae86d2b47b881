using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Capacity;
using Jarvis.Server.Tests.Assistant.Chat;

namespace Jarvis.Server.Tests.Maintenance.Capacity;

public sealed class CapacityCalculationTests
{
    private const long GiB = 1L << 30;

    private static readonly NodeView Node = new()
    {
        Name = "pve1",
        Status = NodeStatus.Online,
        MaxCpu = 8,
        MaxMemory = 32 * GiB,
        ObservedAt = DateTimeOffset.UnixEpoch,
    };

    private static readonly GuestView Guest = new()
    {
        Vmid = 100,
        Name = "web",
        Node = "pve1",
        Type = GuestType.Vm,
        Status = GuestStatus.Running,
        MaxCpu = 8,
        MaxMemory = 24 * GiB,
    };

    private static readonly ClusterView View = Lab.Clusters[0] with
    {
        Nodes = [Node],
        Guests = [Guest, Guest with { Vmid = 101, Status = GuestStatus.Stopped, MaxMemory = 2 * GiB }],
        Storages =
        [
            new()
            {
                Id = "pve1/lvm",
                Name = "lvm",
                Node = "pve1",
                Shared = false,
                Type = "lvmthin",
                Status = StorageStatus.Available,
                Content = ["images"],
                Total = 200 * GiB,
                Used = 100 * GiB,
            },
        ],
    };

    [Theory]
    [InlineData(16, 8, 100, false, null)]
    [InlineData(17, 8, 100, false, "only 17 GiB of memory available, of which the node needs 1 GiB")]
    [InlineData(16, 9, 100, false, "it has more vCPUs than the 8 CPUs of pve1")]
    [InlineData(16, 8, 101, false, "no storage with 101 GiB free")]
    [InlineData(16, 8, 1, true, "no storage with 1 GiB free")]
    public void A_guest_fits_if_memory_CPUs_and_storage_suffice(
        int memory,
        int cores,
        int disk,
        bool container,
        string? problem
    )
    {
        var fit = PlacementCalculator.Check(
            View,
            Node,
            new(17 * GiB, false),
            new(memory * GiB, cores, disk * GiB, container)
        );

        Assert.Equal(problem is null, fit.Fits);
        Assert.Equal(problem, fit.Problems.SingleOrDefault());
        Assert.Equal(problem is null, fit.Warnings.Any(w => w.Contains("40 GiB allocated", StringComparison.Ordinal)));
    }

    [Fact]
    public void Placement_is_unknown_without_memory_data() =>
        Assert.Null(PlacementCalculator.Check(View, Node, new(null, false), new(GiB, null, null, false)).Fits);

    [Fact]
    public void Allocation_counts_running_guests_and_forecasts_memory()
    {
        var allocation = NodeAllocation.Create(
            View,
            Node,
            new(10 * GiB, false),
            CreateSamples(0.1, day => day * GiB, 0)
        );

        Assert.Equal(24 * GiB, allocation.AllocatedMemoryBytes);
        Assert.Equal(2 * GiB, allocation.StoppedMemoryBytes);
        Assert.Equal(10, allocation.DaysUntilFull!.Value, 0.5);
        Assert.Equal(StorageTrend.Unknown, NodeAllocation.Create(View, Node, new(GiB, false), null).Trend);
    }

    [Theory]
    [InlineData(10, "pve1 will have at least 8 GiB of memory free, not counting any ZFS cache.")]
    [InlineData(16, "pve1 will have at least 14 GiB of memory available, including its ZFS cache.")]
    public void A_plan_says_whether_it_counts_the_ZFS_cache(int availableGib, string expected)
    {
        var headroom = new MemoryHeadroom(availableGib * GiB, IsEstimate: false) { Free = 10 * GiB };

        Assert.Equal(expected, headroom.DescribeUse("pve1", 2 * GiB).Text);
    }

    [Fact]
    public void Rightsizing_reports_idle_and_oversized_guests_only()
    {
        var report = RightsizingCalculator.CreateReport(
            "lab",
            [
                (Guest, CreateSamples(0.01, _ => 2 * GiB, 100)),
                (Guest with { Vmid = 101 }, CreateSamples(0.01, _ => 20 * GiB, 1_000_000)),
                (Guest with { Vmid = 102 }, CreateSamples(0.6, day => day == 3 ? 20 * GiB : GiB, 100)),
                (Guest with { Vmid = 103 }, null),
            ]
        );

        Assert.Equal(
            ["100 True 2 3", "101 False 2 "],
            report.Items.Select(r => $"{r.Vmid} {r.Idle} {r.SuggestedCpus} {r.SuggestedMemoryBytes / GiB}")
        );
        Assert.Equal((3, 1), (report.Checked, report.WithoutHistory));
    }

    private static UsageSamples CreateSamples(double cpu, Func<double, double> memoryOnDay, double network)
    {
        var days = Enumerable.Range(0, 7 * 24).Select(hour => hour / 24.0).ToList();
        return new(
            days.ConvertAll(day => DateTimeOffset.UnixEpoch.AddDays(day)),
            days.ConvertAll(_ => (double?)cpu),
            days.ConvertAll(day => (double?)memoryOnDay(day)),
            days.ConvertAll(_ => (double?)network),
            days.ConvertAll(_ => (double?)network)
        );
    }
}
