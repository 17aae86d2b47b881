using System.Net;
using System.Text.Json;
using Jarvis.Assistant.Investigation;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Events;
using Jarvis.Server.Tests.Monitoring.Problems;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Assistant.Investigation;

/// <summary>Tests the path that the scenarios skip: from a fault in the simulator to what the user reads.</summary>
[Trait(TestLevel.Name, TestLevel.Full)]
[WithWorkers(WorkerGroups.Incidents | WorkerGroups.Assistant)]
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
        Assert.Contains("Open problem", answer, StringComparison.Ordinal);
        Assert.StartsWith(cause, answer, StringComparison.Ordinal);
        Assert.Contains("Out of memory: Killed process", answer, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_advice_for_a_lost_share_names_the_guest_that_provides_it()
    {
        await using var rig = await RemediationRig.StartAsync(level: 1);
        var host = await rig.AddHomeLabAsync("home", level: 1);
        var cluster = rig.Cluster.Clusters.Find("home")!;
        await host.AddFaultAsync(
            "storage-offline",
            "nas",
            new Dictionary<string, string>(),
            RemediationRig.Cancellation
        );
        await rig.WaitUntilAsync(
            () => cluster.Current.Storage("nas")!.Status is not StorageStatus.Available,
            "the fault"
        );

        var diagnosis = await rig.Tools.ReadAsync("diagnose", new { target = "storage/nas", cluster = "home" });

        Assert.Matches(@"Check that nas \(\d+\), which is the server 192\.168\.10\.20, can be reached", $"{diagnosis}");
    }

    [Fact]
    public async Task The_chat_names_the_guest_and_the_error_of_a_failed_backup_job()
    {
        const string error = "the flux capacitor is not charged";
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
            Assert.DoesNotContain("Next step", answer, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task The_chat_the_timeline_and_the_event_log_agree_on_a_reboot_by_Jarvis()
    {
        const string summary = "pve2 was rebooted at the request of Jarvis, for admin";
        await using var rig = await ToolRig.StartAsync();
        await rig.SetKeywordAsync();
        await rig.WaitForRunAsync(
            await rig.ApproveAsync("reboot_node", new { node = "pve2" }),
            TimeSpan.FromSeconds(2)
        );
        await rig.AdvanceOneMinuteAsync();
        var services = rig.Cluster.Server.Services;
        var cluster = rig.Cluster.Clusters.Only!;

        var answer = await AskAsync(rig, "why did pve2 reboot?");
        await services.GetRequiredService<ConfigRecorder>().RecordBootsAsync(cluster, ToolRig.Cancellation);
        await services.GetRequiredService<RebootRecorder>().RecordNextAsync(cluster, ToolRig.Cancellation);
        await services.GetRequiredService<RebootRecorder>().RecordNextAsync(cluster, ToolRig.Cancellation);
        await rig.AdvanceOneMinuteAsync();
        var timeline = await rig.Cluster.RequestAsync("/api/clusters/lab1/changes?node=pve2");
        var events = await services
            .GetRequiredService<EventLog>()
            .ReadAsync(new() { Type = "node.reboot-classified" }, ToolRig.Cancellation);

        Assert.Contains("Recently run by Jarvis:\n- “Reboot node”", answer, StringComparison.Ordinal);
        Assert.StartsWith(summary, answer, StringComparison.Ordinal);
        Assert.Contains($"Node {summary}", timeline.GetRawText(), StringComparison.Ordinal);
        Assert.Equal($"Node {summary}.", Assert.Single(events.Items).Event.Summary);
    }

    [Fact]
    public async Task A_kill_of_hours_ago_is_found_and_the_result_states_the_period()
    {
        await using var rig = await RemediationRig.StartAsync(level: 1, settings: [("Auth:AccessMinutes", "60")]);
        await rig.FaultAsync(
            "journal-line",
            "pve2",
            ("text", "oom-kill:constraint=CONSTRAINT_MEMCG,task_memcg=/lxc/103/ns/app.service,task=java,pid=70,uid=0")
        );
        await rig.FastForwardAsync(TimeSpan.FromMinutes(45));

        var answer = await AskAsync(rig.Tools, "what is wrong with cache?");

        Assert.Contains("cache (103) reached its memory limit", answer, StringComparison.Ordinal);
        Assert.Matches(@"This happened 4\d minutes ago", answer);
        var journal = (await rig.Tools.ReadAsync("diagnose", new { target = "guest/103" }))
            .GetProperty("checked")
            .EnumerateArray()
            .Single(source => source.GetProperty("name").GetString() is "journal of pve2");
        var period = journal.GetProperty("until").GetDateTimeOffset() - journal.GetProperty("from").GetDateTimeOffset();
        Assert.Equal(24, (int)period.TotalHours);
    }

    [Fact]
    public async Task A_change_inside_a_guest_is_listed_and_is_the_likely_cause_of_its_failed_service()
    {
        await using var rig = await RemediationRig.StartAsync(
            level: 1,
            settings: [("Investigation:Automatic", "true")]
        );
        var settings = new
        {
            name = "Runner",
            kind = "systemd",
            target = "runner",
        };
        await rig.SendAsync(
            HttpMethod.Post,
            "/api/service-checks",
            new { vmid = 104, settings },
            HttpStatusCode.Created
        );
        await rig.Tools.SetKeywordAsync();
        var change = new
        {
            guest = "ci",
            title = "Tune the runner",
            script = "true",
            compare = false,
        };
        await rig.Tools.WaitForRunAsync(await rig.Tools.ApproveAsync("change_guest", change), TimeSpan.FromSeconds(1));
        await rig.FaultAsync("guest-service-down", "104");

        await rig.WaitForIncidentAsync("guest/104", i => i.LikelyCause is not null);

        Assert.Matches(
            "(?s)the change of files or software that Jarvis ran on ci.*Applied “Tune the runner”",
            await AskAsync(rig.Tools, "why is ci down?")
        );
    }

    [Fact]
    public async Task A_failing_service_check_is_named_and_its_incident_is_diagnosed()
    {
        await using var rig = await RemediationRig.StartAsync(
            level: 1,
            settings: [("Investigation:Automatic", "true")]
        );
        var settings = new
        {
            name = "Runner",
            kind = "systemd",
            target = "runner",
        };
        await rig.SendAsync(
            HttpMethod.Post,
            "/api/service-checks",
            new { vmid = 104, settings },
            HttpStatusCode.Created
        );
        await rig.Tools.SetKeywordAsync();
        var command = await rig.Tools.ApproveAsync("execute_in_guest", new { guest = "ci", command = "true" });
        await rig.Tools.WaitForRunAsync(command, TimeSpan.FromSeconds(1));
        await rig.FaultAsync("guest-service-down", "104");

        var incident = await rig.WaitForIncidentAsync("guest/104", i => i.LikelyCause is not null);
        var answer = await AskAsync(rig.Tools, "why is ci down?");

        Assert.Contains(
            "the shell command that Jarvis ran on ci (104)",
            incident.LikelyCause,
            StringComparison.Ordinal
        );
        Assert.Matches("(?s)Open problems:.*Runner.*Recently run by Jarvis:.*“Run shell command in guest”", answer);
        Assert.StartsWith(incident.LikelyCause!, answer, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_failing_replication_job_is_explained_from_its_log()
    {
        await using var rig = await RemediationRig.StartAsync(level: 1, settings: [("Auth:AccessMinutes", "60")]);
        await rig.FaultAsync("node-off", "pve3");
        await rig.FastForwardAsync(TimeSpan.FromMinutes(20));

        var result = await rig.Tools.ReadAsync(
            "diagnose",
            new { target = "guest/102", symptom = "replication_failed" }
        );

        Assert.StartsWith(
            "The replication of db (102) is failing.",
            result.GetProperty("summary").GetString(),
            StringComparison.Ordinal
        );
        Assert.NotEmpty(result.GetProperty("nextStep").GetString()!);
        Assert.Contains(
            "replication log on pve2",
            result.GetProperty("evidence").GetRawText(),
            StringComparison.Ordinal
        );
    }

    private static async Task<string> AskAsync(ToolRig rig, string message)
    {
        var (status, answer) = await rig.SendAsync(JsonSerializer.Serialize(new { message }), path: "/api/chat");
        Assert.True(status is HttpStatusCode.OK, $"{status} {answer}");
        return answer.GetProperty("text").GetString()!;
    }
}
