namespace Jarvis.Server.Tests.Maintenance.Watchers;

/// <summary>
/// The main instance and the watcher as real processes in separate network namespaces, with a real ntfy server. These
/// tests run in real time and assert no durations; <c>bench/run.sh --only watcher</c> measures those.
/// </summary>
[Trait(TestLevel.Name, TestLevel.Long)]
public sealed class WatcherProcessTests
{
    private const string Down = "Jarvis is down";
    private const string Db = "db (102)";
    private const string Ci = "ci (104)";
    private const string NodeOffline = "pve3 went offline";

    /// <summary>Longer than a poll, a check-in and the delay of a push together.</summary>
    private static readonly TimeSpan SettlingTime = TimeSpan.FromSeconds(40);

    private static readonly string[] ExcludedLibraries =
    [
        "libonnxruntime",
        "Anthropic.dll",
        "OpenAI.dll",
        "pocketsphinx",
    ];

    [Fact]
    public async Task A_restart_sends_nothing_and_after_kill_9_the_watcher_alerts_until_Jarvis_is_back()
    {
        using var network = new WatcherNetwork();
        await network.StartAsync();

        await network.TerminateMainAsync();
        await WatcherNetwork.PauseAsync(SettlingTime);
        await network.StartMainAsync();
        await WatcherNetwork.PauseAsync(SettlingTime);
        Assert.DoesNotContain(await network.ReadMessagesAsync(""), message => message.IsFromWatcher);

        await network.KillMainAsync();
        await network.WaitForMessageAsync($"{Down}: its machine is up", message => message.IsLoud);
        await network.AddFaultAsync("guest-crash", "102");
        await network.AddFaultAsync("guest-crash", "104");
        await network.WaitForMessageAsync(Db, message => message.IsFromWatcher);
        await network.WaitForMessageAsync(Ci, message => message.IsFromWatcher);
        await network.StartVmAsync("pve3", 104);
        await network.WaitForMessageAsync(Ci, message => message.IsResolved);

        await network.StartMainAsync();
        await network.WaitForMessageAsync(Db, message => !message.IsFromWatcher);
        await network.WaitForMessageAsync(Down, message => message.IsResolved);
        await network.StartVmAsync("pve2", 102);

        await AssertResolvedOnceAsync(network, Down, Db, Ci);
        var mapped = await File.ReadAllTextAsync(
            $"/proc/{network.WatcherProcessId}/maps",
            TestContext.Current.CancellationToken
        );
        Assert.All(ExcludedLibraries, library => Assert.DoesNotContain(library, mapped, StringComparison.Ordinal));
    }

    [Fact]
    public async Task After_the_loss_of_its_node_the_watcher_reports_Jarvis_and_the_node()
    {
        using var network = new WatcherNetwork();
        await network.StartAsync();

        await network.SetMainLinkAsync(isUp: false);
        await network.KillMainAsync();
        await network.AddFaultAsync("node-off", "pve3");
        await network.WaitForMessageAsync(Down, message => message.IsLoud);
        await network.WaitForMessageAsync(NodeOffline, message => message is { IsLoud: true, IsFromWatcher: true });

        // As if HA had restarted Jarvis on another node.
        await network.SetMainLinkAsync(isUp: true);
        await network.StartMainAsync();
        await network.WaitForMessageAsync(NodeOffline, message => !message.IsFromWatcher);
        await network.WaitForMessageAsync(Down, message => message.IsResolved);
        await network.WakeNodeAsync("pve3");

        await AssertResolvedOnceAsync(network, Down, NodeOffline);
    }

    [Fact]
    public async Task A_partition_costs_at_most_a_duplicate_message()
    {
        using var network = new WatcherNetwork();
        await network.StartAsync();

        await network.SetPartitionAsync(isPartitioned: true);
        await network.WaitForMessageAsync($"{Down}: it does not respond", message => message.IsLoud);
        await network.AddFaultAsync("guest-crash", "102");
        await network.WaitForMessageAsync(Db, message => message.IsFromWatcher);
        await network.WaitForMessageAsync(Db, message => !message.IsFromWatcher);

        await network.SetPartitionAsync(isPartitioned: false);
        await network.WaitForMessageAsync(Down, message => message.IsResolved);
        await network.StartVmAsync("pve2", 102);

        await AssertResolvedOnceAsync(network, Down, Db);
        Assert.Single(await network.ReadMessagesAsync(Down), message => message.IsLoud);
        Assert.Single(await network.ReadMessagesAsync(Db), message => message.IsFromWatcher);
        Assert.Equal(2, (await network.ReadMessagesAsync(Db)).Count(message => message.IsLoud));
    }

    private static async Task AssertResolvedOnceAsync(WatcherNetwork network, params string[] problems)
    {
        foreach (var problem in problems)
        {
            await network.WaitForMessageAsync(problem, message => message.IsResolved);
        }

        await WatcherNetwork.PauseAsync(SettlingTime);
        foreach (var problem in problems)
        {
            Assert.Single(await network.ReadMessagesAsync(problem), message => message.IsResolved);
        }
    }
}
