using Jarvis.Server.Tests.Assistant.Chat;
using Jarvis.Server.Tests.Assistant.Support;
using Jarvis.Server.Tests.Monitoring;
using static Jarvis.Server.Tests.Messaging.TelegramRig;

namespace Jarvis.Server.Tests.Messaging;

public sealed class TelegramRequestTests
{
    [Fact]
    public async Task A_models_request_goes_on_after_a_button_and_a_yes_and_each_plan_arrives_once()
    {
        await using var llm = await FakeLlm.StartAsync();
        var lab = await RemediationRig.StartAsync(
            level: 2,
            settings: [("Auth:AccessMinutes", "60"), .. await LlmRig.CreateSettingsAsync(llm)]
        );
        await using var rig = await ConnectAsync(lab, allowRedApprovals: true);
        llm.Add(
            new LlmReply(
                new LlmBlock.ToolCall("c1", "stop_vm", """{"guest":104}"""),
                new LlmBlock.ToolCall("c2", "start_vm", """{"guest":105}""")
            ),
            new LlmReply(new LlmBlock.Output("The swap is complete."))
        );

        var first = await rig.AskAsync(Admin, "swap the build box for the reserve one", "Approval needed (RED)");
        await rig.PressAsync(first, "Approve", "Approval needed (YELLOW)");
        await rig.AskAsync(Admin, "yes", "Confirmed: start spare");
        await rig.ReceiveAsync(Admin, "The swap is complete.");

        Assert.Equal(["start_vm", "stop_vm"], rig.GetRuns().Select(run => run.Tool).Order());
        Assert.Equal(2, rig.Api.Messages.Count(m => m.Text.StartsWith(PlanHeading, StringComparison.Ordinal)));
    }
}
