using System.Globalization;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Messaging;

/// <summary>A value at a Unix time in seconds. Null is missing data.</summary>
internal readonly record struct ChartPoint(long At, double? Value);

/// <summary>Draws one series as a PNG image. The value axis starts at zero, and missing data leaves a gap.</summary>
internal static class LineChart
{
    private const int Width = 960;
    private const int Height = 540;
    private const int Left = 130;
    private const int Right = Width - 40;
    private const int Top = 30;
    private const int Bottom = Height - 60;
    private const int GridSteps = 4;
    private const int LineWidth = 3;
    private const int Margin = 14;
    private static readonly double[] StepFactors = [1, 2, 2.5, 5, 10];

    /// <param name="points">At least two points, oldest first.</param>
    public static byte[] Render(IReadOnlyList<ChartPoint> points) => Draw(points).ToPng();

    public static ChartCanvas Draw(IReadOnlyList<ChartPoint> points)
    {
        var canvas = new ChartCanvas(Width, Height);
        var step = GetStep(points.Max(point => point.Value) ?? 0);
        var seconds = Math.Max(1, points[^1].At - points[0].At);
        var pixels = points.Select(ToPixel).ToList();
        foreach (var (x, y) in Trace(pixels))
        {
            canvas.Fill(x, y, 1, Bottom - y, ChartColor.Area);
        }

        DrawAxes(canvas, step, seconds);
        foreach (var (x, y) in Trace(pixels))
        {
            canvas.Fill(x - 1, y - 1, LineWidth, LineWidth, ChartColor.Line);
        }

        return canvas;

        (int X, int Y)? ToPixel(ChartPoint point)
        {
            if (point.Value is not { } value)
            {
                return null;
            }

            var x = Left + (int)((point.At - points[0].At) * (Right - Left) / seconds);
            return (x, Bottom - (int)(Math.Clamp(value / (step * GridSteps), 0, 1) * (Bottom - Top)));
        }
    }

    /// <summary>Returns the smallest round distance between grid lines at which the peak fits.</summary>
    private static double GetStep(double peak)
    {
        var minimum = Math.Max(peak / GridSteps, 0.01);
        var magnitude = Math.Pow(10, Math.Floor(Math.Log10(minimum)));
        return StepFactors.Select(factor => factor * magnitude).FirstOrDefault(step => step >= minimum, minimum);
    }

    private static void DrawAxes(ChartCanvas canvas, double step, long seconds)
    {
        for (var line = 0; line <= GridSteps; line++)
        {
            var y = Bottom - (line * (Bottom - Top) / GridSteps);
            var value = (line * step).ToString("0.###", CultureInfo.InvariantCulture);
            canvas.Fill(Left, y, Right - Left, 1, ChartColor.Grid);
            canvas.DrawText(value, Left - Margin - ChartCanvas.MeasureText(value), y - (ChartCanvas.TextHeight / 2));
        }

        for (var tick = 0; tick <= 2; tick++)
        {
            var x = Left + (tick * (Right - Left) / 2);
            var age = FormatAge(TimeSpan.FromSeconds(seconds * (2 - tick) / 2));
            canvas.Fill(x, Top, 1, Bottom - Top, ChartColor.Grid);
            canvas.DrawText(age, x - (ChartCanvas.MeasureText(age) / 2), Bottom + Margin);
        }
    }

    // Relative times need no time zone.
    private static string FormatAge(TimeSpan age) => age == TimeSpan.Zero ? "now" : $"-{Durations.FormatForAxis(age)}";

    /// <summary>Returns every pixel of the lines between neighboring points.</summary>
    private static IEnumerable<(int X, int Y)> Trace(List<(int X, int Y)?> pixels)
    {
        for (var i = 0; i < pixels.Count; i++)
        {
            if (pixels[i] is not { } end)
            {
                continue;
            }

            var start = (i > 0 ? pixels[i - 1] : null) ?? end;
            var (width, height) = (end.X - start.X, end.Y - start.Y);
            var length = Math.Max(1, Math.Max(Math.Abs(width), Math.Abs(height)));
            for (var position = 0; position <= length; position++)
            {
                yield return (start.X + (width * position / length), start.Y + (height * position / length));
            }
        }
    }
}
