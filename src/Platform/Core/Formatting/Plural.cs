using System.Globalization;

namespace Jarvis.Platform.Core;

/// <summary>Formats a count with a noun that has a regular plural.</summary>
internal static class Plural
{
    /// <summary>Returns "1 day" or "2 days". The count is rounded to a whole number.</summary>
    public static string Format(double count, string noun)
    {
        var number = count.ToString("0", CultureInfo.InvariantCulture);
        return number == "1" ? $"1 {noun}" : $"{number} {noun}s";
    }
}
