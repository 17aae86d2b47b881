using System.ComponentModel;
using System.Net;
using System.Text.Json;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>A tool that the parser knows nothing about is reachable through its examples and its schema alone.</summary>
[WithWorkers(WorkerGroups.Assistant)]
public sealed class NewToolChatTests
{
    [Fact]
    public async Task A_new_read_runs_and_a_new_change_is_only_offered()
    {
        var fans = new FanTools();
        await using var rig = new ToolRig
        {
            Cluster = await ClusterRig.StartAsync([1], [], builder =>
                builder.Services.AddSingleton(s =>
                    ToolCatalogue.Of(ToolDiscovery.ToolClasses.Select(s.GetRequiredService).Append(fans))
                )
            ),
        };

        var read = await AskAsync(rig, "how fast do the fans of pve2 spin?");
        var offer = await AskAsync(rig, "calibrate the fans of pve2 for 5 minutes");
        var confirmation = await AskAsync(rig, "yes", offer.GetProperty("sessionId").GetString());

        var text = read.GetProperty("text").GetString();
        var call = Assert.Single(read.GetProperty("tools").EnumerateArray());
        Assert.Equal(
            ("get_fan_speeds", "completed"),
            (call.GetProperty("name").GetString(), call.GetProperty("status").GetString())
        );
        Assert.EndsWith("I looked up “Fan speeds” (node: pve2).", text, StringComparison.Ordinal);
        Assert.Equal(
            """[{"tool":"calibrate_fans","args":{"node":"pve2","minutes":5},"dialogTitle":"Calibrate fans: pve2"}]""",
            offer.GetProperty("proposals").GetRawText()
        );
        Assert.Empty(offer.GetProperty("tools").EnumerateArray());
        Assert.Empty(confirmation.GetProperty("tools").EnumerateArray());
        Assert.Equal(0, fans.Calibrations);
    }

    private static async Task<JsonElement> AskAsync(ToolRig rig, string message, string? sessionId = null)
    {
        var (status, answer) = await rig.SendAsync(
            JsonSerializer.Serialize(new { message, sessionId }),
            path: "/api/chat"
        );
        Assert.Equal(HttpStatusCode.OK, status);
        return answer;
    }

    internal sealed record Fan(
        string Id,
        string Name,
        string Node,
        int Speed,
        [Unit(UnitKind.Percent)] double DutyPercent
    );

    internal sealed class FanTools
    {
        private readonly Fan _fan = new("f1", "Rear fan", "", 900, 40);

        public int Calibrations { get; private set; }

        [Tool(Tier.Green, Outside = false), Description("The speed of a node's fans.")]
        [Examples("how fast are the fans of {node}", "do the fans of {node} spin")]
        public Rows<Fan> GetFanSpeeds([Target(Kind.Node)] NodeName node) =>
            new([_fan with { Node = $"{node}" }], 0, []);

        [Tool(Tier.Yellow, Outside = false), Description("Calibrates a node's fans.")]
        [Examples("calibrate the fans of {node}", "calibrate the fans for {number} minutes")]
        public string CalibrateFans([Target(Kind.Node, Effect = Effect.Changes)] NodeName node, int minutes)
        {
            Calibrations++;
            return $"Calibrated {node} for {minutes} minutes.";
        }
    }
}
