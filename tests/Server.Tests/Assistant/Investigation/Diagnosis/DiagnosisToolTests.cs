using System.Text.Json;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Assistant.Investigation;

[WithWorkers(WorkerGroups.Incidents)]
public sealed class DiagnosisToolTests
{
    [Fact]
    [CoversTools("diagnose")]
    public async Task Faults_of_a_live_cluster_are_diagnosed_and_a_healthy_guest_gets_the_list_of_checks()
    {
        await using var rig = await ToolRig.StartAsync();
        var healthy = await rig.ReadAsync("diagnose", new { target = "guest/101", symptom = "stopped" });
        Assert.Equal("No cause found.", healthy.GetProperty("summary").GetString());
        var sources = healthy
            .GetProperty("checked")
            .EnumerateArray()
            .Select(s => s.GetProperty("name").GetString()!)
            .ToList();
        Assert.Contains("change timeline", sources);
        Assert.Contains(sources, name => name.StartsWith("journal of ", StringComparison.Ordinal));

        await AddFaultAsync(rig, "guest-crash", "101", []);
        await AddFaultAsync(rig, "stale-lock", "102", []);
        await AddFaultAsync(rig, "smart-fail", "pve1", new() { ["disk"] = "/dev/sdb" });
        await rig.AdvanceOneMinuteAsync();

        AssertCause(
            "process-crash",
            "(101)",
            await rig.ReadAsync("diagnose", new { target = "guest/101", symptom = "stopped" })
        );
        AssertCause(
            "stale-lock",
            "'backup'",
            await rig.ReadAsync("diagnose", new { target = "guest/102", symptom = "locked" })
        );
        AssertCause(
            "failing-disk",
            "/dev/sdb",
            await rig.ReadAsync("diagnose", new { target = "node/pve1", symptom = "storage_error" })
        );
        Assert.Contains(
            "There is no guest '999'",
            await rig.GetErrorAsync("diagnose", new { target = "guest/999" }),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_complaint_about_a_stopped_guest_is_answered_with_its_stop()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.RunAsync("shutdown_container", new { guest = 101 }, confirmed: true);
        await rig.AdvanceOneMinuteAsync();

        foreach (var symptom in (string[])["unreachable", "slow", "service_down", "stopped"])
        {
            var idle = await rig.ReadAsync("diagnose", new { target = "guest/105", symptom });
            var shutDown = await rig.ReadAsync("diagnose", new { target = "guest/101", symptom });

            Assert.Equal("spare (105) is stopped. No cause found.", idle.GetProperty("summary").GetString());
            Assert.Matches(
                @"^No fault was found: \S+!\S+ requested the stop of dns \(101\)\.$",
                shutDown.GetProperty("summary").GetString()
            );
        }
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_healthy_cluster_has_no_cause_for_any_complaint_and_a_duplicate_address_is_measured()
    {
        await using var rig = await ToolRig.StartAsync();
        foreach (var target in (string[])["guest/100", "guest/101", "guest/103", "guest/104", "node/pve1"])
        {
            foreach (var symptom in (string[])["unspecified", "slow", "frozen", "unreachable"])
            {
                var result = await rig.ReadAsync("diagnose", new { target, symptom });
                Assert.Equal("No cause found.", result.GetProperty("summary").GetString());
                Assert.Contains(
                    ", usually ",
                    result.GetProperty("measurements").GetRawText(),
                    StringComparison.Ordinal
                );
            }
        }

        var arguments = new
        {
            guest = "cache",
            device = "net0",
            ip_address = "10.0.0.25/24",
            gateway = "10.0.0.1",
        };
        await rig.WaitForRunAsync(await rig.ApproveAsync("set_network_interface", arguments), TimeSpan.FromSeconds(1));
        // Jarvis itself refuses to give out the address a second time.
        await rig.PutToProxmoxAsync(
            "/nodes/pve1/lxc/101/config",
            ("net0", "name=eth0,bridge=vmbr0,ip=10.0.0.25/24,gw=10.0.0.1")
        );

        await rig.AdvanceOneMinuteAsync();
        var conflict = await rig.ReadAsync("diagnose", new { target = "guest/103", symptom = "unreachable" });
        AssertCause("network-error", "dns (101) have the same IP address", conflict);
        Assert.Contains("10.0.0.25", conflict.GetProperty("changes").GetRawText(), StringComparison.Ordinal);
    }

    private static void AssertCause(string cause, string mention, JsonElement result)
    {
        Assert.Equal(cause, result.GetProperty("cause").GetString());
        Assert.Contains(mention, result.GetProperty("summary").GetString(), StringComparison.Ordinal);
        Assert.NotEmpty(result.GetProperty("evidence").EnumerateArray());
    }

    private static Task<string> AddFaultAsync(
        ToolRig rig,
        string kind,
        string target,
        Dictionary<string, string> parameters
    ) => rig.Cluster.Simulators[0].AddFaultAsync(kind, target, parameters, ToolRig.Cancellation);
}
