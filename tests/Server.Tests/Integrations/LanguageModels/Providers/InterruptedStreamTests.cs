using Jarvis.Integrations.LanguageModels;
using Jarvis.Server.Tests.Assistant.Chat;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Tests.Integrations.LanguageModels;

/// <summary>A stream that is interrupted at any position yields either an exception or the complete response.</summary>
public sealed class InterruptedStreamTests
{
    private static LlmReply Recorded =>
        new(
            new LlmBlock.Output("I see."),
            new LlmBlock.ToolCall("toolu_1", "start_guest", """{"vmid":101}"""),
            new LlmBlock.ToolCall("toolu_2", "start_guest", """{"vmid":102}""")
        );

    // An aborted connection is slower to simulate than a clean end and easier to detect, so test fewer positions.
    private const int AbortStep = 5;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("Claude", true)]
    [InlineData("Claude", false)]
    [InlineData("Qwen", true)]
    [InlineData("Qwen", false)]
    public async Task A12_a_stream_cut_at_any_byte_fails_or_is_complete(string name, bool endsCleanly)
    {
        await using var rig = await ProviderRig.StartAsync(
            ("Agent:Attempts", "1"),
            ("Agent:DailyUsd", "10000"),
            ("Agent:MonthlyUsd", "100000")
        );
        var bytes = LlmStreamEncoder.Encode(Recorded, name == "Claude", "m").Length;
        var client = await rig.GetClientAsync(name);
        var (failedCount, completeCount) = (0, 0);
        var step = Sampling.GetStep(7) * (endsCleanly ? 1 : AbortStep);
        for (var position = bytes; position >= 0; position -= step)
        {
            rig.Llm.Add(Recorded with { CutAt = position, EndsCleanly = endsCleanly });
            List<ChatResponseUpdate> updates = [];
            var failure = await Record.ExceptionAsync(async () =>
            {
                await foreach (
                    var update in client.GetStreamingResponseAsync(
                        [new(ChatRole.User, "go")],
                        ProviderRig.CreateToolOptions(),
                        Cancellation
                    )
                )
                {
                    updates.Add(update);
                }
            });
            var calls = updates.SelectMany(u => u.Contents).OfType<FunctionCallContent>().ToList();
            if (failure is not null)
            {
                Assert.True(
                    failure is ProviderException { Kind: ProviderErrorKind.Cut or ProviderErrorKind.Down },
                    $"{position}: {failure}"
                );
                Assert.Empty(calls);
                failedCount++;
                continue;
            }

            Assert.Equal(["toolu_1", "toolu_2"], calls.Select(c => c.CallId));
            Assert.All(calls, c => Assert.NotNull(RawArguments.GetBytes(c)));
            Assert.Equal("I see.", updates.ToChatResponse().Text);
            completeCount++;
        }

        Assert.True(
            failedCount > bytes / 2 / step && (completeCount > 0 || !endsCleanly),
            $"{failedCount} of {bytes} failed, {completeCount} were complete"
        );
    }

    [Theory]
    [InlineData("Claude", "event: message_start\ndata: {\"type\":\"message_start\",\"mess\n\n")]
    [InlineData("Claude", "<html>gateway</html>")]
    [InlineData("Claude", "")]
    [InlineData("Claude", "event: message_stop\ndata: {\"type\":\"message_stop\"}\n\n")]
    [InlineData("Qwen", "data: {\"choices\":[{\"delta\n\n")]
    [InlineData("Qwen", "<html>gateway</html>")]
    [InlineData("Qwen", "data: [DONE]\n\n")]
    [InlineData("Qwen", "data: {\"error\":{\"message\":\"out of memory\"}}\n\n")]
    [InlineData(
        "Qwen",
        "data: {\"error\":{\"message\":\"gone\"},\"choices\":[{\"delta\":{\"content\":\"I\"},\"finish_reason\":\"error\"}]}\n\ndata: [DONE]\n\n"
    )]
    [InlineData("Qwen", "data: {\"choices\":[{\"delta\":{\"content\":\"I\"},\"finish_reason\":\"\"}]}\n\n")]
    public async Task J06_a_malformed_stream_is_reported(string name, string rawStream)
    {
        await using var rig = await ProviderRig.StartAsync(("Agent:Attempts", "1"));
        rig.Llm.Add(new LlmReply { RawStream = rawStream });
        var failure = await rig.AskExpectingFailureAsync(name);
        Assert.Equal(ProviderErrorKind.Cut, failure.Kind);
        Assert.StartsWith($"{name}'s response was interrupted", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_web_page_is_reported_as_a_wrong_address()
    {
        await using var rig = await ProviderRig.StartAsync(("Agent:Attempts", "1"));
        rig.Llm.Add(new LlmReply { RawStream = "<html>Sign in</html>", ContentType = "text/html" });
        var failure = await rig.AskExpectingFailureAsync("Qwen");
        Assert.EndsWith(
            "answered with a web page instead of a model's response. Check the address of Qwen.",
            failure.Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task An_oversized_response_is_aborted()
    {
        await using var rig = await ProviderRig.StartAsync(("Agent:Attempts", "1"));
        rig.Llm.Add(new LlmReply { RawStream = $"data: {new string('x', 17 * 1024 * 1024)}\n\n" });
        Assert.Contains(
            "exceeded 16 MiB",
            (await rig.AskExpectingFailureAsync("Qwen")).Message,
            StringComparison.Ordinal
        );
    }
}
