using Jarvis.Integrations.LanguageModels;
using Jarvis.Server.Tests.Assistant.Chat;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Tests.Integrations.LanguageModels;

public sealed class RetryTests
{
    private static LlmReply Hello => new(new LlmBlock.Output("Hello."));

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("Claude", 429)]
    [InlineData("Claude", 529)]
    [InlineData("Claude", 500)]
    [InlineData("Qwen", 429)]
    [InlineData("Qwen", 503)]
    [InlineData("Qwen", 502)]
    public async Task A_transient_failure_is_retried_no_sooner_than_Retry_After(string name, int status)
    {
        await using var rig = await ProviderRig.StartAsync();
        rig.Llm.Add(new LlmReply { Status = status, RetryAfter = "7" }, new LlmReply { Status = status }, Hello);
        var request = rig.AskAsync(name);
        Assert.Equal(TimeSpan.FromSeconds(7), await rig.Time.AdvanceToNextTimerAsync());
        Assert.InRange(await rig.Time.AdvanceToNextTimerAsync(), TimeSpan.FromSeconds(0.5), TimeSpan.FromSeconds(1));
        Assert.Equal("Hello.", (await request).Text);
        Assert.Equal(3, rig.Llm.Requests.Count);
    }

    [Theory]
    [InlineData("Claude")]
    [InlineData("Qwen")]
    public async Task J06_retries_stop_at_the_attempt_limit(string name)
    {
        await using var rig = await ProviderRig.StartAsync();
        rig.Llm.Add(
            new LlmReply { Status = 529 },
            new LlmReply { Status = 529 },
            new LlmReply { Status = 529, ErrorMessage = "Overloaded" },
            Hello
        );
        var request = rig.AskExpectingFailureAsync(name);
        await rig.Time.AdvanceToNextTimerAsync();
        await rig.Time.AdvanceToNextTimerAsync();
        var failed = await request;
        Assert.Equal((ProviderErrorKind.Busy, 529), (failed.Kind, failed.Status));
        Assert.Equal($"{name} is overloaded (HTTP 529): Overloaded", failed.Message);
        Assert.Equal(3, rig.Llm.Requests.Count);
    }

    [Fact]
    public async Task A_provider_with_a_long_Retry_After_is_skipped_immediately()
    {
        await using var rig = await ProviderRig.StartAsync();
        rig.Llm.Add(new LlmReply { Status = 429, RetryAfter = "60" });
        Assert.Equal(TimeSpan.FromSeconds(60), (await rig.AskExpectingFailureAsync("Claude")).RetryAfter);
        Assert.NotNull((await rig.GetEntryAsync("Claude")).SkipReason);
        rig.Time.Advance(TimeSpan.FromSeconds(59));
        Assert.NotNull((await rig.GetEntryAsync("Claude")).SkipReason);
        rig.Time.Advance(TimeSpan.FromSeconds(1));
        Assert.Null((await rig.GetEntryAsync("Claude")).SkipReason);
    }

    [Theory]
    [InlineData("Claude", 400)]
    [InlineData("Claude", 404)]
    [InlineData("Qwen", 413)]
    [InlineData("Qwen", 307)]
    public async Task A_permanent_failure_is_not_retried(string name, int status)
    {
        await using var rig = await ProviderRig.StartAsync();
        rig.Llm.Add(new LlmReply { Status = status }, Hello);
        Assert.Equal(
            (ProviderErrorKind.Refused, status),
            await rig.AskExpectingFailureAsync(name) is var e ? (e.Kind, e.Status) : default
        );
        Assert.Single(rig.Llm.Requests);
        Assert.Null((await rig.GetEntryAsync(name)).SkipReason);
    }

    [Theory]
    [InlineData("Claude")]
    [InlineData("Qwen")]
    public async Task A_request_is_not_retried_once_output_was_streamed(string name)
    {
        await using var rig = await ProviderRig.StartAsync();
        var model = (await rig.GetEntryAsync(name)).Card!.Id;
        var stream = System.Text.Encoding.UTF8.GetString(LlmStreamEncoder.Encode(Hello, name == "Claude", model));
        var text = "";
        rig.Llm.Add(
            Hello with
            {
                CutAt =
                    stream.IndexOf("\n\n", stream.IndexOf("Hello.", StringComparison.Ordinal), StringComparison.Ordinal)
                    + 2,
                EndsCleanly = true,
            },
            Hello
        );
        await Assert.ThrowsAsync<ProviderException>(async () =>
        {
            await foreach (
                var update in (await rig.GetClientAsync(name)).GetStreamingResponseAsync(
                    [new(ChatRole.User, "hi")],
                    null,
                    Cancellation
                )
            )
            {
                text += update.Text;
            }
        });
        Assert.Equal("Hello.", text);
        Assert.Single(rig.Llm.Requests);
    }

    [Theory]
    [InlineData("Claude")]
    [InlineData("Qwen")]
    public async Task A_stream_interrupted_before_any_output_is_retried(string name)
    {
        await using var rig = await ProviderRig.StartAsync();
        rig.Llm.Add(Hello with { CutAt = 20 }, Hello);
        var request = rig.AskAsync(name);
        await rig.Time.AdvanceToNextTimerAsync();
        Assert.Equal("Hello.", (await request).Text);
    }

    [Fact]
    public async Task An_overload_error_in_the_stream_is_retried()
    {
        await using var rig = await ProviderRig.StartAsync();
        rig.Llm.Add(
            new LlmReply
            {
                RawStream =
                    "event: error\ndata: {\"type\":\"error\",\"error\":{\"type\":\"overloaded_error\",\"message\":\"Overloaded\"}}\n\n",
            },
            Hello
        );
        var request = rig.AskAsync("Claude");
        await rig.Time.AdvanceToNextTimerAsync();
        Assert.Equal("Hello.", (await request).Text);
    }

    [Fact]
    public async Task Cancellation_ends_the_retry_delay()
    {
        await using var rig = await ProviderRig.StartAsync();
        rig.Llm.Add(new LlmReply { Status = 529, RetryAfter = "15" });
        using var cancellation = new CancellationTokenSource();
        var request = (await rig.GetClientAsync("Claude")).GetResponseAsync(
            [new(ChatRole.User, "hi")],
            null,
            cancellation.Token
        );
        await rig.Llm.WaitForRequestAsync();
        await cancellation.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => request);
    }
}
