using System.Net;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Server.Tests.Operations.Guests;

public sealed class PowerToolsTests(SharedServers shared) : IClassFixture<SharedServers>
{
    [Theory]
    [InlineData("start_vm", 105, "running")]
    [InlineData("start_container", 106, "running")]
    [InlineData("shutdown_vm", 104, "stopped")]
    [InlineData("shutdown_container", 103, "stopped")]
    [InlineData("shutdown_vm", 100, "stopped")] // managed by HA
    [InlineData("stop_vm", 104, "stopped")]
    [InlineData("stop_container", 103, "stopped")]
    [CoversTools("start_vm", "start_container", "shutdown_vm", "shutdown_container", "stop_vm", "stop_container")]
    public async Task Power_action_changes_only_the_specified_guest(string tool, int vmid, string expected)
    {
        await using var rig = await ToolRig.StartAsync();
        var before = await rig.GetGuestStatesAsync();
        Assert.DoesNotContain($" {expected} ", before[vmid], StringComparison.Ordinal);

        var answer = await rig.RunAsync(tool, new { guest = vmid }, confirmed: true);

        var after = await rig.GetGuestStatesAsync();
        Assert.Contains($" {expected} ", after[vmid], StringComparison.Ordinal);
        Assert.Equal(before.Where(g => g.Key != vmid), after.Where(g => g.Key != vmid));
        Assert.StartsWith("UPID:", answer.GetProperty("upid").GetString(), StringComparison.Ordinal);
        Assert.Equal(["intent ALLOW_LOGGED", "outcome ALLOW_LOGGED"], await rig.GetAuditRowsAsync(answer));
    }

    [Fact]
    public async Task Guest_that_crashes_right_after_starting_is_reported_as_a_failure()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig
            .Cluster.Simulators[0]
            .AddFaultAsync(
                "guest-oom-loop",
                "105",
                new Dictionary<string, string> { ["seconds"] = "0" },
                ToolRig.Cancellation
            );

        var (_, answer) = await rig.CallAsync("start_vm", new { guest = 105 }, respondAsync: true);

        Assert.Contains(
            "Not confirmed: spare (105) is stopped.",
            (await rig.WaitForRunAsync(answer, TimeSpan.FromSeconds(1))).GetProperty("why").GetString(),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("restart_vm", "qemu", 104)]
    [InlineData("restart_container", "lxc", 103)]
    [CoversTools("restart_vm", "restart_container")]
    public async Task Guest_is_restarted(string tool, string kind, int vmid)
    {
        await using var rig = await ToolRig.StartAsync();
        var before = await rig.GetGuestStatesAsync();
        var node = before[vmid].Split(' ')[0];
        var uptime = (await rig.GetFromProxmoxAsync($"/nodes/{node}/{kind}/{vmid}/status/current"))
            .GetProperty("uptime")
            .GetInt64();

        await rig.RunAsync(tool, new { guest = vmid }, confirmed: true);

        var now = await rig.GetFromProxmoxAsync($"/nodes/{node}/{kind}/{vmid}/status/current");
        Assert.Equal("running", now.GetProperty("status").GetString());
        Assert.True(now.GetProperty("uptime").GetInt64() < uptime);
        Assert.Equal(before, await rig.GetGuestStatesAsync());
    }

    [Fact]
    [CoversTools("suspend_vm", "resume_vm")]
    public async Task VM_is_paused_and_resumed()
    {
        await using var rig = await ToolRig.StartAsync();
        var before = await rig.GetGuestStatesAsync();

        await rig.RunAsync("suspend_vm", new { guest = 104 }, confirmed: true);
        Assert.Contains(" paused ", (await rig.GetGuestStatesAsync())[104], StringComparison.Ordinal);
        await rig.RunAsync("resume_vm", new { guest = 104 });

        Assert.Equal(before, await rig.GetGuestStatesAsync());
    }

    [Fact]
    public async Task Paused_VM_is_shut_down_only_if_forced()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.RunAsync("suspend_vm", new { guest = 104 }, confirmed: true);
        await rig.AssertDeniedAsync(
            HttpStatusCode.Conflict,
            "DENY_STATE",
            """{"tool":"shutdown_vm","args":{"guest":104},"confirmed":true}"""
        );
        await rig.AssertDeniedAsync(
            HttpStatusCode.Conflict,
            "DENY_STATE",
            """{"tool":"restart_vm","args":{"guest":104},"confirmed":true}"""
        );
        var forced = new { guest = 104, force_after_timeout = true };
        Assert.Contains(await GetWarningsAsync(rig, "shutdown_vm", forced), w =>
            w.Contains("powered off immediately", StringComparison.Ordinal)
        );

        await rig.RunAsync("shutdown_vm", forced, confirmed: true);

        Assert.Contains(" stopped ", (await rig.GetGuestStatesAsync())[104], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Starting_a_hibernated_VM_resumes_it()
    {
        await using var rig = await ToolRig.StartAsync();
        var before = await rig.GetGuestStatesAsync();
        await rig.PostToProxmoxAsync("/nodes/pve3/qemu/104/status/suspend", ("todisk", "1"));
        await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.All[0], v =>
            v.Guests.Any(g => g is { Vmid: 104, Status: GuestStatus.Suspended, Lock: "suspended" })
        );
        await rig.AssertDeniedAsync(
            HttpStatusCode.Conflict,
            "DENY_STATE",
            """{"tool":"resume_vm","args":{"guest":104}}"""
        );
        Assert.Contains(
            "The VM is hibernated and will resume from its saved state.",
            await GetWarningsAsync(rig, "start_vm", new { guest = 104 })
        );
        var (_, bulk) = await rig.CallAsync(
            "bulk_guests",
            new { action = "start", selector = new { names = new[] { 104 } } },
            dryRun: true
        );
        Assert.Contains(
            "ci (104) on pve3",
            bulk.GetProperty("plan").GetProperty("changes").ToString(),
            StringComparison.Ordinal
        );

        await rig.RunAsync("start_vm", new { guest = 104 });

        Assert.Equal(before, await rig.GetGuestStatesAsync());
        Assert.False(
            (await rig.GetFromProxmoxAsync("/nodes/pve3/qemu/104/status/current")).TryGetProperty("lock", out _)
        );
    }

    [Theory]
    [InlineData(100, false, "HA WILL FORCE STOP")] // managed by HA, which always forces the stop
    [InlineData(102, false, null)]
    [InlineData(102, true, "it will be powered off")]
    public async Task Plan_warns_if_a_shutdown_can_end_in_a_forced_stop(int vmid, bool force, string? expected)
    {
        var rig = await shared.GetToolRigAsync();
        var warnings = await GetWarningsAsync(
            rig,
            "shutdown_vm",
            new
            {
                guest = vmid,
                timeout_s = 90,
                force_after_timeout = force,
            }
        );
        if (expected is null)
        {
            Assert.DoesNotContain(warnings, w => w.Contains("unsaved data", StringComparison.OrdinalIgnoreCase));
        }
        else
        {
            Assert.Contains(warnings, w =>
                w.Contains(expected, StringComparison.Ordinal) && w.Contains("90 s", StringComparison.Ordinal)
            );
        }
    }

    private static async Task<IReadOnlyList<string>> GetWarningsAsync(ToolRig rig, string tool, object args) =>
        [
            .. (await rig.PreviewAsync(tool, args))
                .Answer.GetProperty("plan")
                .GetWarningTexts()
                .EnumerateArray()
                .Select(w => w.GetString()!),
        ];

    [Theory]
    [InlineData("""{"tool":"start_vm","args":{"guest":104}}""")]
    [InlineData("""{"tool":"start_vm","args":{"guest":106}}""")]
    [InlineData("""{"tool":"start_vm","args":{"guest":900}}""")]
    [InlineData("""{"tool":"stop_vm","args":{"guest":105},"confirmed":true}""")]
    [InlineData("""{"tool":"stop_container","args":{"guest":104},"confirmed":true}""")]
    [InlineData("""{"tool":"resume_vm","args":{"guest":104}}""")]
    public async Task Actions_that_the_guest_state_does_not_allow_are_refused(string body)
    {
        var rig = await shared.GetToolRigAsync();
        await rig.AssertDeniedAsync(HttpStatusCode.Conflict, "DENY_STATE", body);
    }
}
