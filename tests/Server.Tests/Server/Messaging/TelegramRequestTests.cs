using Jarvis.Server.Tests.Assistant.Chat;
using Jarvis.Server.Tests.Monitoring.Problems;
using static Jarvis.Server.Tests.Server.Messaging.TelegramRig;

namespace Jarvis.Server.Tests.Server.Messaging;

[WithWorkers(WorkerGroups.Assistant)]
public sealed class TelegramRequestTests
{
    private static LlmBlock.ToolCall StopCi => new("c1", "stop_vm", """{"guest":104}""");

    private static LlmBlock.ToolCall StartSpare => new("c2", "start_vm", """{"guest":105}""");

    private static LlmBlock.Output Summary => new("The swap is complete.");

    [Fact]
    public async Task A_models_request_goes_on_after_a_button_and_a_yes_and_each_plan_arrives_once()
    {
        await using var llm = await FakeLlm.StartAsync();
        await using var rig = await StartWithModelAsync(llm);
        llm.Add(new LlmReply(StopCi), new LlmReply(StartSpare), new LlmReply(Summary));

        var first = await rig.AskAsync(Admin, "swap the build box for the reserve one", "Approval needed (RED)");
        await rig.PressAsync(first, "Approve", "Approval needed (YELLOW)");
        await rig.AskAsync(Admin, "yes", "Confirmed: start spare");
        await rig.ReceiveAsync(Admin, "The swap is complete.");

        Assert.Equal(["start_vm", "stop_vm"], rig.GetRuns().Select(run => run.Tool).Order());
        Assert.Equal(2, rig.Api.Messages.Count(m => m.Text.StartsWith(PlanHeading, StringComparison.Ordinal)));
    }

    [Fact]
    public async Task The_changes_of_one_response_need_one_button_and_are_reported_in_one_message()
    {
        await using var llm = await FakeLlm.StartAsync();
        await using var rig = await StartWithModelAsync(llm);
        llm.Add(new LlmReply(StopCi, StartSpare), new LlmReply(Summary));

        var plan = await rig.AskAsync(Admin, "swap the build box for the reserve one", "Approval needed (RED)");
        await rig.PressAsync(plan, "Approve", "The job is complete.");
        await rig.ReceiveAsync(Admin, "The swap is complete.");

        var texts = rig.Api.Messages.Select(message => message.Text).ToList();
        Assert.Single(texts, text => text.StartsWith(PlanHeading, StringComparison.Ordinal));
        var report = Assert.Single(texts, text => text.Contains("The job is complete.", StringComparison.Ordinal));
        Assert.Matches(@"\n1\. Stopped ci \(104\)\. Verified: .*\n2\. Started spare \(105\)\. Verified: ", report);
    }

    [Fact]
    public async Task A_hosted_model_reads_a_file_only_after_the_button_for_the_conversation()
    {
        const string Content = "client_max_body_size";
        const string File = """{"guest":100,"path":"/etc/nginx/conf.d/shop.conf"}""";
        await using var llm = await FakeLlm.StartAsync();
        await using var rig = await StartWithModelAsync(llm);
        llm.Add(new(new LlmBlock.ToolCall("c1", "read_file", File)), new(new LlmBlock.Output("It is 1 MB.")));

        var plan = await rig.AskAsync(Admin, "is the upload limit of the shop big enough for our photos", PlanHeading);

        Assert.Contains("read the content of files", plan.Text, StringComparison.Ordinal);
        Assert.DoesNotContain(Content, Assert.Single(llm.Requests).Text, StringComparison.Ordinal);
        await rig.PressAsync(plan, "Allow for this conversation", "It is 1 MB.");
        Assert.Contains(Content, llm.Requests.Last().Text, StringComparison.Ordinal);

        llm.Add(new(new LlmBlock.ToolCall("c2", "read_file", File)), new(new LlmBlock.Output("Still 1 MB.")));
        await rig.AskAsync(Admin, "is that limit of the shop still the same for our photos", "Still 1 MB.");
        Assert.Single(rig.Api.Messages, message => message.Text.StartsWith(PlanHeading, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Two_steps_without_a_model_need_one_button()
    {
        await using var llm = await FakeLlm.StartAsync();
        await using var rig = await StartWithModelAsync(llm);

        var plan = await rig.AskAsync(Admin, "stop ci, then start spare", "Approval needed (RED)");
        await rig.PressAsync(plan, "Approve", "2. Started spare (105).");

        Assert.Empty(llm.Requests);
    }

    private static async Task<TelegramRig> StartWithModelAsync(FakeLlm llm)
    {
        var lab = await RemediationRig.StartAsync(
            level: 2,
            settings: [("Auth:AccessMinutes", "60"), .. await LlmRig.CreateSettingsAsync(llm)]
        );
        return await ConnectAsync(lab, allowRedApprovals: true);
    }
}
