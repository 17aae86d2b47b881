using Jarvis.Integrations.LanguageModels;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Assistant.Chat;

public sealed class TruncatedStreamChatTests(ITestOutputHelper output)
{
    private const int CutsPerSignIn = 50;

    private static readonly int Step = Sampling.GetStep(41);

    [Theory]
    [InlineData("Claude", true, false)]
    [InlineData("Claude", true, true)]
    [InlineData("Qwen", false, false)]
    public async Task A_stream_cut_at_any_position_runs_no_calls_and_the_conversation_continues(
        string provider,
        bool anthropic,
        bool endsCleanly
    )
    {
        await using var rig = await LlmRig.StartAsync(
            ("Agent:Attempts", "1"),
            ("Agent:DailyUsd", "10000"),
            ("Agent:MonthlyUsd", "100000")
        );
        var before = await rig.Tools.GetGuestStatesAsync();
        var fullReply = new LlmReply(
            new LlmBlock.Output("I start it. "),
            new LlmBlock.ToolCall("c1", "start_vm", """{"guest":105}"""),
            new LlmBlock.ToolCall("c2", "get_cluster_status", "{}")
        );
        var length = LlmStreamEncoder.Encode(fullReply, anthropic, "m").Length;
        var cuts = 0;
        for (var position = 1; position < length; position += Step, cuts++)
        {
            // The answers advance the clock, and all cuts together outlast an access token.
            if (cuts % CutsPerSignIn == CutsPerSignIn - 1)
            {
                rig.Tools.Cluster.Signed = await rig.Tools.Cluster.Server.SignInDirectlyAsync();
            }

            // A provider that failed would be skipped during its cooldown.
            ResetProviderHealth(rig);
            rig.Llm.Script.Clear();
            // The next provider answers if there was no output yet.
            rig.Llm.Add(
                fullReply with
                {
                    CutAt = position,
                    EndsCleanly = endsCleanly,
                },
                new LlmReply(new LlmBlock.Output("I am another."))
            );
            var answer = await rig.AskAsync("please start the thing that hums on Tuesdays", provider: provider);
            if (answer.GetProperty("tools").GetArrayLength() > 0)
            {
                // Only the end marker was cut off, after the provider had sent its finish reason.
                Assert.True(position > length * 0.8, $"cut at {position} of {length}: {answer}");
                Assert.Equal(2, answer.GetProperty("tools").GetArrayLength());
                break;
            }

            // A free model that the user chose does not fall back to a paid one.
            Assert.StartsWith("I ", answer.GetProperty("text").GetString(), StringComparison.Ordinal);
            ResetProviderHealth(rig);
            rig.Llm.Script.Clear();
            rig.Llm.Add(new LlmReply(new LlmBlock.Output("We go on.")));
            Assert.Equal(
                "We go on.",
                (await rig.AskAsync("tell me a tale", answer, provider: provider)).GetProperty("text").GetString()
            );
            Assert.Equal(before[105], (await rig.Tools.GetGuestStatesAsync())[105]);
        }

        output.WriteLine(
            $"{provider}: {cuts} cuts of {length} bytes, each answered in part or by another; nothing was run."
        );
        Assert.True(cuts > 10);
    }

    private static void ResetProviderHealth(LlmRig rig)
    {
        foreach (var provider in (string[])["Claude", "Qwen"])
        {
            rig.Tools.Cluster.Server.Services.GetRequiredService<ProviderHealth>().RecordSuccess(provider);
        }
    }
}
