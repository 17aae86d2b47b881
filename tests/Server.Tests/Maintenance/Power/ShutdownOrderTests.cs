using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Power;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Maintenance.Power;

[WithWorkers(WorkerGroups.Automation)]
public sealed class ShutdownOrderTests
{
    private static readonly Dictionary<int, int> StartOrders = new()
    {
        [101] = 1,
        [102] = 5,
        [105] = 9,
    };

    /// <summary>103 serves DNS, and 104 is a backup server with a disk on the storage of 105.</summary>
    private static readonly SequenceGuest[] Guests =
    [
        Create(100) with
        {
            Storages = ["nas"],
        },
        Create(101),
        Create(102),
        Create(103) with
        {
            ServesDns = true,
        },
        Create(104) with
        {
            ServedStorages = ["pbs"],
            Storages = ["nas"],
        },
        Create(105) with
        {
            ServedStorages = ["nas"],
        },
    ];

    [Fact]
    public void The_suggestion_reverses_the_start_order_and_ends_with_DNS_and_storage()
    {
        var ordered = ShutdownOrder.Assign(Guests, StartOrders, null);

        Assert.Equal("100 | 102 | 101 | 103 | 104 | 105", Format(ordered));
        Assert.Empty(ShutdownOrder.FindConflicts(ordered));
    }

    [Fact]
    public void A_protected_guest_stops_after_the_ordinary_ones_and_before_its_storage()
    {
        SequenceGuest[] guests = [.. Guests.Select(guest => guest with { IsProtected = guest.Vmid == 100 })];
        int[][] saved =
        [
            [100],
            [104],
            [105],
            [103],
            [101, 102],
        ];

        Assert.Equal("102 | 101 | 100 | 103 | 104 | 105", Format(ShutdownOrder.Assign(guests, StartOrders, null)));
        Assert.Equal("104 | 103 | 101 102 | 100 | 105", Format(ShutdownOrder.Assign(guests, StartOrders, saved)));
    }

    [Fact]
    public async Task The_plan_of_a_start_names_the_guests_whose_storage_stays_off()
    {
        await using var rig = await ToolRig.StartAsync();
        var cluster = rig.Cluster.Clusters.Only!;
        var sequence = PowerSequenceRunner.CreateEmpty(cluster.Key, null, DateTimeOffset.UnixEpoch) with
        {
            Guests = [.. Guests.Select(guest => guest with { WasRunning = guest.Vmid != 105 })],
        };

        var warning = Assert.Single(ShutdownPlanText.CreateStartPlan(cluster, sequence, []).WarningDetails);

        Assert.Matches(@"^g105 \(105\) was off .* storage nas, g100 \(100\).* g104 \(104\) cannot start", warning.Text);
    }

    [Fact]
    public void A_guest_that_a_saved_order_lacks_stops_first_unless_it_serves_others()
    {
        var ordered = ShutdownOrder.Assign(
            Guests,
            StartOrders,
            [
                [105],
                [100, 999],
            ]
        );

        Assert.Equal("101 102 105 | 100 | 103 | 104", Format(ordered));
        Assert.Equal(
            "g105 (105) provides the storage nas, but does not stop after g100 (100), g104 (104). Change the shutdown order.",
            Assert.Single(ShutdownOrder.FindConflicts(ordered))
        );
    }

    [Fact]
    public void Only_the_guests_that_others_need_keep_starting_at_boot()
    {
        var ordered = ShutdownOrder.Assign(
            [.. Guests.Select(guest => guest with { StartAtBoot = true })],
            StartOrders,
            null
        );

        var changed = ordered.Where(guest =>
            StartAtBootSteps.NeedsChange(guest, ShutdownOrder.GetLastStage(ordered), isWholeCluster: true)
        );

        Assert.Equal([100, 102, 101], changed.Select(guest => guest.Vmid));
    }

    [Fact]
    public void The_estimate_adds_up_the_stages_and_leaves_out_stopped_guests()
    {
        SequenceGuest[] guests = [Create(100), Create(101), Create(102) with { Stage = 2, WasRunning = false }];

        Assert.Equal((120, 225), ShutdownOrder.Estimate(guests, hasHa: true));
    }

    [Fact]
    public void A_second_shutdown_keeps_the_state_from_before_the_first()
    {
        var first = Create(100) with { StartAtBoot = true, IsStartAtBootChanged = true };
        var sequence = PowerSequenceRunner.CreateEmpty("lab", null, DateTimeOffset.UnixEpoch) with
        {
            Nodes = [new("pve1") { Mac = "02:00:00:00:00:01" }, new("pve2")],
            Guests = [first, Create(101)],
        };
        var survey = new ShutdownSurvey(
            [new("pve1")],
            [
                Create(100) with
                {
                    WasRunning = false,
                    StartAtBoot = false,
                },
                Create(101) with
                {
                    WasRunning = false,
                    Identity = "another guest",
                },
            ],
            null,
            []
        );

        var merged = SequenceMerger.Merge(sequence, survey);

        Assert.Equal(
            [("pve2", null), ("pve1", "02:00:00:00:00:01")],
            merged.Nodes.Select(node => (node.Name, node.Mac))
        );
        Assert.Equal(
            [(true, true), (false, null)],
            merged.Guests.Select(guest => (guest.WasRunning, guest.StartAtBoot))
        );
    }

    private static string Format(IEnumerable<SequenceGuest> guests) =>
        string.Join(
            " | ",
            ShutdownOrder.GetStages(guests).Select(stage => string.Join(' ', stage.Select(guest => guest.Vmid)))
        );

    private static SequenceGuest Create(int vmid) =>
        new()
        {
            Vmid = vmid,
            Name = $"g{vmid}",
            Node = "pve1",
            Type = GuestType.Vm,
            Stage = 1,
            WasRunning = true,
            ServedStorages = [],
            Storages = [],
            TimeoutSeconds = 120,
            Identity = "original",
        };
}
