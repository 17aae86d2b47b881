using System.Globalization;

namespace Jarvis.Server.Operations;

/// <summary>Formats values for plans, results and error messages.</summary>
internal static class PlanText
{
    public static string FormatNumber(int number) => number.ToString(CultureInfo.InvariantCulture);

    /// <summary>Returns a time such as "5 Dec 2026 at 02:15 UTC". The server does not know the user's time zone.</summary>
    public static string FormatTime(DateTimeOffset time) =>
        time.UtcDateTime.ToString("d MMM yyyy 'at' HH:mm 'UTC'", CultureInfo.InvariantCulture);

    /// <summary>Returns the items separated by commas, or "none".</summary>
    public static string FormatList(IEnumerable<string> items) => string.Join(", ", items.DefaultIfEmpty("none"));
}
