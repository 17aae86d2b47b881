using System.Text.Json;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>Checks which provider answers, with a paid model (Claude) and a free one (Qwen).</summary>
[WithWorkers(WorkerGroups.Incidents)]
public sealed class ResponderChatTests
{
    [Fact]
    public async Task A_model_keeps_its_follow_ups_and_the_built_in_assistant_takes_only_whole_messages()
    {
        await using var rig = await LlmRig.StartAsync();
        rig.Llm.Add(Say("Nothing happened."), Say("Which list do you want?"), Say("There are none."));

        var answer = await rig.AskAsync("what happened last night? anything I need to do?");
        Assert.Equal("Claude", GetProvider(answer));
        Assert.Equal("Claude", GetProvider(await rig.AskAsync("do db too", answer)));
        Assert.Equal("Claude", GetProvider(await rig.AskAsync("the stopped guests", answer)));
        Assert.Equal("built-in", GetProvider(await rig.AskAsync("is vm 104 running?", answer)));
        Assert.Equal("built-in", GetProvider(await rig.AskAsync("do db too", answer)));
    }

    [Theory]
    [InlineData("Claude", "/v1/messages")]
    [InlineData("Qwen", "/v1/chat/completions")]
    public async Task An_investigation_gets_the_strongest_model_unless_a_free_one_requests_it(
        string provider,
        string path
    )
    {
        await using var rig = await LlmRig.StartAsync();
        rig.Llm.Add(
            new LlmReply(new LlmBlock.ToolCall("c1", "investigate", """{"guest":104}""")),
            Say("""{"cause":null}"""),
            Say("I found no cause.")
        );

        await rig.AskAsync("why is vm 104 slow?", provider: provider);

        Assert.Equal([path, path, path], rig.Llm.Requests.Select(request => request.Path));
    }

    private static LlmReply Say(string text) => new(new LlmBlock.Output(text));

    private static string? GetProvider(JsonElement answer) => answer.GetProperty("provider").GetString();
}
