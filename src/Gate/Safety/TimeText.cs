using System.Globalization;

namespace Jarvis.Safety;

/// <summary>
/// Writes a point in time into text that is stored once and has readers in many time zones. Whatever shows the text
/// converts the times that end in <see cref="Suffix"/>.
/// </summary>
public static class TimeText
{
    /// <summary>The no-break space tells these times from those in a quoted log, file or command, which must not change.</summary>
    public const string Suffix = "\u00a0UTC";

    /// <summary>Returns "2026-12-05 02:15 UTC", or with seconds "2026-12-05 02:15:30 UTC".</summary>
    public static string Format(DateTimeOffset time, bool withSeconds = false) =>
        time.UtcDateTime.ToString(
            withSeconds ? "yyyy-MM-dd HH:mm:ss" : "yyyy-MM-dd HH:mm",
            CultureInfo.InvariantCulture
        ) + Suffix;
}
