using Jarvis.Server.Monitoring;
using Jarvis.Server.Tests.Cluster;

namespace Jarvis.Server.Tests.Monitoring;

public sealed class ReplayTests
{
    [Fact]
    public void A_limit_on_the_past_tells_how_often_it_would_have_been_passed()
    {
        double?[] values = [50, 86, 84, 96, 91, 79, null, 50, 90];
        var found = Replay.Of(
            Times(values.Length, TimeSpan.FromMinutes(15)),
            values,
            100,
            Measure.NodeMemory,
            Measure.NodeMemory.Usual
        );
        Assert.Equal(
            [(AlertSeverity.Critical, 96.0), (AlertSeverity.Warning, 90.0)],
            found.Select(f => (f.Severity, f.Worst))
        );
        Assert.Equal(
            (Readings.Start.AddMinutes(15), Readings.Start.AddMinutes(75), null),
            (found[0].From, found[0].To!.Value, found[1].To)
        );
    }

    [Fact]
    public void What_grows_steadily_is_foretold()
    {
        var values = Enumerable.Range(0, 14 * 24).Select(i => (double?)(100 + (i / 24.0 * 5) + (i % 3))).ToList();
        var forecast = Forecast.Of(Times(values.Count, TimeSpan.FromHours(1)), values)!;
        Assert.Equal(5, forecast.PerDay, 0.1);
        Assert.True(forecast.Fits > 0.99);
        Assert.Equal(6, forecast.DaysLeft(30), 0.2);
    }

    [Theory]
    [InlineData(0, 14)]
    [InlineData(-5, 14)]
    [InlineData(5, 2)]
    public void What_does_not_grow_or_is_hardly_known_is_not(double perDay, int days)
    {
        var values = Enumerable
            .Range(0, days * 24)
            .Select(i => (double?)(1000 + (i / 24.0 * perDay) + (i % 24)))
            .ToList();
        Assert.Null(Forecast.Of(Times(values.Count, TimeSpan.FromHours(1)), values));
    }

    [Fact]
    public void A_storage_that_is_cleaned_up_each_week_does_not_fill()
    {
        var values = Enumerable.Range(0, 14 * 24).Select(i => (double?)(100 + (i % (7 * 24)))).ToList();
        Assert.Null(Forecast.Of(Times(values.Count, TimeSpan.FromHours(1)), values));
    }

    private static IReadOnlyList<DateTimeOffset> Times(int count, TimeSpan step) =>
        [.. Enumerable.Range(0, count).Select(i => Readings.Start + (i * step))];
}
