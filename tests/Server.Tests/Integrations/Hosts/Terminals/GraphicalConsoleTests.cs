using System.Net;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Auth;
using Jarvis.Proxmox;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Integrations.Hosts;

/// <summary>In <c>three-nodes</c>, web (100) is a VM, cache (103) is a container and guest 105 is stopped.</summary>
[WithWorkers(WorkerGroups.All)]
public sealed class GraphicalConsoleTests
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_key_press_changes_the_screen_and_signing_out_ends_the_audited_console()
    {
        await using var rig = await ClusterRig.StartAsync([1], []);
        var user = await rig.Server.SignInAsync();
        using var console = await TestVncClient.OpenAsync(rig, "lab1/100", user);
        Assert.Equal("""{"type":"ready","title":"web (100)"}""", console.Status.GetRawText());
        var before = await console.ReadScreenAsync();
        Assert.Equal(before, await console.ReadScreenAsync());
        await console.PressAsync('x');
        Assert.NotEqual(before, await console.ReadScreenAsync());

        using var logout = await rig.Server.SendAsync(HttpMethod.Post, "/api/auth/logout", user.Access);
        Assert.Equal("SESSION_ENDED: The sign-in session ended.", await console.WaitForEndAsync());

        var events = "";
        await Polling.UntilAsync("the event", async () =>
        {
            events = (await rig.RequestAsync("/api/events?type=terminal")).GetRawText();
            return events.Contains("terminal.closed", StringComparison.Ordinal);
        });
        Assert.Contains("admin opened a graphical console on web (100) from 127.", events, StringComparison.Ordinal);
        Assert.Contains("on web (100) ended: The sign-in session ended.", events, StringComparison.Ordinal);
        Assert.DoesNotContain("PVEVNC", events + string.Join('\n', rig.Server.Log.All), StringComparison.Ordinal);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Consoles_and_terminals_share_one_limit_and_an_ended_console_frees_its_slot()
    {
        await using var rig = await ClusterRig.StartAsync([1], [("Terminal:PerPerson", "1")]);
        using var console = await TestVncClient.OpenAsync(rig, "lab1/103");
        using var second = await TestVncClient.ConnectAsync(rig, "lab1/100");
        Assert.Equal("TOO_MANY_TERMINALS", second.RefusalCode);
        await using var terminal = await TestTerminal.OpenAsync(rig, "console/104");
        Assert.Equal("TOO_MANY_TERMINALS", terminal.EndReason);

        // A browser reads continuously, so it answers the close in time.
        var end = console.WaitForEndAsync();
        await rig
            .Server.Services.GetRequiredService<LiveStateReader>()
            .GetClient(rig.Clusters.Only!)
            .StopGuestAsync("pve2", ApiGuestType.Lxc, 103, Stop);
        await rig.WaitForViewAsync(rig.Clusters.Only!, v =>
            v.Guests.First(g => g.Vmid == 103).Status is GuestStatus.Stopped
        );
        Assert.Equal("NOT_RUNNING: cache has stopped, so its console closed.", await end);
        using var next = await TestVncClient.ConnectAsync(rig, "lab1/100");
        Assert.Null(next.RefusalCode);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Only_keyboard_and_mouse_input_keeps_a_console_open()
    {
        await using var rig = await ClusterRig.StartAsync([1], [("Terminal:IdleMinutes", "2")]);
        using var console = await TestVncClient.OpenAsync(rig, "lab1/100");
        rig.Server.Time.Advance(TimeSpan.FromSeconds(90));
        await console.PressAsync('x');
        await console.ReadScreenAsync();
        rig.Server.Time.Advance(TimeSpan.FromSeconds(90));
        await console.ReadScreenAsync();
        rig.Server.Time.Advance(TimeSpan.FromSeconds(31));
        Assert.Equal("TERMINAL_CLOSED: No keyboard or mouse input for 2 minutes.", await console.WaitForEndAsync());
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_role_change_ends_the_console()
    {
        await using var rig = await ClusterRig.StartAsync([1], []);
        await rig.Server.AddAccountAsync("olga", AccountRole.Operator, TestServer.Password);
        using var console = await TestVncClient.OpenAsync(rig, "lab1/100", await rig.Server.SignInAsync("olga"));
        using var changed = await rig.RequestAsync(HttpMethod.Patch, "/api/users/olga", new { role = "viewer" });
        Assert.True(changed.IsSuccessStatusCode);
        Assert.Equal("SESSION_ENDED: The sign-in session ended.", await console.WaitForEndAsync());
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_refused_console_reports_the_cause()
    {
        await using var rig = await ClusterRig.StartAsync([1], []);
        var host = await rig.SimulateAsync(2);
        await rig.AddAsync("bare", host, await ToolPrivilegeTests.CreateTokenAsync(host, "PVEAuditor"));
        foreach (
            var (path, code) in new[]
            {
                ("nowhere/100", "CLUSTER_UNKNOWN"),
                ("lab1/999", "TARGET_UNKNOWN"),
                ("lab1/105", "NOT_RUNNING"),
                ("bare/100", "CONSOLE_FORBIDDEN"),
            }
        )
        {
            using var refused = await TestVncClient.ConnectAsync(rig, path);
            Assert.Equal(code, refused.RefusalCode);
        }

        using var oldClient = await TestVncClient.ConnectAsync(rig, "lab1/100");
        await oldClient.SendAsync("RFB 003.003\n"u8.ToArray());
        Assert.StartsWith(
            "CONSOLE_FAILED: The client must",
            await oldClient.WaitForEndAsync(),
            StringComparison.Ordinal
        );

        using var plain = await rig.RequestAsync(HttpMethod.Get, "/hubs/console/lab1/100");
        await ProblemResponse.AssertAsync(HttpStatusCode.BadRequest, "WEBSOCKET_REQUIRED", plain);

        rig.Server.Time.Advance(TimeSpan.FromHours(12) + TimeSpan.FromMinutes(1));
        using var stale = await TestVncClient.ConnectAsync(rig, "lab1/100");
        Assert.Equal("PASSWORD_NEEDED", stale.RefusalCode);
    }
}
