using Jarvis.Server.Tests.Tools;

namespace Jarvis.Server.Tests.Terminal;

/// <summary>Memory is that of the whole process, and time that of the whole machine: nothing else runs beside them.</summary>
[CollectionDefinition(nameof(Alone), DisableParallelization = true)]
public sealed class Alone;

[Collection(nameof(Alone))]
[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class FloodTests
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_flood_stops_where_nobody_draws_and_blocks_no_other_terminal()
    {
        await using var rig = await HostRig.StartAsync();
        await using var flood = await TestTerminal.OpenAsync(rig.Tools.Cluster);
        await using var other = await TestTerminal.OpenAsync(rig.Tools.Cluster, "node/pve2");
        await other.TypeAsync("stty -echo; echo rea''dy; cat\r");
        await other.SaysAsync("ready\r\n");
        await EchoAsync(other);
        var before = GC.GetTotalMemory(forceFullCollection: true);
        await flood.TypeAsync("yes\r");
        await flood.UntilAsync(() => flood.Bytes > 20 << 20);
        await EchoAsync(other);

        flood.Draws = false;
        for (long at = -1; at != flood.Bytes; )
        {
            at = flood.Bytes;
            await Task.Delay(TimeSpan.FromMilliseconds(300), TimeProvider.System, Stop);
        }

        flood.Clear();
        var kept = GC.GetTotalMemory(forceFullCollection: true) - before;
        Assert.InRange(kept, long.MinValue, 2 << 20);

        // What the host has piled up comes all the same.
        var held = flood.Bytes;
        await flood.TypeAsync("\u0003");
        flood.Draws = true;
        await flood.AskAsync("Drawn", flood.Cursor);
        await flood.PromptsAsync();
        Assert.InRange(flood.Bytes - held, 1, 2 << 20);
        await flood.TypeAsync("echo qu''iet\r");
        await flood.SaysAsync("quiet");
    }

    [Fact]
    public async Task A_flood_goes_on_after_a_connection_that_broke_before_it_told_what_was_drawn()
    {
        const int Ahead = 256 * 1024;
        await using var rig = await HostRig.StartAsync();
        var flood = await TestTerminal.OpenAsync(rig.Tools.Cluster);
        await flood.PromptsAsync();
        flood.Draws = false;
        await flood.TypeAsync("yes\r");
        await flood.UntilAsync(() => flood.Bytes > Ahead);
        await flood.DisposeAsync();

        await using var again = await TestTerminal.ConnectAsync(rig.Tools.Cluster);
        again.Draws = false;
        await again.AskAsync("Attach", flood.Id, flood.Cursor);
        await again.UntilAsync(() => again.Bytes > Ahead / 2);
    }

    [Fact]
    public async Task Fifty_megabytes_arrive_whole()
    {
        const int Much = 50 << 20;
        await using var rig = await HostRig.StartAsync();
        await using var terminal = await TestTerminal.OpenAsync(rig.Tools.Cluster);
        await terminal.TypeAsync($"echo rea''dy; read -r; head -c {Much} /dev/zero | tr '\\0' a; exit 7\r");
        await terminal.SaysAsync("ready");
        var letters = 0;
        terminal.Sink = bytes => letters += bytes.AsSpan().Count((byte)'a');
        await terminal.TypeAsync("\r");

        Assert.Equal(("exit 7", Much), (await terminal.EndsAsync(), letters));
    }

    /// <summary>Types several lines and waits for each to be echoed.</summary>
    private static async Task EchoAsync(TestTerminal terminal)
    {
        for (var i = 0; i < 21; i++)
        {
            terminal.Clear();
            await terminal.TypeAsync($"key{i}.\n");
            await terminal.SaysAsync($"key{i}.");
        }
    }
}
