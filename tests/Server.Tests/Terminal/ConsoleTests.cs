using Jarvis.Server.Cluster;
using Jarvis.Server.Terminal;
using Jarvis.Server.Tests.Cluster;
using Jarvis.Server.Tests.Tools;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Terminal;

/// <summary>Terminals on guests to which no SSH leads: of <c>three-nodes</c>, ci (104) has a serial port and web (100) none.</summary>
public sealed class ConsoleTests
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_guest_without_SSH_has_its_console_which_outlives_a_lost_connection()
    {
        await using var rig = await ClusterRig.StartAsync([1], [("Terminal:Record", "true")]);
        var terminal = await TestTerminal.OpenAsync(rig, "guest/104", columns: 97, rows: 31);
        Assert.Equal("ci (104) console", terminal.Title);
        await terminal.TypeAsync("stty size\r");
        await terminal.SaysAsync("\r\n31 97\r\n");
        await terminal.AskAsync("Resize", 132, 43);
        await terminal.TypeAsync("stty size\r");
        await terminal.SaysAsync("\r\n43 132\r\n");
        var (id, cursor) = (terminal.Id, terminal.Cursor);
        await terminal.DisposeAsync();

        await using var again = await TestTerminal.AttachAsync(rig, id, cursor);
        await again.TypeAsync("hostname\r");
        await again.SaysAsync("\r\nci\r\n");
        Assert.DoesNotContain("43 132", again.Text, StringComparison.Ordinal);
        await again.AskAsync("Stop");
        Assert.Equal("TERMINAL_CLOSED", await again.EndsAsync());

        var events = await rig.AskAsync("/api/events?type=terminal");
        Assert.Contains(
            "admin opens a terminal on ci (104) console from 127.0.0.1",
            events.GetRawText(),
            StringComparison.Ordinal
        );
        var folder = rig.Server.Services.GetRequiredService<Server.Persistence.DataFolder>();
        Assert.Contains(
            "43 132",
            await File.ReadAllTextAsync(Assert.Single(Directory.GetFiles(folder.File("terminals"))), Stop),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task When_the_guest_stops_its_console_ends_and_says_why()
    {
        await using var rig = await ClusterRig.StartAsync([1], []);
        await using var terminal = await TestTerminal.OpenAsync(rig, "guest/103");
        await terminal.PromptsAsync();
        await rig
            .Server.Services.GetRequiredService<GuestFacts>()
            .Client(rig.Clusters.Only!)
            .StopGuestAsync("pve2", Proxmox.GuestType.Lxc, 103, Stop);
        await rig.SeesAsync(rig.Clusters.Only!, v => v.Guests.First(g => g.Vmid == 103).Status is GuestStatus.Stopped);
        Assert.Equal("NOT_RUNNING", await terminal.EndsAsync());
        Assert.Equal("cache has stopped, and its console with it.", terminal.Words);
    }

    [Fact]
    public async Task What_a_console_lacks_is_told_with_its_cure()
    {
        await using var rig = await ClusterRig.StartAsync([1], []);
        await using var stopped = await TestTerminal.OpenAsync(rig, "guest/105");
        Assert.Equal("NOT_RUNNING", stopped.End);
        await using var without = await TestTerminal.OpenAsync(rig, "guest/100");
        Assert.Equal("NO_SERIAL_PORT", without.End);
        Assert.Contains("qm set 100 -serial0 socket", without.Words, StringComparison.Ordinal);

        using var proxmox = FirstContactTests.HttpOf(rig.Simulators[0]);
        using var added = await proxmox.PutAsync(
            new Uri("/api2/json/nodes/pve1/qemu/100/config", UriKind.Relative),
            new FormUrlEncodedContent([new("serial0", "socket")]),
            Stop
        );
        Assert.True(added.IsSuccessStatusCode, added.ReasonPhrase);
        rig.Server.Time.Advance(TimeSpan.FromSeconds(6));
        await using var early = await TestTerminal.OpenAsync(rig, "guest/100");
        Assert.Equal("NO_SERIAL_PORT", early.End);
        Assert.Contains("shut down and started again", early.Words, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_node_too_old_for_consoles_by_token_is_told_as_such()
    {
        await using var rig = await ClusterRig.StartAsync([1], []);
        await rig.Simulators[0].AddFaultAsync("old-consoles", "*", null, Stop);
        await using var refused = await TestTerminal.OpenAsync(rig, "console/104");
        Assert.Equal("CONSOLE_TOO_OLD", refused.End);
        Assert.Contains("pve-container 6.1.3", refused.Words, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Without_the_privilege_the_refusal_names_it()
    {
        await using var rig = await ClusterRig.StartAsync([1], []);
        var host = await rig.SimulateAsync(2);
        await rig.AddAsync("bare", host, await RightsTests.TokenAsync(host, "PVEAuditor"));
        await using var refused = await TestTerminal.ConnectAsync(rig);
        await refused.AskAsync("Start", "bare", "console/104", 80, 24);
        Assert.Equal("CONSOLE_FORBIDDEN", await refused.EndsAsync());
        Assert.Contains("lacks VM.Console on /vms/104", refused.Words, StringComparison.Ordinal);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_container_that_SSH_reaches_has_a_console_too()
    {
        await using var rig = await HostRig.StartAsync();
        await using var terminal = await TestTerminal.OpenAsync(rig.Tools.Cluster, "console/103");
        await terminal.TypeAsync("tty\r");
        await terminal.SaysAsync("\r\n/dev/tty1\r\n");
    }

    [Fact]
    public void What_cannot_wait_is_taken_at_once_and_the_oldest_makes_room()
    {
        var said = new Scrollback(canWait: false);
        for (var i = 0; i < 48; i++)
        {
            Assert.True(said.Write(Enumerable.Repeat((byte)i, 64 * 1024).ToArray()));
        }

        long cursor = 0;
        Assert.Equal(32, said.After(ref cursor, 1)[0]);
        Assert.Equal((2 << 20) + 1, cursor);
    }
}
