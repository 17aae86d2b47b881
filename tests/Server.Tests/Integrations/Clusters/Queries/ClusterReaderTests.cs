using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Integrations.Clusters;

public sealed class ClusterReaderTests
{
    private static readonly TimeSpan OneHour = TimeSpan.FromHours(1);
    private static readonly CallerScope NetworkGuests = CallerScope.RestrictedTo(new() { Tags = ["network"] });

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Different_queries_and_scopes_share_one_request()
    {
        await using var rig = await ClusterRig.StartAsync(1);

        var views = await ReadSnapshotsAsync(rig, CallerScope.Jarvis, 101);
        var rows = await GetReader(rig, NetworkGuests)
            .ReadAsync(
                OneHour,
                client => client.GetSnapshotsAsync("pve1", ApiGuestType.Lxc, 101, Cancellation),
                Cancellation
            );

        Assert.Equal(["current"], views.Value!.Select(view => view.Name));
        Assert.Equal(["current"], rows.Value!.Select(row => row.Name));
        Assert.Equal(1, CountCalls(rig, "/snapshot"));
    }

    [Fact]
    public async Task A_read_after_a_write_shows_the_change()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        Assert.Single((await ReadSnapshotsAsync(rig, CallerScope.Jarvis, 100)).Value!);

        var client = GetConnection(rig).Client;
        var task = await client.CreateSnapshotAsync("pve1", ApiGuestType.Qemu, 100, "new", null, false, Cancellation);
        await ReadSnapshotsAsync(rig, CallerScope.Jarvis, 100);
        await rig.WaitForViewAsync(rig.Clusters.Only!, view =>
            view.Tasks.Any(polled => polled.Upid == task.ToString() && polled.EndedAt is not null)
        );

        var after = await ReadSnapshotsAsync(rig, CallerScope.Jarvis, 100);
        Assert.Equal(["new", "current"], after.Value!.Select(view => view.Name));
        Assert.Equal(3, CountCalls(rig, "/snapshot"));
    }

    [Fact]
    public async Task A_guest_task_or_cluster_outside_the_scope_is_refused_even_if_its_response_is_cached()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        var task = Upid.Parse("UPID:pve2:00000001:00000001:65000000:vzdump:102:root@pam:");
        var all = await ReadSnapshotsAsync(rig, CallerScope.Jarvis, 102);

        var guest = await ReadSnapshotsAsync(rig, NetworkGuests, 102);
        var state = await GetReader(rig, NetworkGuests)
            .ReadAsync(OneHour, client => client.GetTaskStateAsync(task, Cancellation), Cancellation);
        var cluster = await ReadSnapshotsAsync(rig, CallerScope.RestrictedTo(AccessScope.Nothing), 102);

        Assert.Equal(["before-upgrade", "current"], all.Value!.Select(view => view.Name));
        Assert.Equal(
            ("GUEST_UNKNOWN", "TASK_UNKNOWN", "CLUSTER_UNKNOWN"),
            (guest.Error?.Code, state.Error?.Code, cluster.Error?.Code)
        );
    }

    [Fact]
    public async Task A_read_without_a_scope_is_refused_and_sends_nothing()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        var resolver = rig.Server.Services.GetRequiredService<TargetResolver>();
        var cluster = rig.Clusters.Only!;
        var guest = cluster.Current.Guest(101)!;

        using (AmbientScope.Leave())
        {
            var refusal = await Assert.ThrowsAsync<InvalidOperationException>(ReadAsync);
            Assert.Contains("scope is unknown", refusal.Message, StringComparison.Ordinal);
        }

        Assert.Equal(0, CountCalls(rig, "/snapshot"));
        Assert.Single(await ReadAsync());

        Task<IReadOnlyList<SnapshotView>> ReadAsync() =>
            resolver.QueryAsync(cluster, client => SnapshotQuery.ReadAsync(client, guest, Cancellation), Cancellation);
    }

    [Fact]
    public async Task The_scope_of_a_test_does_not_flow_into_its_server()
    {
        bool? isEnteredInServer = null;

        await using var server = await TestServer.StartAsync(configure: _ =>
            isEnteredInServer = AmbientScope.IsEntered
        );

        Assert.False(isEnteredInServer);
        Assert.Same(CallerScope.Jarvis, CallerScope.Current);
    }

    [Fact]
    public async Task A_shared_list_is_filtered_for_each_scope()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        var cluster = rig.Clusters.Only!;
        var storage = cluster.Current.Storage("nfs")!;

        Assert.Equal([100], await ListOwnersAsync(CallerScope.RestrictedTo(new() { Pools = ["prod"] })));
        Assert.Equal([100, 106], await ListOwnersAsync(CallerScope.Jarvis));
        Assert.Empty(await ListOwnersAsync(NetworkGuests));

        async Task<List<int>> ListOwnersAsync(CallerScope scope)
        {
            var volumes = await GetReader(rig, scope)
                .ReadAsync(
                    OneHour,
                    client => VolumeQuery.ReadAsync(client, cluster, storage, null, Cancellation),
                    Cancellation
                );
            var disks = volumes.Value!.Where(volume => volume.Content is "images" or "rootdir");
            return [.. disks.Select(volume => volume.VmId!.Value).Distinct().Order()];
        }
    }

    [Fact]
    public async Task Each_request_of_a_background_query_waits_for_the_budget_and_a_cached_one_does_not()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        var cluster = rig.Clusters.Only!;
        var reader = GetReader(rig, CallerScope.Jarvis);
        var started = rig.Server.Time.GetUtcNow();

        var waiting = reader.ReadInBackgroundAsync(OneHour, ReadAllAsync, Cancellation);
        await rig.WaitForViewAsync(cluster, _ => waiting.IsCompleted);

        // Three nodes leave two calls per 10 s, so the eighth is in the fourth period at the earliest.
        Assert.Equal(8, (await waiting).Value!.Count);
        Assert.True(rig.Server.Time.GetUtcNow() - started > TimeSpan.FromSeconds(20));
        Assert.True(reader.ReadInBackgroundAsync(OneHour, ReadAllAsync, Cancellation).IsCompletedSuccessfully);

        async Task<List<int>> ReadAllAsync(ProxmoxClient client)
        {
            List<int> counts = [];
            foreach (var guest in cluster.Current.View.Guests)
            {
                counts.Add((await SnapshotQuery.ReadAsync(client, guest, Cancellation)).Count);
            }

            return counts;
        }
    }

    [Fact]
    public async Task User_requests_queue_without_delaying_polls_or_storages_and_all_complete()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        var cluster = rig.Clusters.Only!;
        var reader = GetReader(rig, CallerScope.Current);
        var queue = GetConnection(rig).Queues.Select(new("/cluster/log", "/cluster/log"));
        for (var taken = 0; taken < ReadQueues.MaxUserRequests; taken++)
        {
            await queue.WaitAsync(Cancellation);
        }

        var requests = Enumerable
            .Range(1, 60)
            .Select(rows =>
                reader.ReadAsync(OneHour, client => client.GetClusterLogAsync(rows, Cancellation), Cancellation)
            )
            .ToList();
        var before = cluster.Current.View.Header.ObservedAt;
        await rig.WaitForViewAsync(cluster, view => view.Header.ObservedAt > before);
        var volumes = await reader.ReadAsync(
            OneHour,
            client => client.GetStorageContentAsync("pve1", "nfs", null, null, Cancellation),
            Cancellation
        );

        Assert.NotEmpty(volumes.Value!);
        Assert.DoesNotContain(requests, request => request.IsCompleted);
        queue.Release(ReadQueues.MaxUserRequests);
        Assert.All(await Task.WhenAll(requests), result => Assert.Null(result.Error));
    }

    private static ClusterReader GetReader(ClusterRig rig, CallerScope scope) =>
        rig.Server.Services.GetRequiredService<ClusterReaders>().For(rig.Clusters.Only!, scope);

    private static ClusterConnection GetConnection(ClusterRig rig) =>
        rig.Server.Services.GetRequiredService<ClusterClients>().Find(rig.Clusters.Only!)!;

    private static int CountCalls(ClusterRig rig, string suffix) =>
        GetConnection(rig)
            .Client.Statistics.Paths.Where(path =>
                path.Method == "GET" && path.Path.EndsWith(suffix, StringComparison.Ordinal)
            )
            .Sum(path => path.Calls);

    private static Task<Result<IReadOnlyList<SnapshotView>, ApiError>> ReadSnapshotsAsync(
        ClusterRig rig,
        CallerScope scope,
        int vmid
    )
    {
        var guest = rig.Clusters.Only!.Current.Guest(vmid)!;
        return GetReader(rig, scope)
            .ReadAsync(OneHour, client => SnapshotQuery.ReadAsync(client, guest, Cancellation), Cancellation);
    }
}
