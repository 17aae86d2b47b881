using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Integrations.Hosts;

/// <summary>
/// Consoles of guests that are not reachable over SSH. In <c>three-nodes</c>, ci (104) has a serial port and web (100)
/// does not.
/// </summary>
[WithWorkers(WorkerGroups.Hosts)]
public sealed class ConsoleTests
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_guest_without_SSH_opens_a_console_that_survives_a_disconnect()
    {
        await using var rig = await ClusterRig.StartAsync([1], [("Terminal:Record", "true")]);
        var terminal = await TestTerminal.OpenAsync(rig, "guest/104", columns: 97, rows: 31);
        Assert.Equal("ci (104) console", terminal.Title);
        Assert.True(terminal.UsesConsole);
        await terminal.TypeAsync("stty size\r");
        await terminal.WaitForTextAsync("\r\n31 97\r\n");
        await terminal.InvokeAsync("Resize", 132, 43);
        await terminal.TypeAsync("stty size\r");
        await terminal.WaitForTextAsync("\r\n43 132\r\n");
        var (id, cursor) = (terminal.Id, terminal.Cursor);
        await terminal.DisposeAsync();

        await using var reattached = await TestTerminal.AttachAsync(rig, id, cursor);
        await reattached.TypeAsync("hostname\r");
        await reattached.WaitForTextAsync("\r\nci\r\n");
        Assert.DoesNotContain("43 132", reattached.Text, StringComparison.Ordinal);
        await reattached.InvokeAsync("Stop");
        Assert.Equal("TERMINAL_CLOSED", await reattached.WaitForEndAsync());

        var events = await rig.RequestAsync("/api/events?type=terminal");
        Assert.Contains(
            "admin opened a terminal on ci (104) console from 127.0.0.1",
            events.GetRawText(),
            StringComparison.Ordinal
        );
        var folder = rig.Server.Services.GetRequiredService<DataFolder>();
        Assert.Contains(
            "43 132",
            await File.ReadAllTextAsync(Assert.Single(Directory.GetFiles(folder.File("terminals"))), Stop),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_console_ends_with_a_reason_when_the_guest_stops()
    {
        await using var rig = await ClusterRig.StartAsync([1], []);
        await using var terminal = await TestTerminal.OpenAsync(rig, "guest/103");
        await terminal.WaitForPromptAsync();
        await rig
            .Server.Services.GetRequiredService<LiveStateReader>()
            .GetClient(rig.Clusters.Only!)
            .StopGuestAsync("pve2", ApiGuestType.Lxc, 103, Stop);
        await rig.WaitForViewAsync(rig.Clusters.Only!, v =>
            v.Guests.First(g => g.Vmid == 103).Status is GuestStatus.Stopped
        );
        Assert.Equal("NOT_RUNNING", await terminal.WaitForEndAsync());
        Assert.Equal("cache has stopped, so its console closed.", terminal.ErrorMessage);
    }

    [Fact]
    public async Task An_unavailable_console_is_reported_with_the_fix()
    {
        await using var rig = await ClusterRig.StartAsync([1], []);
        await using var stopped = await TestTerminal.OpenAsync(rig, "guest/105");
        Assert.Equal("NOT_RUNNING", stopped.EndReason);
        await using var noSerialPort = await TestTerminal.OpenAsync(rig, "guest/100");
        Assert.Equal("NO_SERIAL_PORT", noSerialPort.EndReason);
        Assert.Contains("qm set 100 -serial0 socket", noSerialPort.ErrorMessage, StringComparison.Ordinal);

        using var proxmox = ClusterConnectionTesterTests.CreateAdminClient(rig.Simulators[0]);
        using var added = await proxmox.PutAsync(
            new Uri("/api2/json/nodes/pve1/qemu/100/config", UriKind.Relative),
            new FormUrlEncodedContent([new("serial0", "socket")]),
            Stop
        );
        Assert.True(added.IsSuccessStatusCode, added.ReasonPhrase);
        rig.Server.Time.Advance(TimeSpan.FromSeconds(6));
        await using var pendingPort = await TestTerminal.OpenAsync(rig, "guest/100");
        Assert.Equal("NO_SERIAL_PORT", pendingPort.EndReason);
        Assert.Contains(
            "is a pending change. Shut the VM down and start it again",
            pendingPort.ErrorMessage,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_node_too_old_for_token_consoles_is_reported()
    {
        await using var rig = await ClusterRig.StartAsync([1], []);
        await rig.Simulators[0].AddFaultAsync("old-consoles", "*", null, Stop);
        await using var refused = await TestTerminal.OpenAsync(rig, "console/104");
        Assert.Equal("CONSOLE_TOO_OLD", refused.EndReason);
        Assert.Contains("pve-container 6.1.3", refused.ErrorMessage, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_error_names_the_missing_privilege()
    {
        await using var rig = await ClusterRig.StartAsync([1], []);
        var host = await rig.SimulateAsync(2);
        await rig.AddAsync("bare", host, await ToolPrivilegeTests.CreateTokenAsync(host, "PVEAuditor"));
        await using var refused = await TestTerminal.ConnectAsync(rig);
        await refused.InvokeAsync("Start", "bare", "console/104", 80, 24);
        Assert.Equal("CONSOLE_FORBIDDEN", await refused.WaitForEndAsync());
        Assert.Contains("lacks VM.Console on /vms/104", refused.ErrorMessage, StringComparison.Ordinal);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_container_reachable_over_SSH_also_has_a_console()
    {
        await using var rig = await HostRig.StartAsync();
        await using var terminal = await TestTerminal.OpenAsync(rig.Tools.Cluster, "console/103");
        await terminal.TypeAsync("tty\r");
        await terminal.WaitForTextAsync("\r\n/dev/tty1\r\n");
    }

    [Fact]
    public void Scrollback_without_backpressure_never_blocks_and_overwrites_the_oldest_output()
    {
        var scrollback = new Scrollback(useBackpressure: false);
        for (var i = 0; i < 48; i++)
        {
            Assert.True(scrollback.Write(Enumerable.Repeat((byte)i, 64 * 1024).ToArray()));
        }

        long cursor = 0;
        Assert.Equal(32, scrollback.ReadAfter(ref cursor, 1)[0]);
        Assert.Equal((2 << 20) + 1, cursor);
    }
}
