using System.Threading.Channels;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using static Jarvis.Server.Tests.Integrations.Clusters.Readings;

namespace Jarvis.Server.Tests.Integrations.Clusters;

public sealed class ClusterHubConnectionTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_slow_client_gets_one_snapshot_instead_of_every_missed_change()
    {
        var cluster = new LiveCluster(new("lab", "lab", Paused: false, ClusterOrigin.Added), 10);
        var clusters = new LiveClusters();
        clusters.Replace([cluster]);
        var (client, meters) = (new SlowClient(), new HubMetrics(Meters.CreateFactory()));
        using var disconnected = CancellationTokenSource.CreateLinkedTokenSource(Cancellation);
        var connection = new ClusterHubConnection("1", client, clusters, meters, disconnected.Token);
        var pumping = connection.PumpAsync();
        Assert.Equal("Clusters", await client.TakeAsync());
        Assert.Equal("Snapshot 0", await client.TakeAsync());

        // The client is blocked while more changes arrive than the queue can hold.
        for (var n = 1; n <= 10_000; n++)
        {
            Change(n);
        }

        client.Resume.SetResult();

        Assert.Equal("Snapshot 10000", await client.TakeAsync());
        Assert.Equal((1, 10_000 - 8 * ClusterRegistry.MaxClusters), (meters.LagResyncs, meters.DroppedChanges));
        Change(10_001);
        Assert.Equal("Delta 10001", await client.TakeAsync());
        await disconnected.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => pumping);

        void Change(int n)
        {
            var view = cluster.Current.View;
            connection.Enqueue(cluster.Publish(view with { Header = view.Header with { Error = $"{n}" } })!);
        }
    }

    [Fact]
    public async Task A_large_cluster_is_sent_in_batches_of_500_guests_with_the_snapshot_last()
    {
        var cluster = new LiveCluster(new("lab", "lab", Paused: false, ClusterOrigin.Added), 10);
        var clusters = new LiveClusters();
        clusters.Replace([cluster]);
        cluster.Publish(Build(Reading(0, [Node("pve1"), .. Enumerable.Range(100, 1_001).Select(vmid => Guest(vmid))])));
        var client = new SlowClient();
        using var disconnected = CancellationTokenSource.CreateLinkedTokenSource(Cancellation);

        var pumping = new ClusterHubConnection(
            "1",
            client,
            clusters,
            new(Meters.CreateFactory()),
            disconnected.Token
        ).PumpAsync();

        Assert.Equal(
            ["Clusters", "Guests 1: 100–599", "Guests 1: 600–1099", "Snapshot 1: 1100–1100"],
            [await client.TakeAsync(), await client.TakeAsync(), await client.TakeAsync(), await client.TakeAsync()]
        );
        await disconnected.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => pumping);
    }

    /// <summary>Blocks on its first snapshot until it is resumed.</summary>
    private sealed class SlowClient : IClusterHubClient
    {
        private readonly Channel<string> _sent = Channel.CreateUnbounded<string>();

        public TaskCompletionSource Resume { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public Task<string> TakeAsync() =>
            _sent.Reader.ReadAsync(Cancellation).AsTask().WaitAsync(TestTimeout.Hang, Cancellation);

        public Task Clusters(ClusterEntry[] clusters) => RecordMessage("Clusters");

        public Task Snapshot(ClusterView view, long sequence) =>
            RecordMessage(DescribeSnapshot(view, sequence), sequence == 0 ? Resume.Task : Task.CompletedTask);

        public Task Guests(string cluster, long sequence, GuestView[] guests) =>
            RecordMessage($"Guests {sequence}: {guests[0].Vmid}–{guests[^1].Vmid}");

        public Task Delta(string cluster, long sequence, ClusterDelta delta) => RecordMessage($"Delta {sequence}");

        public Task Heartbeat(
            string cluster,
            long sequence,
            DateTimeOffset serverTime,
            DateTimeOffset? unreachableSince
        ) => RecordMessage("Heartbeat");

        public Task TaskProgress(string cluster, string upid, double? percent, string line) =>
            RecordMessage("TaskProgress");

        public Task Failed(string code, string message, string traceId) => RecordMessage(code);

        private static string DescribeSnapshot(ClusterView view, long sequence) =>
            view.Guests.Count == 0
                ? $"Snapshot {sequence}"
                : $"Snapshot {sequence}: {view.Guests[0].Vmid}–{view.Guests[^1].Vmid}";

        private Task RecordMessage(string message, Task? until = null)
        {
            _sent.Writer.TryWrite(message);
            return until ?? Task.CompletedTask;
        }
    }
}
