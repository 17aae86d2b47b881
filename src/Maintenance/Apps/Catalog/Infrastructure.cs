using System.IO.Enumeration;

namespace Jarvis.Maintenance.Apps;

/// <summary>The parts of an operating system or container engine that are not apps, from <c>infrastructure.txt</c>.</summary>
internal static class Infrastructure
{
    private static readonly ILookup<string, string> Patterns = AppText
        .ReadResource("infrastructure.txt")
        .Split('\n', StringSplitOptions.RemoveEmptyEntries)
        .Where(line => !line.StartsWith('#'))
        .Select(line => line.Split(' '))
        .SelectMany(words => words.Skip(1), (words, pattern) => (Type: words[0], Pattern: pattern))
        .ToLookup(row => row.Type, row => row.Pattern, StringComparer.Ordinal);

    /// <param name="type">service, session, login, loopback, process, image, readonly, udp, tunnel, database or script.</param>
    /// <param name="name">For a service, without the suffix <c>.service</c>.</param>
    public static bool Contains(string type, string? name) =>
        name is not null && Patterns[type].Any(pattern => FileSystemName.MatchesSimpleExpression(pattern, name));
}
