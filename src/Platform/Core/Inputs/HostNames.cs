using System.Text.RegularExpressions;

namespace Jarvis.Platform.Core;

internal static partial class HostNames
{
    public const int MaxLength = 253;

    /// <summary>Whether the text is a DNS name in ASCII, which no program takes for an option.</summary>
    public static bool IsValid(string? name) => name is { Length: <= MaxLength } && DnsNamePattern().IsMatch(name);

    [GeneratedRegex(@"\A[A-Za-z0-9_][A-Za-z0-9_\-]{0,62}(\.[A-Za-z0-9_][A-Za-z0-9_\-]{0,62})*\.?\z")]
    private static partial Regex DnsNamePattern();
}
