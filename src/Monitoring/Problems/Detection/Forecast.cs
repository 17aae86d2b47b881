namespace Jarvis.Monitoring.Problems;

/// <summary>A linear regression of usage over time.</summary>
/// <param name="PerDay">The growth per day.</param>
/// <param name="RSquared">The coefficient of determination: 1 is a perfect fit, 0 is none.</param>
/// <param name="Days">The number of days that the samples span.</param>
public sealed record Forecast(double PerDay, double RSquared, double Days)
{
    [Limit("History that a forecast needs")]
    private const double MinDays = 3;
    private const int MinPoints = 12;

    /// <summary>A worse fit is no trend: a disk that is cleaned up regularly is not filling up.</summary>
    [Limit("Part of the variation that the line of a forecast must explain")]
    private const double MinRSquared = 0.6;

    /// <summary>The share of the line's slope that day-to-day growth must reach.</summary>
    private const double MinSustainedShare = 0.25;
    private const int RecentDays = 7;

    /// <summary>Returns null if there are too few samples or no steady growth.</summary>
    public static Forecast? FromSamples(IReadOnlyList<DateTimeOffset> times, IReadOnlyList<double?> values)
    {
        if (!HasEnoughSamples(times, values))
        {
            return null;
        }

        var points = times
            .Zip(values)
            .Where(p => p.Second is not null)
            .Select(p => (X: (p.First - times[0]).TotalDays, Y: p.Second!.Value))
            .ToList();
        var x = points.Average(p => p.X);
        var y = points.Average(p => p.Y);
        var xx = points.Sum(p => (p.X - x) * (p.X - x));
        var xy = points.Sum(p => (p.X - x) * (p.Y - y));
        var yy = points.Sum(p => (p.Y - y) * (p.Y - y));
        if (xy <= 0 || yy <= 0)
        {
            return null;
        }

        var fit = xy * xy / (xx * yy);
        if (fit < MinRSquared)
        {
            return null;
        }

        // A line also fits a single jump, or growth that has stopped, so the daily changes have to confirm it.
        var slope = xy / xx;
        var rates = GetDailyRates(points);
        if (rates.Count < 3)
        {
            return null;
        }

        var sustained = GetRateWithoutJump(rates);
        return Math.Min(sustained, rates.TakeLast(RecentDays).Average()) < slope * MinSustainedShare
            ? null
            : new(Math.Min(slope, sustained), fit, points[^1].X - points[0].X);
    }

    /// <summary>Whether there are enough samples, over a long enough time, to show a trend.</summary>
    internal static bool HasEnoughSamples(IReadOnlyList<DateTimeOffset> times, IReadOnlyList<double?> values)
    {
        var sampled = times.Zip(values).Where(p => p.Second is not null).Select(p => p.First).ToList();
        return sampled.Count >= MinPoints && (sampled[^1] - sampled[0]).TotalDays >= MinDays;
    }

    /// <summary>Returns the number of days until the remaining capacity is used up.</summary>
    public double DaysLeft(double remaining) => Math.Max(0, remaining) / PerDay;

    /// <summary>The growth per day between the medians of consecutive days, oldest first.</summary>
    private static List<double> GetDailyRates(List<(double X, double Y)> points)
    {
        var days = points
            .GroupBy(p => (int)(points[^1].X - p.X))
            .Select(day => (X: day.Average(p => p.X), Y: day.Select(p => p.Y).Order().ElementAt(day.Count() / 2)))
            .ToList();
        return [.. days.Zip(days.Skip(1), (before, after) => (after.Y - before.Y) / (after.X - before.X))];
    }

    /// <summary>The highest rate apart from the peak and its larger neighbor, over which one jump can spread.</summary>
    private static double GetRateWithoutJump(List<double> rates)
    {
        var peak = rates.IndexOf(rates.Max());
        var neighbor = rates.Index().Where(rate => Math.Abs(rate.Index - peak) == 1).MaxBy(rate => rate.Item).Index;
        return rates.Where((_, index) => index != peak && index != neighbor).Max();
    }
}
