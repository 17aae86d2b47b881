using Jarvis.Maintenance.Capacity;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Server.Tests.Maintenance.Capacity;

public sealed class HaStateTests
{
    private static readonly DateTimeOffset Now = DateTimeOffset.FromUnixTimeSeconds(100_000);

    [Theory]
    [InlineData(true, "active", "active", "started", HaHealth.Ok)]
    [InlineData(false, "active", "active", "started", HaHealth.Unknown)]
    [InlineData(true, "old timestamp - dead?", "active", "started", HaHealth.Unknown)]
    [InlineData(true, "active", "old timestamp - dead?", "started", HaHealth.Unknown)]
    [InlineData(true, "active", "active", null, HaHealth.Unknown)]
    [InlineData(true, "active", "old timestamp - dead?", "fence", HaHealth.Failed)]
    [InlineData(true, "active", "active", "migrate", HaHealth.Changing)]
    public void A_guest_is_healthy_only_while_its_state_is_current(
        bool quorate,
        string manager,
        string localManager,
        string? state,
        HaHealth expected
    )
    {
        var lab = new RandomHaCluster(1);
        var view = SimulatedNodeLossInput.Create(lab.Cluster, lab.LostNode).View;
        var node = lab.LostNode;
        var ha = new HaConfiguration(
            [new() { Sid = "vm:99999" }],
            [
                CreateRow("quorum") with
                {
                    Quorate = quorate,
                },
                CreateRow("master") with
                {
                    Status = $"{node} ({manager}, today)",
                },
                CreateRow("lrm") with
                {
                    Status = $"{node} ({localManager}, today)",
                },
                CreateRow("service") with
                {
                    Sid = "vm:99999",
                    State = state,
                },
            ],
            [],
            [],
            "basic"
        );

        var guest = Assert.Single(new HaStateEvaluator(new(1, view), ha).Evaluate(null).Guests);

        Assert.Equal((expected, expected is HaHealth.Unknown ? null : state), (guest.Health, guest.State));

        HaStatusRow CreateRow(string type) =>
            new()
            {
                Id = type,
                Type = type,
                Node = node,
            };
    }

    [Theory]
    [InlineData(1, 0, 1, null, "no other node")]
    [InlineData(2, 1, 2, null, "two nodes and no QDevice")]
    [InlineData(2, 1, 3, "The QDevice is disconnected and does not vote.", "QDevice is disconnected")]
    [InlineData(3, 1, 3, null, "One more node failure loses quorum")]
    public void A_cluster_that_cannot_lose_a_node_has_a_warning(
        int nodes,
        int remaining,
        int expected,
        string? note,
        string warning
    ) =>
        Assert.Contains(
            warning,
            HaStateEvaluator.DescribeQuorumRisk(nodes, new(remaining, expected, note)),
            StringComparison.Ordinal
        );

    [Fact]
    public void Two_nodes_with_a_QDevice_have_no_warning() =>
        Assert.Null(HaStateEvaluator.DescribeQuorumRisk(2, new(2, 3, "The QDevice's vote is included.")));

    [Fact]
    public void A_job_is_OK_only_after_a_timely_successful_run()
    {
        var job = new ReplicationJob { Id = "100-0", Guest = 100 };
        var ok = job with { LastSync = 99_900, LastTry = 99_900, NextSync = 100_800 };

        Assert.Equal(ReplicationState.Ok, GetState(job, ok));
        Assert.Equal(ReplicationState.Unknown, GetState(job, null));
        Assert.Equal(ReplicationState.Waiting, GetState(job, ok with { LastSync = 0 }));
        Assert.Equal(ReplicationState.Waiting, GetState(job, ok with { LastTry = 0, NextSync = 900 }));
        Assert.Equal(ReplicationState.Overdue, GetState(job, ok with { NextSync = 90_000 }));
        Assert.Equal(ReplicationState.Running, GetState(job, ok with { Pid = 7 }));
        Assert.Equal(ReplicationState.Failed, GetState(job, ok with { FailCount = 1 }));
        Assert.Equal(ReplicationState.Disabled, GetState(job with { Disable = true }, ok));
        Assert.Equal(ReplicationState.Removing, GetState(job with { RemoveJob = "full" }, ok));

        static ReplicationState GetState(ReplicationJob job, ReplicationJob? status) =>
            ReplicationEvaluator.Evaluate(job, null, status, null, Now).State;
    }
}
