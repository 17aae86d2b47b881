using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using Jarvis.Platform.Events;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Platform.Events;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.SignalR.Client;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Jarvis.Server.Tests.Platform.Core;

[WithWorkers(WorkerGroups.All)]
public sealed class TelemetryTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Traces_metrics_and_logs_reach_a_collector_without_secrets()
    {
        var kinds = new ConcurrentDictionary<string, TaskCompletionSource>(
            ((string[])["traces", "metrics", "logs"]).Select(k =>
                KeyValuePair.Create(k, new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously))
            )
        );
        var bodies = new ConcurrentQueue<string>();
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        await using var collector = builder.Build();
        collector.MapPost("/v1/{kind}", async (string kind, HttpRequest request) =>
        {
            using var body = new MemoryStream();
            await request.Body.CopyToAsync(body, Cancellation);
            bodies.Enqueue(System.Text.Encoding.Latin1.GetString(body.ToArray()));
            kinds[kind].TrySetResult();
        });
        await collector.StartAsync(Cancellation);

        await using var server = await TestServer.StartAsync([
            ("OTEL_EXPORTER_OTLP_ENDPOINT", collector.Urls.Single()),
            ("OTEL_EXPORTER_OTLP_PROTOCOL", "http/protobuf"),
            ("OTEL_BSP_SCHEDULE_DELAY", "100"),
            ("OTEL_BLRP_SCHEDULE_DELAY", "100"),
            ("OTEL_METRIC_EXPORT_INTERVAL", "100"),
        ]);
        var session = await server.SignInAsync();
        await Task.WhenAll(kinds.Values.Select(k => k.Task)).WaitAsync(TestTimeout.Hang, Cancellation);
        foreach (var secret in (string[])[TestServer.Password, session.Access, session.Refresh, session.Hub])
        {
            Assert.DoesNotContain(bodies, b => b.Contains(secret, StringComparison.Ordinal));
        }
    }

    [Fact]
    public async Task The_Prometheus_endpoint_has_hub_and_event_metrics()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        var client = await rig.ConnectAsync();
        await client.NextAsync(m => m.Kind == "Snapshot");
        await client.Connection.InvokeAsync("Resync", Cancellation);
        await client.NextAsync(m => m.Kind == "Snapshot");
        var id = await rig
            .Server.Services.GetRequiredService<EventLog>()
            .AppendAsync(EventLogFixture.CreateEvent(), Cancellation);

        // The page includes every server in this process, so the values are checked with a listener for this server
        // only.
        using var response = await rig.RequestAsync(HttpMethod.Get, "/metrics");
        var page = await response.Content.ReadAsStringAsync(Cancellation);
        foreach (
            var name in (string[])
                [
                    "jarvis_hub_connections",
                    "jarvis_hub_resyncs_total",
                    "jarvis_hub_dropped_total",
                    "jarvis_events_queued",
                    "jarvis_events_stored_total",
                    "jarvis_events_lost_total",
                ]
        )
        {
            Assert.Contains($"\n{name}{{", page, StringComparison.Ordinal);
        }

        var measurements = new ConcurrentDictionary<string, long>();
        using var listener = Listen<long>(rig.Server, "jarvis.", (name, value, tags) =>
            measurements[$"{name} {(tags.Length > 0 ? tags[0].Value : "")}"] = value
        );
        listener.RecordObservableInstruments();
        Assert.Equal(
            (1, 0),
            (measurements["jarvis.hub.connections cluster"], measurements["jarvis.hub.connections events"])
        );
        Assert.Equal((1, 0), (measurements["jarvis.hub.resyncs asked"], measurements["jarvis.hub.dropped cluster"]));
        Assert.InRange(measurements["jarvis.events.stored "], id, long.MaxValue);
        Assert.Equal(0, measurements["jarvis.events.lost "]);
    }

    [Fact]
    public async Task Event_append_time_is_measured()
    {
        await using var server = await TestServer.StartAsync();
        var measured = new TaskCompletionSource<double>(TaskCreationOptions.RunContinuationsAsynchronously);
        using var listener = Listen<double>(server, "jarvis.events.append_time", (_, seconds, _) =>
            measured.TrySetResult(seconds)
        );

        await server.Services.GetRequiredService<EventLog>().AppendAsync(EventLogFixture.CreateEvent(), Cancellation);

        Assert.InRange(await measured.Task.WaitAsync(TestTimeout.Hang, Cancellation), double.Epsilon, 20);
    }

    [Fact]
    public async Task No_exporter_is_built_unless_a_collector_is_configured()
    {
        await using var server = await TestServer.StartAsync();
        Assert.Null(server.Services.GetService<OpenTelemetry.Trace.TracerProvider>());
        Assert.Null(server.Services.GetService<OpenTelemetry.Metrics.MeterProvider>());
    }

    /// <summary>Listens to the instruments of a single server.</summary>
    private static MeterListener Listen<T>(
        TestServer server,
        string namePrefix,
        Action<string, T, KeyValuePair<string, object?>[]> onMeasurement
    )
        where T : struct
    {
        var meterFactory = server.Services.GetRequiredService<IMeterFactory>();
        var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, subscriber) =>
        {
            if (
                instrument.Name.StartsWith(namePrefix, StringComparison.Ordinal)
                && ReferenceEquals(instrument.Meter.Scope, meterFactory)
            )
            {
                subscriber.EnableMeasurementEvents(instrument);
            }
        };
        listener.SetMeasurementEventCallback<T>(
            (instrument, value, tags, _) => onMeasurement(instrument.Name, value, tags.ToArray())
        );
        listener.Start();
        return listener;
    }
}
