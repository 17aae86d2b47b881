using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Server.Tests.Monitoring.Problems;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Integrations.Clusters;

[WithWorkers(WorkerGroups.AllButMonitor)]
public sealed class TaskExplanationTests
{
    [Fact]
    public async Task The_log_and_the_tool_explain_a_failure_from_the_whole_log()
    {
        await using var rig = await ToolRig.StartAsync();
        var simulator = rig.Cluster.Simulators[0];
        var progress = Enumerable.Repeat("copying", 600).ToList();
        var locked = PatrolTests.RunTask(
            simulator,
            "qmigrate",
            "migration aborted",
            [.. progress, "ERROR: VM is locked (backup)", .. progress]
        );
        var unknown = PatrolTests.RunTask(simulator, "qmigrate", "migration aborted", "copying", "frob: cannot frob");
        var succeeded = PatrolTests.RunTask(simulator, "qmigrate", null, "ERROR: VM is locked (backup)");

        var explanation = await ReadAsync(locked);
        var guess = await ReadAsync(unknown);

        Assert.Contains("lock", explanation.GetProperty("cause").GetString(), StringComparison.Ordinal);
        Assert.Equal("Unlock guest db (102)", explanation.GetProperty("fix").GetProperty("description").GetString());
        var result = await rig.ReadAsync("get_task_log", new { upid = locked });
        Assert.Equal(
            explanation.GetProperty("line").GetString(),
            result.GetProperty("explanation").GetProperty("line").GetString()
        );
        Assert.Equal(
            ("frob: cannot frob", null),
            (guess.GetProperty("line").GetString(), guess.GetProperty("cause").GetString())
        );
        Assert.Equal(JsonValueKind.Null, (await ReadAsync(succeeded)).ValueKind);

        async Task<JsonElement> ReadAsync(string upid) =>
            (await rig.Cluster.RequestAsync($"/api/clusters/lab1/tasks/{Uri.EscapeDataString(upid)}/log")).GetProperty(
                "explanation"
            );
    }

    [Fact]
    public async Task A_failed_shutdown_offers_Stop_only_until_the_VM_has_stopped()
    {
        await using var rig = await ToolRig.StartAsync();
        var failed = PatrolTests.RunTask(rig.Cluster.Simulators[0], "qmshutdown", "VM quit/powerdown failed");

        Assert.Equal("stop_vm", (await ReadFixAsync()).GetProperty("tool").GetString());

        await rig.RunAsync("stop_vm", new { guest = 102 }, confirmed: true);
        Assert.Equal(JsonValueKind.Null, (await ReadFixAsync()).ValueKind);

        async Task<JsonElement> ReadFixAsync()
        {
            var log = await rig.Cluster.RequestAsync($"/api/clusters/lab1/tasks/{Uri.EscapeDataString(failed)}/log");
            return log.GetProperty("explanation").GetProperty("fix");
        }
    }

    [Fact]
    public async Task A_failed_action_has_the_explanation_and_the_health_endpoint_names_a_broken_entry()
    {
        await using var rig = await ToolRig.StartAsync();
        var path = rig.Cluster.Server.Services.GetRequiredService<DataFolder>().File(UserEntryFile.DefaultName);
        await File.WriteAllTextAsync(
            path,
            """
            - { id: broken, pattern: '(', appliesTo: [task], cause: C., nextStep: N., sample: x }
            - { id: widget, pattern: jammed, appliesTo: [backup], cause: It is jammed., nextStep: Free it., sample: jammed }
            """,
            ToolRig.Cancellation
        );
        var fault = new Dictionary<string, string> { ["error"] = "widget jammed" };
        await rig.Cluster.Simulators[0].AddFaultAsync("backup-fail", "103", fault, ToolRig.Cancellation);

        var (_, started) = await rig.CallAsync(
            "backup_guest",
            new { guest = 103, storage = "nfs" },
            respondAsync: true
        );
        var ended = await rig.WaitForRunAsync(started, TimeSpan.FromSeconds(5));

        Assert.Matches("job errors. It is jammed. Free it. Log: .*widget jammed", $"{ended.GetProperty("why")}");
        var check = (await rig.Cluster.RequestAsync("/api/health"))
            .GetProperty("checks")
            .EnumerateArray()
            .Single(item => item.GetProperty("name").GetString() == "known-errors");
        Assert.StartsWith(
            $"{path}, line 1: entry 'broken': the pattern is not",
            check.GetProperty("description").GetString(),
            StringComparison.Ordinal
        );
    }
}
