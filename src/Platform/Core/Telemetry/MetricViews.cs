using System.Diagnostics.Metrics;
using OpenTelemetry.Metrics;

namespace Jarvis.Platform.Core;

/// <summary>Bucket boundaries by unit. OpenTelemetry's defaults (0, 5, 10 … 10,000) are meant for milliseconds.</summary>
internal static class MetricViews
{
    /// <summary>Returns the default configuration for instruments of .NET and those that bring their own boundaries.</summary>
    public static MetricStreamConfiguration Create(Instrument instrument, int? maxSeries)
    {
        // Microsoft.Extensions.AI reports an exception type as error.type. Our own histogram of the same name reports
        // the HTTP status, and its meter has a scope because it comes from the meter factory.
        if (instrument is { Name: "gen_ai.client.operation.duration", Meter.Scope: null })
        {
            return MetricStreamConfiguration.Drop;
        }

        var isOurs = instrument.Meter.Name.StartsWith("Jarvis.", StringComparison.Ordinal);
        var view = instrument switch
        {
            Histogram<double> { Unit: "s", Advice: null } when isOurs => new ExplicitBucketHistogramConfiguration
            {
                Boundaries = [0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 25, 50, 100, 250],
            },
            Histogram<long> { Unit: "{token}", Advice: null } when isOurs => new ExplicitBucketHistogramConfiguration
            {
                Boundaries = [16, 64, 256, 1_024, 4_096, 16_384, 65_536, 262_144, 1_048_576],
            },
            _ => new MetricStreamConfiguration(),
        };
        view.CardinalityLimit = maxSeries;
        return view;
    }
}
