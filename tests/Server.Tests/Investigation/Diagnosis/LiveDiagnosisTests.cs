using System.Net;
using System.Text.Json;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Tests.Monitoring;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Investigation.Diagnosis;

/// <summary>Tests the path that the scenarios skip: from a fault in the simulator to what the user reads.</summary>
[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class LiveDiagnosisTests
{
    [Theory]
    [InlineData(true, "kvm")]
    [InlineData(false, "systemd")]
    public async Task The_incident_and_the_chat_name_an_out_of_memory_kill(bool isVm, string process)
    {
        await using var rig = await RemediationRig.StartAsync(
            level: 1,
            settings: [("Investigation:Automatic", "true")]
        );
        var guest = rig.Snapshot.View.Guests.First(g =>
            g is { Status: GuestStatus.Running, Vmid: >= 102 } && (g.Type is GuestType.Vm) == isVm
        );
        var vmid = guest.Vmid;
        var cause =
            $"{guest.Node} ran out of memory, and the kernel killed the process {process} of {guest.Name} ({vmid}).";
        await rig.FaultAsync("guest-oom-loop", $"{vmid}", ("seconds", "5"));

        var incident = await rig.WaitForIncidentAsync($"guest/{vmid}", i => i.LikelyCause is not null, step: 0.2);
        var answer = await AskAsync(rig.Tools, $"why did {guest.Name} crash?");

        Assert.Equal(cause, incident.LikelyCause);
        Assert.StartsWith(cause, answer, StringComparison.Ordinal);
        Assert.Contains("Out of memory: Killed process", answer, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_chat_names_the_guest_and_the_error_of_a_failed_backup_job()
    {
        const string error = "job failed with err -13 - Permission denied";
        await using var rig = await ToolRig.StartAsync();
        var guest = rig.Cluster.Clusters.Only!.Current.Guest(103)!;
        await rig
            .Cluster.Simulators[0]
            .AddFaultAsync(
                "backup-fail",
                "103",
                new Dictionary<string, string> { ["error"] = error },
                ToolRig.Cancellation
            );
        var upid = await rig.PostToProxmoxAsync($"/nodes/{guest.Node}/vzdump", ("all", "1"), ("storage", "nfs"));
        var statusPath = $"/nodes/{guest.Node}/tasks/{Uri.EscapeDataString(upid!)}/status";
        while ((await rig.GetFromProxmoxAsync(statusPath)).GetProperty("status").GetString() is "running")
        {
            await rig.AdvanceOneMinuteAsync();
        }

        Assert.Equal("job errors", (await rig.GetFromProxmoxAsync(statusPath)).GetProperty("exitstatus").GetString());
        foreach (var question in (string[])["why did the backup fail?", $"why did the backup of {guest.Name} fail?"])
        {
            var answer = await AskAsync(rig, question);

            Assert.StartsWith(
                $"The backup of {guest.Name} (103) failed. The error was: {error}.",
                answer,
                StringComparison.Ordinal
            );
            Assert.Contains("Next step: Check the storage's credentials", answer, StringComparison.Ordinal);
        }
    }

    private static async Task<string> AskAsync(ToolRig rig, string message)
    {
        var (status, answer) = await rig.SendAsync(JsonSerializer.Serialize(new { message }), path: "/api/chat");
        Assert.True(status is HttpStatusCode.OK, $"{status} {answer}");
        return answer.GetProperty("text").GetString()!;
    }
}
