using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;
using Jarvis.Server.Tests.Assistant.Chat;
using OpenTelemetry.Metrics;

namespace Jarvis.Server.Tests.Integrations.LanguageModels;

public sealed class DurationMetricTests
{
    [Fact]
    public async Task Each_call_is_exported_once_and_a_failure_has_its_HTTP_status_as_error_type()
    {
        // The listener also sees the meters of concurrent tests.
        var model = $"model-{Guid.NewGuid():N}";
        await using var rig = await ProviderRig.StartAsync(("Agent:OpenAiCompatible:0:Model", model));
        var errorTypes = new ConcurrentQueue<string>();
        using var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, self) =>
        {
            if (
                instrument is { Meter.Name: ModelTelemetry.Source, Name: "gen_ai.client.operation.duration" }
                && MetricViews.Create(instrument, null) != MetricStreamConfiguration.Drop
            )
            {
                self.EnableMeasurementEvents(instrument);
            }
        };
        listener.SetMeasurementEventCallback<double>(
            (_, _, tags, _) =>
            {
                var labels = tags.ToArray().ToDictionary();
                if (model.Equals(labels["gen_ai.request.model"] as string, StringComparison.Ordinal))
                {
                    errorTypes.Enqueue(labels.GetValueOrDefault("error.type") as string ?? "none");
                }
            }
        );
        listener.Start();
        rig.Llm.Add(
            new LlmReply(new LlmBlock.Output("Hello.")),
            new LlmReply { Status = 400, ErrorMessage = "cannot parse" }
        );

        await rig.AskAsync("Qwen");
        await rig.AskExpectingFailureAsync("Qwen");

        Assert.Equal(["none", "400"], errorTypes);
    }
}
