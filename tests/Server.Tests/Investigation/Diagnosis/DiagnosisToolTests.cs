using System.Text.Json;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Investigation.Diagnosis;

public sealed class DiagnosisToolTests
{
    [Fact]
    [CoversTools("diagnose")]
    public async Task Faults_of_a_live_cluster_are_diagnosed_and_a_healthy_guest_gets_the_list_of_checks()
    {
        await using var rig = await ToolRig.StartAsync();
        var healthy = await rig.ReadAsync("diagnose", new { target = "guest/101", symptom = "stopped" });
        Assert.Equal("No cause was found.", healthy.GetProperty("summary").GetString());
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
