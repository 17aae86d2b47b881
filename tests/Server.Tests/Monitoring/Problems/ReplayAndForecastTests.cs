using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Integrations.Clusters;

namespace Jarvis.Server.Tests.Monitoring.Problems;

public sealed class ReplayAndForecastTests
{
    [Fact]
    public void Replaying_a_threshold_returns_its_past_breaches()
    {
        double?[] values = [50, 86, 84, 96, 91, 79, null, 50, 90];
        var breaches = ThresholdReplayer.FindBreaches(
            Times(values.Length, TimeSpan.FromMinutes(15)),
            values,
            100,
            Measure.NodeMemory,
            Measure.NodeMemory.DefaultThreshold
        );
        Assert.Equal(
            [(AlertSeverity.Critical, 96.0), (AlertSeverity.Warning, 90.0)],
            breaches.Select(f => (f.Severity, f.Worst))
        );
        Assert.Equal(
            (Readings.Start.AddMinutes(15), Readings.Start.AddMinutes(75), null),
            (breaches[0].From, breaches[0].To!.Value, breaches[1].To)
        );
    }

    [Fact]
    public void Steady_growth_is_forecast()
    {
        var values = Enumerable.Range(0, 14 * 24).Select(i => (double?)(100 + (i / 24.0 * 5) + (i % 3))).ToList();
        var forecast = Forecast.FromSamples(Times(values.Count, TimeSpan.FromHours(1)), values)!;
        Assert.Equal(5, forecast.PerDay, 0.1);
        Assert.True(forecast.RSquared > 0.99);
        Assert.Equal(6, forecast.DaysLeft(30), 0.2);
    }

    [Theory]
    [InlineData(0, 14)]
    [InlineData(-5, 14)]
    [InlineData(5, 2)]
    public void No_growth_or_too_little_history_gives_no_forecast(double perDay, int days)
    {
        var values = Enumerable
            .Range(0, days * 24)
            .Select(i => (double?)(1000 + (i / 24.0 * perDay) + (i % 24)))
            .ToList();
        Assert.Null(Forecast.FromSamples(Times(values.Count, TimeSpan.FromHours(1)), values));
    }

    [Fact]
    public void A_storage_that_is_cleaned_up_weekly_gives_no_forecast()
    {
        var values = Enumerable.Range(0, 14 * 24).Select(i => (double?)(100 + (i % (7 * 24)))).ToList();
        Assert.Null(Forecast.FromSamples(Times(values.Count, TimeSpan.FromHours(1)), values));
    }

    private static IReadOnlyList<DateTimeOffset> Times(int count, TimeSpan step) =>
        [.. Enumerable.Range(0, count).Select(i => Readings.Start + (i * step))];
}
