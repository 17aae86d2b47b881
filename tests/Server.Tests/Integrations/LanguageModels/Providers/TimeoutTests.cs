using Jarvis.Integrations.LanguageModels;
using Jarvis.Server.Tests.Assistant.Chat;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Tests.Integrations.LanguageModels;

public sealed class TimeoutTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("Claude", "message_start\"")]
    [InlineData("Qwen", "")]
    public async Task The_first_token_times_out(string name, string pause)
    {
        await using var rig = await ProviderRig.StartAsync();
        rig.Llm.Add(new LlmReply(new LlmBlock.Output("Hello.")) { PauseAfter = pause });
        var request = rig.AskExpectingFailureAsync(name);
        await rig.Llm.WaitForRequestAsync();
        rig.Time.Advance(TimeSpan.FromSeconds(119.9));
        Assert.False(request.IsCompleted);
        rig.Time.Advance(TimeSpan.FromSeconds(0.1));
        var failed = await request;
        Assert.Equal(ProviderErrorKind.TimedOut, failed.Kind);
        Assert.Equal($"{name} did not start answering within 120 s (Agent:FirstTokenSeconds).", failed.Message);
        Assert.Single(rig.Llm.Requests);
        Assert.Equal(failed.Message, (await rig.GetEntryAsync(name)).SkipReason);
    }

    [Theory]
    [InlineData("Claude")]
    [InlineData("Qwen")]
    public async Task The_next_token_times_out_and_time_spent_by_the_reader_does_not_count(string name)
    {
        await using var rig = await ProviderRig.StartAsync();
        var reply = new LlmReply(new LlmBlock.Output("Hello. There is more."))
        {
            PauseAfter = name == "Claude" ? "\"Hello. \"}}\n\n" : "\"Hello. \"},\"finish_reason\":null}]}\n\n",
        };
        rig.Llm.Add(reply);
        await using var updates = (await rig.GetClientAsync(name))
            .GetStreamingResponseAsync([new(ChatRole.User, "hi")], null, Cancellation)
            .GetAsyncEnumerator(Cancellation);
        Assert.True(await updates.MoveNextAsync());
        Assert.Equal("Hello. ", updates.Current.Text);
        rig.Time.Advance(TimeSpan.FromHours(1));
        var next = updates.MoveNextAsync().AsTask();
        rig.Time.Advance(TimeSpan.FromSeconds(59));
        Assert.False(next.IsCompleted);
        rig.Time.Advance(TimeSpan.FromSeconds(1));
        Assert.Equal(
            $"{name} stopped responding: no output for 60 s (Agent:BetweenTokensSeconds).",
            (await Assert.ThrowsAsync<ProviderException>(() => next)).Message
        );
    }

    [Theory]
    [InlineData("Claude")]
    [InlineData("Qwen")]
    public async Task Cancellation_is_not_reported_as_a_timeout(string name)
    {
        await using var rig = await ProviderRig.StartAsync();
        rig.Llm.Add(new LlmReply(new LlmBlock.Output("Hello.")) { PauseAfter = "" });
        using var cancellation = new CancellationTokenSource();
        var request = (await rig.GetClientAsync(name)).GetResponseAsync(
            [new(ChatRole.User, "hi")],
            null,
            cancellation.Token
        );
        await rig.Llm.WaitForRequestAsync();
        await cancellation.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() =>
            request.WaitAsync(TestTimeout.Hang, Cancellation)
        );
        Assert.Null((await rig.GetEntryAsync(name)).SkipReason);
    }
}
