using System.Diagnostics.Metrics;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Architecture.Manual;

/// <summary>Generates the list of Prometheus series from the server's gauges and meters.</summary>
internal static class MetricsPage
{
    private const string Introduction = """
        # Metrics
        <!-- examples: which metric names and labels does Jarvis export -->

        These are the series that Prometheus can [scrape](../guide/integrations.md#scrape-jarvis) from `/metrics`, besides those of .NET
        and ASP.NET Core. Ratios are from 0 to 1, and times are Unix times. An unknown value has no series.

        Generated from the declarations of the metrics by `make gen`. Do not edit.

        """;

    /// <summary>The first section whose prefix matches gets a gauge.</summary>
    private static readonly (string Prefix, string Heading, string Labels)[] Sections =
    [
        (
            "jarvis_node_",
            "Nodes",
            "The labels are `cluster` and `node`. The series of single sensors also have `sensor`, `kind` and `name`."
        ),
        (
            "jarvis_guest_",
            "Guests",
            "The labels are `cluster`, `vmid` and `name`. Only `jarvis_guest_info` also has `node`, `type`, `pool` and "
                + "`template`, so a migration does not interrupt the other series."
        ),
        (
            "jarvis_storage_",
            "Storages",
            "The labels are `cluster`, `storage` and `node`, which is empty for a shared storage. "
                + "`jarvis_storage_info` also has `type` and `shared`."
        ),
        ("jarvis_ups_", "UPS", "The labels are `ups` and `name`."),
        (
            "jarvis_",
            "Clusters and alerts",
            "The label is `cluster`. Counts of alerts also have `severity`, `jarvis_alert_active` has `kind`, `target` "
                + "and `severity`, and omitted resources have `type`."
        ),
    ];

    public static string Render(IServiceProvider services)
    {
        var gauges = services
            .GetServices<IGaugeSource>()
            .SelectMany(source => source.Collect())
            .OrderBy(gauge => gauge.Name, StringComparer.Ordinal)
            .ToLookup(
                gauge => Sections.First(section => gauge.Name.StartsWith(section.Prefix, StringComparison.Ordinal)),
                gauge => new[] { $"`{gauge.Name}`", gauge.Help }
            );
        var instruments = ListInstruments(services)
            .OrderBy(instrument => instrument.Name, StringComparer.Ordinal)
            .Select(instrument => new[] { $"`{GetSeriesName(instrument)}`", instrument.Description ?? "" });
        return Introduction
            + string.Concat(
                Sections.Select(section =>
                    $"\n## {section.Heading}\n\n{section.Labels}\n{Markdown.Table("Gauge | Meaning", gauges[section])}"
                )
            )
            + "\n## Metrics about Jarvis\n\nOnly these series are also sent over OTLP. Those of live connections have the "
            + "label `hub` (`cluster` or `events`), and resyncs have `reason` (`behind` or `asked`).\n"
            + Markdown.Table("Series | Meaning", instruments);
    }

    private static List<Instrument> ListInstruments(IServiceProvider services)
    {
        // A running server creates these instruments when it starts.
        services.GetRequiredService<ClusterMeters>();
        services.GetRequiredService<HubMetrics>();
        services.GetRequiredService<EventMeters>().Observe(services.GetRequiredService<EventLog>());
        var factory = services.GetRequiredService<IMeterFactory>();
        var instruments = new List<Instrument>();
        using var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, _) =>
        {
            if (instrument.Meter.Scope == factory && instrument.Name.StartsWith("jarvis.", StringComparison.Ordinal))
            {
                instruments.Add(instrument);
            }
        };
        listener.Start();
        return instruments;
    }

    /// <summary>Follows the rules of OpenTelemetry's Prometheus exporter.</summary>
    private static string GetSeriesName(Instrument instrument) =>
        instrument.Name.Replace('.', '_')
        + instrument.Unit switch
        {
            "s" => "_seconds",
            "By" => "_bytes",
            _ => "",
        }
        + (instrument is Counter<long> or ObservableCounter<long> ? "_total" : "");
}
