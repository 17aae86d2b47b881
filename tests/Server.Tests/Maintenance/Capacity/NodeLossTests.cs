using Jarvis.Maintenance.Capacity;

namespace Jarvis.Server.Tests.Maintenance.Capacity;

/// <summary>The predictor and the simulator are separate implementations of pve-ha-manager's rules.</summary>
public sealed class NodeLossTests
{
    private const int ClusterCount = 50;

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public void The_prediction_matches_the_simulator_on_50_random_clusters()
    {
        var predictions = Enumerable.Range(1, ClusterCount).Select(PredictAndCompare).ToList();

        // The clusters must cover each case, or the comparison proves little.
        Assert.Contains(predictions, p => p is { Quorate: false, ResetNodes.Count: > 0 });
        var guests = predictions.SelectMany(p => p.Guests).ToList();
        Assert.Contains(guests, g => g is { Outcome: RecoveryOutcome.Restarts, Reason: null });
        Assert.Contains(guests, g => g is { Outcome: RecoveryOutcome.Stopped, Target: not null });
        Assert.All(
            [
                "not managed",
                "no replica",
                "last replication",
                "not available on",
                "allows no",
                "negative",
                "more vCPUs",
            ],
            (string text) => Assert.Contains(guests, g => g.Reason?.Contains(text, StringComparison.Ordinal) is true)
        );
    }

    [Fact]
    public void A_guest_is_not_predicted_to_restart_if_its_start_cannot_be_checked()
    {
        var input = Enumerable
            .Range(1, ClusterCount)
            .Select(seed => new RandomHaCluster(seed))
            .Select(lab => SimulatedNodeLossInput.Create(lab.Cluster, lab.LostNode))
            .First(i => NodeLossPredictor.Predict(i).Guests.Any(g => g.Outcome is RecoveryOutcome.Restarts));
        IReadOnlyDictionary<string, string> withDevice = new Dictionary<string, string> { ["hostpci0"] = "0000:01:00" };

        AssertUnknown([], "the configuration could not be read");
        AssertUnknown(input.Configs.Keys.ToDictionary(vmid => vmid, _ => withDevice), "hostpci0 passes through");

        void AssertUnknown(Dictionary<int, IReadOnlyDictionary<string, string>> configs, string reason)
        {
            var guests = NodeLossPredictor.Predict(input with { Configs = configs }).Guests;
            Assert.DoesNotContain(guests, g => g.Outcome is RecoveryOutcome.Restarts);
            Assert.Contains(guests, g => g.Reason?.StartsWith(reason, StringComparison.Ordinal) is true);
        }
    }

    private static NodeLossPrediction PredictAndCompare(int seed)
    {
        var lab = new RandomHaCluster(seed);
        var cluster = lab.Cluster;
        var guests = cluster.GuestsOn(lab.LostNode).ToList();
        var survivors = cluster.Nodes.Values.Where(n => n.IsMember && n.Name != lab.LostNode).ToList();
        var prediction = NodeLossPredictor.Predict(SimulatedNodeLossInput.Create(cluster, lab.LostNode));

        cluster.Faults.Add("node-off", lab.LostNode);
        SortedSet<string> resetNodes = new(StringComparer.Ordinal);
        for (var step = 0; step < 60; step++)
        {
            lab.Advance(TimeSpan.FromSeconds(5));
            resetNodes.UnionWith(survivors.Where(n => !n.IsResponding).Select(n => n.Name));
        }

        Assert.Equal(
            Describe(cluster.Quorum.IsQuorate, resetNodes, guests.Select(g => (g.VmId, g.Node, g.Running))),
            Describe(
                prediction.Quorate,
                prediction.ResetNodes,
                prediction.Guests.Select(g => (g.Vmid, g.Target ?? lab.LostNode, g.Outcome is RecoveryOutcome.Restarts))
            )
        );
        return prediction;

        string Describe(
            bool quorate,
            IEnumerable<string> resets,
            IEnumerable<(int Vmid, string Node, bool Runs)> rows
        ) =>
            $"seed {seed}, quorate {quorate}, reset [{string.Join(' ', resets)}]\n"
            + string.Join('\n', rows.OrderBy(row => row.Vmid).Select(row => $"{row} (seed {seed})"));
    }
}
