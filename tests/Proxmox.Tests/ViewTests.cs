using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Proxmox.Tests;

public sealed class ViewTests
{
    private const string TaskId = "UPID:pve1:00000D07:0000DAB9:5FBE5E87:qmstart:100:root@pam:";
    private const string NoRows = """{"data":[]}""";

    private static readonly ReadPolicy OneMinute = new() { MaxAge = TimeSpan.FromMinutes(1) };

    private readonly FakeTimeProvider clock = new();
    private volatile bool hasTaskEnded;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_path_and_query_are_the_key_and_only_sent_requests_are_admitted()
    {
        var admitted = 0;
        await using var server = CreateServer();
        var options = Clients.Options(server) with { AdmitCall = _ => Task.FromResult(++admitted) };
        using var client = new ProxmoxClient(options, clock);

        var first = await client.CreateView(OneMinute).GetStorageContentNowAsync("pve1", "nfs", "iso", Cancellation);
        clock.Advance(TimeSpan.FromSeconds(60));
        var view = client.CreateView(OneMinute);

        Assert.Same(first, await view.GetStorageContentAsync("pve1", "nfs", "iso", null, Cancellation));
        Assert.NotSame(first, await view.GetStorageContentAsync("pve1", "nfs", "backup", null, Cancellation));
        Assert.Equal((2, 2), (server.Requests.Count, admitted));

        clock.Advance(TimeSpan.FromSeconds(1));
        Assert.NotSame(first, await view.GetStorageContentAsync("pve1", "nfs", "iso", null, Cancellation));
        Assert.Equal((3, 3), (server.Requests.Count, admitted));
    }

    [Fact]
    public async Task An_uncached_read_neither_uses_nor_fills_the_cache()
    {
        await using var server = CreateServer();
        using var client = new ProxmoxClient(Clients.Options(server), clock);
        var cached = await client.CreateView(OneMinute).GetPoolsAsync(Cancellation);

        await client.GetPoolsNowAsync(Cancellation);
        await client.CreateView(new() { MaxAge = ReadPolicy.Uncached }).GetPoolsAsync(Cancellation);

        Assert.Same(cached, await client.CreateView(OneMinute).GetPoolsAsync(Cancellation));
        Assert.Equal(3, server.Requests.Count);
    }

    [Fact]
    public async Task A_guest_configuration_is_reused_for_ten_seconds_at_most()
    {
        await using var server = ScriptedServer.Responding("""{"data":{"cipassword":"secret"}}""");
        using var client = new ProxmoxClient(Clients.Options(server), clock);
        List<int> requests = [];

        foreach (var seconds in (int[])[0, 10, 1])
        {
            clock.Advance(TimeSpan.FromSeconds(seconds));
            await client.CreateView(OneMinute).GetGuestConfigAsync("pve1", ApiGuestType.Qemu, 100, Cancellation);
            requests.Add(server.Requests.Count);
        }

        Assert.Equal([1, 1, 2], requests);
    }

    [Theory]
    [InlineData(500, 500)]
    [InlineData(5000, 392)]
    public async Task A_read_of_every_guest_does_not_evict_a_response_that_is_kept_longer(int guests, int cached)
    {
        var cache = new ResponseCache(clock);
        await ReadAsync("backups", TimeSpan.FromMinutes(1));
        var keys = Enumerable.Range(100, guests).Select(vmid => $"config of {vmid}").ToList();

        foreach (var key in keys)
        {
            await ReadAsync(key, TimeSpan.FromSeconds(10));
        }

        Assert.True(IsKept("backups"));
        Assert.Equal(cached, keys.Count(IsKept));

        Task<string> ReadAsync(string key, TimeSpan maxAge) =>
            cache.GetAsync(key, maxAge, TimeSpan.Zero, () => Task.FromResult(key));

        bool IsKept(string key) => cache.Find<string>(key, TimeSpan.FromHours(1)) is not null;
    }

    [Fact]
    public void An_expired_response_is_dropped_before_the_cache_is_full()
    {
        var cache = new ResponseCache(clock);
        _ = cache.GetAsync("long", TimeSpan.FromMinutes(1), TimeSpan.Zero, () => Task.FromResult("long"));
        var brief = cache.GetAsync("brief", TimeSpan.FromSeconds(5), TimeSpan.Zero, () => Task.FromResult("brief"));
        Assert.True(SpinWait.SpinUntil(() => brief.IsCompleted, TestTimeout.Hang));

        clock.Advance(TimeSpan.FromSeconds(6));
        _ = cache.GetAsync("other", TimeSpan.Zero, TimeSpan.Zero, () => Task.FromResult("other"));

        Assert.False(IsKept("brief"));
        Assert.True(IsKept("long"));

        bool IsKept(string key) => cache.Find<string>(key, TimeSpan.FromHours(1)) is not null;
    }

    [Theory]
    [InlineData("status")]
    [InlineData("list")]
    public async Task A_write_and_then_the_end_of_its_task_each_clear_the_cache(string source)
    {
        await using var server = CreateServer();
        using var client = new ProxmoxClient(Clients.Options(server), clock);
        var view = client.CreateView(OneMinute);
        await view.GetPoolsAsync(Cancellation);

        var task = await client.StartGuestAsync("pve1", ApiGuestType.Qemu, 100, Cancellation);
        Assert.Equal(2, await ObserveTaskAndCountReadsAsync());
        Assert.Equal(2, await ObserveTaskAndCountReadsAsync());
        hasTaskEnded = true;
        Assert.Equal(3, await ObserveTaskAndCountReadsAsync());
        Assert.Equal(3, await ObserveTaskAndCountReadsAsync());

        async Task<int> ObserveTaskAndCountReadsAsync()
        {
            clock.Advance(TimeSpan.FromSeconds(1));
            Task observed =
                source == "status"
                    ? client.GetTaskStateAsync(task, Cancellation)
                    : client.GetClusterTasksAsync(TimeSpan.Zero, Cancellation);
            await observed;
            await view.GetPoolsAsync(Cancellation);
            return Count(server, "/pools");
        }
    }

    [Fact]
    public async Task A_ping_clears_nothing_and_a_command_in_a_guest_clears_only_that_guest()
    {
        await using var server = CreateServer();
        using var client = new ProxmoxClient(Clients.Options(server), clock);
        var view = client.CreateView(OneMinute);

        Assert.Equal((1, 1), await ReadBothAsync());
        await client.PingAgentAsync("pve1", 100, Cancellation);
        Assert.Equal((1, 1), await ReadBothAsync());
        await client.ExecuteInGuestAsync("pve1", 100, ["true"], null, Cancellation);
        Assert.Equal((2, 1), await ReadBothAsync());

        async Task<(int, int)> ReadBothAsync()
        {
            await view.GetSnapshotsAsync("pve1", ApiGuestType.Qemu, 100, Cancellation);
            await view.GetSnapshotsAsync("pve1", ApiGuestType.Qemu, 1000, Cancellation);
            return (Count(server, "/100/snapshot"), Count(server, "/1000/snapshot"));
        }
    }

    [Fact]
    public async Task The_log_of_a_running_task_is_not_reused_after_the_task_has_ended()
    {
        await using var server = CreateServer();
        using var client = new ProxmoxClient(Clients.Options(server), clock);
        var view = client.CreateView(OneMinute);
        var task = Upid.Parse(TaskId);
        var partial = await view.GetTaskLogAsync(task, 0, 10, Cancellation);
        Assert.Same(partial, await view.GetTaskLogAsync(task, 0, 10, Cancellation));

        hasTaskEnded = true;
        await view.GetTaskStateAsync(task, Cancellation);

        Assert.NotSame(partial, await view.GetTaskLogAsync(task, 0, 10, Cancellation));
    }

    [Fact]
    public async Task A_failure_is_repeated_only_for_a_view_that_accepts_it()
    {
        await using var server = ScriptedServer.Responding("", 500, "internal error");
        using var client = new ProxmoxClient(Clients.Options(server), clock);
        var patient = client.CreateView(OneMinute with { MaxFailureAge = TimeSpan.FromSeconds(30) });

        Assert.Equal(1, await FailAndCountAsync(patient));
        Assert.Equal(1, await FailAndCountAsync(patient));
        Assert.Equal(2, await FailAndCountAsync(client.CreateView(OneMinute)));
        clock.Advance(TimeSpan.FromSeconds(30));
        Assert.Equal(3, await FailAndCountAsync(patient));

        async Task<int> FailAndCountAsync(ProxmoxClient view)
        {
            await Assert.ThrowsAsync<ProxmoxException>(() => view.GetPoolsAsync(Cancellation));
            return server.Requests.Count;
        }
    }

    [Fact]
    public async Task A_sent_request_holds_its_place_in_the_queue_and_a_queued_one_delays_no_other_caller()
    {
        var release = new TaskCompletionSource();
        await using var server = new ScriptedServer(
            async (request, connection) =>
            {
                if (request.Target.EndsWith("/storage", StringComparison.Ordinal))
                {
                    await release.Task;
                }

                await connection.SendJsonAsync(NoRows);
            }
        );
        using var client = new ProxmoxClient(Clients.Options(server), clock);
        using var queue = new SemaphoreSlim(1);
        using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(Cancellation);
        var view = client.CreateView(OneMinute with { SelectQueue = _ => queue });
        var hung = view.GetStorageConfigAsync(cancellation.Token);
        var queued = view.GetPoolsAsync(Cancellation);
        await cancellation.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => hung);

        var direct = await client.GetPoolsAsync(Cancellation);

        Assert.False(queued.IsCompleted);
        release.SetResult();
        Assert.Same(direct, await queued);
        Assert.Equal((1, 1), (Count(server, "/pools"), queue.CurrentCount));
    }

    [Fact]
    public async Task A_request_that_is_refused_while_it_is_queued_is_not_sent_and_frees_its_place()
    {
        await using var server = CreateServer();
        using var client = new ProxmoxClient(Clients.Options(server), clock);
        using var queue = new SemaphoreSlim(0);
        var isPaused = false;
        var view = client.CreateView(OneMinute with { SelectQueue = _ => queue, BeforeSend = RequireUnpaused });
        var queued = view.GetPoolsAsync(Cancellation);

        isPaused = true;
        queue.Release();

        await Assert.ThrowsAsync<InvalidOperationException>(() => queued);
        Assert.Equal((0, 1), (Count(server, "/pools"), queue.CurrentCount));

        void RequireUnpaused()
        {
            if (isPaused)
            {
                throw new InvalidOperationException("The cluster is paused.");
            }
        }
    }

    private static int Count(ScriptedServer server, string suffix) =>
        server.Requests.Count(request => request.Target.EndsWith(suffix, StringComparison.Ordinal));

    private ScriptedServer CreateServer() =>
        new((request, connection) => connection.SendJsonAsync(Answer(request.Target.Split('/')[^1])));

    private string Answer(string lastSegment) =>
        (lastSegment, hasTaskEnded) switch
        {
            ("start", _) => $$"""{"data":"{{TaskId}}"}""",
            ("ping" or "exec", _) => """{"data":{"pid":1}}""",
            ("status", false) => """{"data":{"status":"running"}}""",
            ("status", true) => """{"data":{"status":"stopped","exitstatus":"OK"}}""",
            ("tasks", false) => $$"""{"data":[{"upid":"{{TaskId}}"}]}""",
            ("tasks", true) => $$"""{"data":[{"upid":"{{TaskId}}","endtime":1606311600,"status":"OK"}]}""",
            _ => NoRows,
        };
}
