namespace Jarvis.Server.Events;

/// <summary>Formats the evidence of alerts and incidents as text.</summary>
internal static class EvidenceText
{
    /// <param name="label">The name of the observed quantity.</param>
    /// <param name="value">The observed value.</param>
    /// <param name="limit">A numeric threshold, an expected state such as "running", or null.</param>
    public static string Format(string label, string value, string? limit) =>
        limit switch
        {
            null or "OK" => $"{label}: {value}",
            _ when limit.Any(char.IsAsciiDigit) => $"{label}: {value} (threshold {limit})",
            _ => $"{label}: {value} (expected {limit})",
        };
}
