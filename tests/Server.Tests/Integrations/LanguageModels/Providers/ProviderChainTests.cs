using System.Collections.Concurrent;
using System.Diagnostics;
using System.Diagnostics.Metrics;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Server.Tests.Assistant.Chat;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Tests.Integrations.LanguageModels;

/// <summary>
/// The provider order, the reasons for skipping a provider, and that no API key leaks on any of these paths.
/// </summary>
public sealed class ProviderChainTests
{
    private static LlmReply Hello => new(new LlmBlock.Output("Hello."));

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Claude_is_first_unless_another_provider_is_preferred()
    {
        await using var rig = await ProviderRig.StartAsync();
        Assert.Equal(["Claude", "Qwen"], (await rig.Chain.GetOrderedAsync([], "s", Cancellation)).Select(c => c.Name));
        Assert.Equal(
            ["Qwen", "Claude"],
            (await rig.Chain.GetOrderedAsync(["nobody", "qwen", "Qwen"], "s", Cancellation)).Select(c => c.Name)
        );
        Assert.All(await rig.Chain.GetOrderedAsync([], "s", Cancellation), c =>
            Assert.Equal(c.SkipReason is null, c.Client is not null)
        );
    }

    [Fact]
    public async Task A_key_can_be_added_without_a_restart()
    {
        await using var rig = await ProviderRig.StartAsync();
        await rig.WriteKeyAsync(" \n");
        var skipReason = (await rig.GetEntryAsync("Claude")).SkipReason!;
        Assert.StartsWith("Claude has no API key: there is no key in the file /", skipReason, StringComparison.Ordinal);
        rig.DeleteKey();
        Assert.Contains("cannot be read", (await rig.GetEntryAsync("Claude")).SkipReason, StringComparison.Ordinal);
        await rig.WriteKeyAsync("two lines\nof text");
        Assert.Contains(
            "must contain only the key, on one line",
            (await rig.GetEntryAsync("Qwen")).SkipReason,
            StringComparison.Ordinal
        );
        await rig.WriteKeyAsync($"{FakeLlm.Key}\n");
        rig.Llm.Add(Hello);
        Assert.Equal("Hello.", (await rig.AskAsync("Claude")).Text);
    }

    [Theory]
    [InlineData("Claude")]
    [InlineData("Qwen")]
    public async Task A_wrong_key_is_reported_but_never_shown(string name)
    {
        await using var rig = await ProviderRig.StartAsync();
        await rig.WriteKeyAsync("sk-wrong-but-secret-too");
        var failed = await rig.AskExpectingFailureAsync(name);
        Assert.Equal((ProviderErrorKind.Key, 401), (failed.Kind, failed.Status));
        Assert.Matches(
            $"^{name} rejected the API key \\(HTTP 401\\)\\. "
                + $"Check that the key in the file /.+/key is complete, still valid and allowed to use this model\\.$",
            failed.Message
        );
        Assert.Single(rig.Llm.Requests);
        Assert.Equal(failed.Message, (await rig.GetEntryAsync(name)).SkipReason);
        AssertSecretNotLeaked(rig, "sk-wrong-but-secret-too", failed);
    }

    [Theory]
    [InlineData("Claude")]
    [InlineData("Qwen")]
    public async Task A_failed_provider_is_skipped_during_its_cooldown_and_then_tried_again(string name)
    {
        await using var rig = await ProviderRig.StartAsync(("Agent:Attempts", "1"));
        rig.Llm.Add(new LlmReply { Status = 500, ErrorMessage = $"trouble with {FakeLlm.Key}\r\nand more" }, Hello);
        var failed = await rig.AskExpectingFailureAsync(name);
        Assert.Equal($"{name} had a server error (HTTP 500): trouble with …  and more", failed.Message);
        AssertSecretNotLeaked(rig, FakeLlm.Key, failed);
        var order = await rig.Chain.GetOrderedAsync([name], "s", Cancellation);
        Assert.Equal([failed.Message, null], order.Select(c => c.SkipReason));
        rig.Time.Advance(TimeSpan.FromSeconds(30));
        Assert.Equal("Hello.", (await rig.AskAsync(name)).Text);
        Assert.Null((await rig.GetEntryAsync(name)).SkipReason);
    }

    [Theory]
    [InlineData("Agent:Claude:BaseUrl", "Claude", "http://127.0.0.1:1", "cannot be reached at 127.0.0.1:1")]
    [InlineData(
        "Agent:OpenAiCompatible:0:Endpoint",
        "Qwen",
        "http://127.0.0.1:1/v1",
        "cannot be reached at 127.0.0.1:1"
    )]
    public async Task An_unreachable_provider_is_reported(string key, string name, string address, string expected)
    {
        await using var rig = await ProviderRig.StartAsync((key, address), ("Agent:Attempts", "1"));
        var failed = await rig.AskExpectingFailureAsync(name);
        Assert.Equal(ProviderErrorKind.Down, failed.Kind);
        Assert.Contains(expected, failed.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Agent:Claude:BaseUrl", "Claude", "")]
    [InlineData("Agent:OpenAiCompatible:0:Endpoint", "Qwen", "v1")]
    public async Task An_untrusted_certificate_prevents_the_request(string key, string name, string path)
    {
        await using var untrustedServer = await SelfSignedServer.StartAsync();
        await using var rig = await ProviderRig.StartAsync(
            (key, $"{new Uri(untrustedServer.Address, path)}"),
            ("Agent:Attempts", "1")
        );
        var failed = await rig.AskExpectingFailureAsync(name);
        Assert.Equal(ProviderErrorKind.Down, failed.Kind);
        Assert.Contains("could not be verified", failed.Message, StringComparison.Ordinal);
        Assert.Equal(0, untrustedServer.Requests);
    }

    [Fact]
    public async Task Logs_and_traces_contain_the_provider_and_usage_but_no_content()
    {
        await using var rig = await ProviderRig.StartAsync();
        // The listener also sees the spans of concurrent tests.
        var traced = new ConcurrentQueue<Activity>();
        using var listener = new ActivityListener
        {
            ShouldListenTo = s => s.Name == ModelTelemetry.Source,
            Sample = (ref _) => ActivitySamplingResult.AllDataAndRecorded,
            ActivityStopped = traced.Enqueue,
        };
        ActivitySource.AddActivityListener(listener);
        rig.Llm.Add(
            new LlmReply(
                new LlmBlock.Output("The answer is private."),
                new LlmBlock.ToolCall("toolu_1", "get_node", """{"vmid":4711}""")
            )
        );
        using var parent = new Activity("test").Start();
        await rig.AskAsync("Claude", "my private question");

        Assert.Contains(rig.Log.All, l =>
            l.Contains(
                "Claude claude-sonnet-4-6 answered in 0 ms: 1120 tokens in (1000 cached), 50 out, 1 calls, tool_calls",
                StringComparison.Ordinal
            )
        );
        var span = Assert.Single(traced, a => a.TraceId == parent.TraceId);
        Assert.Equal("chat claude-sonnet-4-6", span.DisplayName);
        var tags = span.TagObjects.ToDictionary(t => t.Key, t => t.Value);
        Assert.Equal(
            ("chat", "anthropic", "claude-sonnet-4-6", 1120, 50),
            (
                tags["gen_ai.operation.name"],
                tags["gen_ai.provider.name"],
                tags["gen_ai.request.model"],
                tags["gen_ai.usage.input_tokens"],
                tags["gen_ai.usage.output_tokens"]
            )
        );
        var all = string.Join('\n', rig.Log.All.Concat(tags.Select(t => $"{t.Key}={t.Value}")));
        Assert.All(["private", "4711", FakeLlm.Key, "vmid"], word =>
            Assert.DoesNotContain(word, all, StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData("Agent:DailyUsd", "-1", "DailyUsd")]
    [InlineData("Agent:Claude:BaseUrl", "http://api.anthropic.com", "https")]
    [InlineData("Agent:Claude:KeyFile", "/nowhere/sk-ant-pasted", "must name a file")]
    public async Task Invalid_settings_prevent_startup(string key, string value, string expected)
    {
        var refused = await Assert.ThrowsAsync<OptionsValidationException>(async () =>
            await ProviderRig.StartAsync((key, value))
        );
        Assert.Contains(expected, refused.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("sk-ant-pasted", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Duplicate_provider_names_prevent_startup()
    {
        var refused = await Assert.ThrowsAsync<OptionsValidationException>(async () =>
            await ProviderRig.StartAsync(("Agent:OpenAiCompatible:0:Name", "claude"))
        );
        Assert.Contains("a unique Name", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Tokens_are_measured_by_kind()
    {
        // The meter is shared with concurrent tests.
        var model = $"model-{Guid.NewGuid():N}";
        await using var rig = await ProviderRig.StartAsync(("Agent:OpenAiCompatible:0:Model", model));
        var counted = new List<(int, string)>();
        using var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, self) =>
        {
            if (instrument is { Meter.Name: ModelTelemetry.Source, Name: "gen_ai.client.token.usage" })
            {
                self.EnableMeasurementEvents(instrument);
            }
        };
        listener.SetMeasurementEventCallback<int>(
            (_, value, tags, _) =>
            {
                var labels = tags.ToArray().ToDictionary();
                if (model.Equals(labels["gen_ai.request.model"] as string, StringComparison.Ordinal))
                {
                    counted.Add((value, $"{labels["gen_ai.token.type"]}"));
                }
            }
        );
        listener.Start();
        rig.Llm.Add(Hello);
        await rig.AskAsync("Qwen");
        Assert.Equal([(1120, "input"), (50, "output")], counted);
    }

    private static void AssertSecretNotLeaked(ProviderRig rig, string secret, Exception failed)
    {
        Assert.DoesNotContain(secret, failed.ToString(), StringComparison.Ordinal);
        Assert.DoesNotContain(rig.Log.All, l => l.Contains(secret, StringComparison.Ordinal));
    }
}
