using System.Collections.Frozen;

namespace Jarvis.Platform.Core;

/// <summary>Looks up IANA time zones.</summary>
internal static class TimeZones
{
    private const int MaxNameLength = 64;

    /// <summary>Names that browsers still report, but that Debian ships only in tzdata-legacy.</summary>
    private static readonly FrozenDictionary<string, string> Renamed = new Dictionary<string, string>(
        StringComparer.Ordinal
    )
    {
        ["America/Buenos_Aires"] = "America/Argentina/Buenos_Aires",
        ["America/Indianapolis"] = "America/Indiana/Indianapolis",
        ["Asia/Calcutta"] = "Asia/Kolkata",
        ["Asia/Katmandu"] = "Asia/Kathmandu",
        ["Asia/Rangoon"] = "Asia/Yangon",
        ["Asia/Saigon"] = "Asia/Ho_Chi_Minh",
        ["Europe/Kiev"] = "Europe/Kyiv",
    }.ToFrozenDictionary(StringComparer.Ordinal);

    /// <exception cref="FormatException">The server does not know the time zone.</exception>
    public static TimeZoneInfo Parse(string name) =>
        Find(name) ?? throw new FormatException("Unknown time zone. Use an IANA name, such as Europe/Berlin.");

    /// <summary>Returns the server's name for a time zone, or null if it is unknown.</summary>
    public static string? FindId(string? name) => Find(name)?.Id;

    /// <summary>Returns null if the time zone is unknown.</summary>
    public static TimeZoneInfo? Find(string? name)
    {
        // The server's own zone has no IANA name if /etc/localtime is not a link.
        if (name == TimeZoneInfo.Local.Id)
        {
            return TimeZoneInfo.Local;
        }

        return
            name?.Length is > 0 and <= MaxNameLength
            && name.All(c => char.IsAsciiLetterOrDigit(c) || c is '/' or '_' or '-' or '+')
            && TimeZoneInfo.TryFindSystemTimeZoneById(Renamed.GetValueOrDefault(name, name), out var zone)
            ? zone
            : null;
    }
}
