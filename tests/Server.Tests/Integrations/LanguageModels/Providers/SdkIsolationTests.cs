using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Server.Tests.Assistant.Chat;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Tests.Integrations.LanguageModels;

/// <summary>Guarantees that the vendors' SDKs and the telemetry middleware do not give by default.</summary>
public sealed class SdkIsolationTests
{
    [Theory]
    [InlineData("Claude")]
    [InlineData("Qwen")]
    public async Task A_provider_gets_no_headers_about_this_machine(string name)
    {
        await using var rig = await ProviderRig.StartAsync();
        rig.Llm.Add(new LlmReply(new LlmBlock.Output("Hello.")));

        await rig.AskAsync(name);

        string[] allowed = ["accept", "accept-encoding", "anthropic-version", "content-length", "content-type", "host"];
        Assert.Equal(["authorization"], rig.Llm.Requests.Single().HeaderNames.Except(allowed));
    }

    [Fact]
    public async Task A_server_without_a_key_gets_no_authorization_header()
    {
        await using var rig = await ProviderRig.StartAsync(("Agent:OpenAiCompatible:0:KeyFile", ""));

        await rig.AskExpectingFailureAsync("Qwen");

        Assert.DoesNotContain("authorization", rig.Llm.Requests.Single().HeaderNames);
    }

    [Fact]
    public async Task An_error_that_quotes_the_request_reaches_neither_logs_nor_traces()
    {
        await using var rig = await ProviderRig.StartAsync();
        var spans = new ConcurrentQueue<Activity>();
        using var listener = new ActivityListener
        {
            ShouldListenTo = source => source.Name == ModelTelemetry.Source,
            Sample = (ref _) => ActivitySamplingResult.AllDataAndRecorded,
            ActivityStopped = spans.Enqueue,
        };
        ActivitySource.AddActivityListener(listener);
        using var parent = new Activity("test").Start();
        rig.Llm.Add(new LlmReply { Status = 400, ErrorMessage = "cannot parse: heliotrope" });

        var failure = await rig.AskExpectingFailureAsync("Qwen", "heliotrope");

        Assert.Contains("heliotrope", failure.Message, StringComparison.Ordinal);
        Assert.Equal(
            "Refused (HTTP 400)",
            Assert.Single(spans, span => span.TraceId == parent.TraceId).StatusDescription
        );
        Assert.DoesNotContain(rig.Log.All, line => line.Contains("heliotrope", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Chunks_that_OpenAIs_SDK_rejects_are_understood()
    {
        await using var rig = await ProviderRig.StartAsync();
        rig.Llm.Add(
            new LlmReply
            {
                RawStream = """
                data: {"created":null,"choices":[{"delta":{"role":"","content":"Hi.","tool_calls":null},"finish_reason":""}]}

                data: {"choices":[{"delta":{"tool_calls":[{"index":null,"id":"a","type":"","function":{"name":"get_node","arguments":{"vmid":1,"vmid":2}}}]},"finish_reason":"stop"}]}

                data: {"choices":null,"usage":{"prompt_tokens":7,"completion_tokens":3,"prompt_tokens_details":{"cached_tokens":null}}}


                """,
            }
        );

        var answer = await rig.AskAsync("Qwen");

        var call = answer.Messages.Single().Contents.OfType<FunctionCallContent>().Single();
        Assert.Equal("""{"vmid":1,"vmid":2}""", Encoding.UTF8.GetString(RawArguments.GetBytes(call)!.Value.Span));
        Assert.Equal(("Hi.", 7), (answer.Text, answer.Usage!.InputTokenCount));
    }
}
