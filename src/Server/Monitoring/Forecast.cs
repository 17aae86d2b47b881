namespace Jarvis.Server.Monitoring;

/// <summary>A straight line through what was measured.</summary>
/// <param name="PerDay">How much it grows in a day.</param>
/// <param name="Fits">How well the line tells the values: 1 is exactly, 0 not at all.</param>
/// <param name="Days">Over how many days.</param>
public sealed record Forecast(double PerDay, double Fits, double Days)
{
    private const double LeastDays = 3;
    private const int LeastPoints = 12;

    /// <summary>Below it the line says nothing: what is cleaned up now and then does not fill.</summary>
    private const double LeastFit = 0.6;

    /// <summary>Null when too little is known, or nothing grows steadily.</summary>
    public static Forecast? Of(IReadOnlyList<DateTimeOffset> times, IReadOnlyList<double?> values)
    {
        var points = times
            .Zip(values)
            .Where(p => p.Second is not null)
            .Select(p => (X: (p.First - times[0]).TotalDays, Y: p.Second!.Value))
            .ToList();
        if (points.Count < LeastPoints || points[^1].X - points[0].X < LeastDays)
        {
            return null;
        }

        var (x, y) = (points.Average(p => p.X), points.Average(p => p.Y));
        var (xx, xy, yy) = (
            points.Sum(p => (p.X - x) * (p.X - x)),
            points.Sum(p => (p.X - x) * (p.Y - y)),
            points.Sum(p => (p.Y - y) * (p.Y - y))
        );
        if (xy <= 0 || yy <= 0)
        {
            return null;
        }

        var fit = xy * xy / (xx * yy);
        return fit < LeastFit ? null : new(xy / xx, fit, points[^1].X - points[0].X);
    }

    /// <summary>Days until what is left is used up.</summary>
    public double DaysLeft(double left) => Math.Max(0, left) / PerDay;
}
