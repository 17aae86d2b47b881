using System.Text.Json;
using Jarvis.Assistant.Investigation;
using Jarvis.Safety;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.AI;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Assistant.Investigation;

[WithWorkers(WorkerGroups.Incidents)]
public sealed class InvestigationToolboxTests
{
    private const string Command = """{"guest":104,"command":"uptime"}""";

    [Fact]
    public async Task An_investigation_reads_inside_guests_within_the_rights_of_its_requester()
    {
        await using var rig = await ToolRig.StartAsync();
        var toolbox = rig.Cluster.Server.Services.GetRequiredService<InvestigationToolbox>();
        var automatic = InvestigationToolbox.CreateCaller("incident");
        var key = new Caller.McpClient
        {
            Role = Role.Operator,
            Key = "agent",
            Owner = "admin",
            Limit = Tier.Yellow,
        };
        var run = Start(automatic);

        await AssertStepAsync(InvestigationStepState.Completed, run, "inspect_guest", Command);
        Assert.True(run.Turn.Tainted);
        await AssertStepAsync(InvestigationStepState.Completed, run, "get_guest_updates", """{"guest":104}""");
        await AssertStepAsync(InvestigationStepState.Completed, run, "get_disks", """{"node":"pve1"}""");
        await AssertStepAsync(InvestigationStepState.Completed, run, "get_vms", "{}");
        await AssertStepAsync(InvestigationStepState.Completed, run, "get_lab_record", "{}");
        await AssertStepAsync(InvestigationStepState.Failed, run, "recall", """{"query":"nas"}""");
        await AssertStepAsync(InvestigationStepState.Refused, run, "investigate", "{}");
        await AssertStepAsync(InvestigationStepState.Refused, run, "wait_seconds", """{"seconds":1}""");
        await AssertStepAsync(InvestigationStepState.Refused, run, "refresh_vm_updates", """{"guest":104}""");
        await AssertStepAsync(InvestigationStepState.Refused, run, "start_vm", """{"guest":105}""");
        await AssertStepAsync(InvestigationStepState.Completed, Start(key), "inspect_guest", Command);
        foreach (
            var limited in (Caller[])
                [key with { Limit = Tier.Green }, key with { Role = Role.Viewer }, key with { Scope = ["investigate"] }]
        )
        {
            await AssertStepAsync(InvestigationStepState.Refused, Start(limited), "inspect_guest", Command);
        }

        Assert.Empty((await rig.Cluster.RequestAsync("/api/approvals")).EnumerateArray());

        await rig.SendAsync("""{"active":true}""", path: "/api/monitor/killswitch", method: HttpMethod.Put);
        await AssertStepAsync(InvestigationStepState.Refused, run, "inspect_guest", Command);
        await AssertStepAsync(InvestigationStepState.Completed, run, "get_disks", """{"node":"pve1"}""");

        InvestigationRun Start(Caller caller) =>
            new("incident", new("lab1", "guest/104", default), caller, rig.Cluster.Server.Time.GetUtcNow());

        async Task AssertStepAsync(InvestigationStepState expected, InvestigationRun owner, string tool, string json)
        {
            var arguments = JsonElement.Parse(json).EnumerateObject().ToDictionary(p => p.Name, p => (object?)p.Value);
            var call = new FunctionCallContent("c1", tool, arguments);
            var text = await rig.WithClockAsync(toolbox.ReadAsync(owner, call, 4_000, ToolRig.Cancellation));
            Assert.True(owner.Result.Steps[^1].State == expected, $"{tool}: {text}");
        }
    }
}
