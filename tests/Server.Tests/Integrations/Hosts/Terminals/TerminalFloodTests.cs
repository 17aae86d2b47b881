using Jarvis.Integrations.Hosts;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Integrations.Hosts;

/// <summary>Runs without parallel tests, because these tests measure the whole process's memory and timing.</summary>
[CollectionDefinition(nameof(NonParallelTestGroup), DisableParallelization = true)]
public sealed class NonParallelTestGroup;

[Collection(nameof(NonParallelTestGroup))]
[Trait(TestLevel.Name, TestLevel.Full)]
[WithWorkers(WorkerGroups.Hosts)]
public sealed class TerminalFloodTests
{
    [Fact]
    public async Task A_flood_pauses_without_acknowledgements_and_does_not_block_other_terminals()
    {
        const int MaxGrowthBytes = 2 << 20;
        await using var rig = await HostRig.StartAsync();
        await using var flood = await TestTerminal.OpenAsync(rig.Tools.Cluster);
        await using var other = await TestTerminal.OpenAsync(rig.Tools.Cluster, "node/pve2");
        await other.TypeAsync("stty -echo; echo rea''dy; cat\r");
        await other.WaitForTextAsync("ready\r\n");
        await EchoAsync(other);
        await flood.TypeAsync("yes\r");
        await flood.UntilAsync(() => flood.Bytes > 2 << 20);
        var heapBytes = await PauseAndMeasureHeapAsync(flood);

        // The heap is shared with buffer pools and with whatever earlier tests left running. A leak shows in every
        // round, so the smallest growth counts.
        var smallestGrowth = long.MaxValue;
        for (var round = 0; round < 3 && smallestGrowth > MaxGrowthBytes; round++)
        {
            var (heapBefore, bytesBefore) = (heapBytes, flood.Bytes);
            await ResumeAsync(flood);
            await flood.UntilAsync(() => flood.Bytes - bytesBefore > 20 << 20);
            await EchoAsync(other);
            heapBytes = await PauseAndMeasureHeapAsync(flood);
            smallestGrowth = Math.Min(smallestGrowth, heapBytes - heapBefore);
        }

        Assert.InRange(smallestGrowth, long.MinValue, MaxGrowthBytes);

        // The output that the host has already queued still arrives.
        var bytesWhilePaused = flood.Bytes;
        await flood.TypeAsync("\u0003");
        await ResumeAsync(flood);
        await flood.WaitForPromptAsync();
        Assert.InRange(flood.Bytes - bytesWhilePaused, 1, 2 << 20);
        await flood.TypeAsync("echo qu''iet\r");
        await flood.WaitForTextAsync("quiet");
    }

    [Fact]
    public async Task A_flood_resumes_after_a_disconnect_that_lost_the_last_acknowledgement()
    {
        const int WindowBytes = 256 * 1024;
        await using var rig = await HostRig.StartAsync();
        var flood = await TestTerminal.OpenAsync(rig.Tools.Cluster);
        await flood.WaitForPromptAsync();
        flood.Acknowledges = false;
        await flood.TypeAsync("yes\r");
        await flood.UntilAsync(() => flood.Bytes > WindowBytes);
        await flood.DisposeAsync();

        await using var reattached = await TestTerminal.ConnectAsync(rig.Tools.Cluster);
        reattached.Acknowledges = false;
        await reattached.InvokeAsync("Attach", flood.Id, flood.Cursor);
        await reattached.UntilAsync(() => reattached.Bytes > WindowBytes / 2);
    }

    [Fact]
    public async Task Fifty_megabytes_arrive_intact()
    {
        const int TotalBytes = 50 << 20;
        await using var rig = await HostRig.StartAsync();
        await using var terminal = await TestTerminal.OpenAsync(rig.Tools.Cluster);
        await terminal.TypeAsync($"echo rea''dy; read -r; head -c {TotalBytes} /dev/zero | tr '\\0' a; exit 7\r");
        await terminal.WaitForTextAsync("ready");
        var count = 0;
        terminal.Sink = bytes => count += bytes.AsSpan().Count((byte)'a');
        await terminal.TypeAsync("\r");

        Assert.Equal(("exit 7", TotalBytes), (await terminal.WaitForEndAsync(), count));
    }

    /// <summary>Stops acknowledging output, waits until the server has to pause, and returns the size of the heap.</summary>
    private static async Task<long> PauseAndMeasureHeapAsync(TestTerminal terminal)
    {
        terminal.Acknowledges = false;
        await terminal.UntilAsync(() => terminal.UnacknowledgedBytes > Scrollback.MaxUnacknowledgedBytes);

        terminal.Clear();
        return GC.GetTotalMemory(forceFullCollection: true);
    }

    private static Task ResumeAsync(TestTerminal terminal)
    {
        terminal.Acknowledges = true;
        return terminal.InvokeAsync("Drawn", terminal.Cursor);
    }

    /// <summary>Types several lines and waits for each to be echoed.</summary>
    private static async Task EchoAsync(TestTerminal terminal)
    {
        for (var i = 0; i < 21; i++)
        {
            terminal.Clear();
            await terminal.TypeAsync($"key{i}.\n");
            await terminal.WaitForTextAsync($"key{i}.");
        }
    }
}
