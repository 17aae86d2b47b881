using System.Diagnostics.Metrics;
using System.Net;
using Jarvis.Platform.Core;
using OpenTelemetry.Metrics;

namespace Jarvis.Server.Tests.Platform.Core;

/// <summary>What programs without an account see: metrics scrapers and OAuth discovery.</summary>
[WithWorkers(WorkerGroups.All)]
public sealed class ScraperAndProbeTests
{
    [Fact]
    public async Task Unknown_well_known_addresses_are_not_found()
    {
        await using var server = await TestServer.StartAsync();
        var expected = new Dictionary<string, HttpStatusCode>
        {
            ["oauth-protected-resource/mcp"] = HttpStatusCode.OK,
            ["oauth-protected-resource"] = HttpStatusCode.NotFound,
            ["oauth-authorization-server"] = HttpStatusCode.OK,
            ["oauth-authorization-server/mcp"] = HttpStatusCode.NotFound,
            ["openid-configuration"] = HttpStatusCode.NotFound,
        };

        foreach (var (path, status) in expected)
        {
            using var response = await server.SendAsync(HttpMethod.Get, $"/.well-known/{path}");
            Assert.Equal((path, status), (path, response.StatusCode));
        }
    }

    [Fact]
    public void Histograms_have_buckets_that_suit_their_unit()
    {
        using var ours = new Meter("Jarvis.BucketTest");
        using var theirs = new Meter("Other");

        var seconds = GetBoundaries(ours.CreateHistogram<double>("duration", "s"))!;
        var tokens = GetBoundaries(ours.CreateHistogram<long>("usage", "{token}"))!;

        Assert.Equal((0.001, 250.0), (seconds[0], seconds[^1]));
        Assert.Equal(9, seconds.Count(boundary => boundary < 1));
        Assert.Equal(1_048_576, tokens[^1]);
        Assert.Null(GetBoundaries(theirs.CreateHistogram<double>("duration", "s")));

        static double[]? GetBoundaries(Instrument instrument)
        {
            var view = MetricViews.Create(instrument, 50);
            Assert.Equal(50, view.CardinalityLimit);
            return (view as ExplicitBucketHistogramConfiguration)?.Boundaries;
        }
    }
}
