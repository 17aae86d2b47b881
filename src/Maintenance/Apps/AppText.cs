using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Apps;

/// <summary>The rules for names and other text that a guest reports.</summary>
internal static partial class AppText
{
    private const int MaxNameLength = 200;
    private const int MaxDisplayNameLength = 50;

    [GeneratedRegex(@"\A[A-Za-z0-9_](?:[A-Za-z0-9_.@:-]|\\x[0-9a-f]{2}){0,199}\z")]
    private static partial Regex SafeName { get; }

    [GeneratedRegex("[^A-Za-z0-9_.-]")]
    private static partial Regex ReservedCharacter { get; }

    /// <summary>Whether the name of a container or service can be an argument of a command: no option, path or pattern.</summary>
    public static bool IsSafeName(string name) => SafeName.IsMatch(name);

    /// <summary>Returns one line with every invisible character escaped, or null for an empty text.</summary>
    public static string? Clean(string? text, int maxLength) =>
        string.IsNullOrWhiteSpace(text) ? null : PlainText.Shown(text, maxLength);

    public static string CleanName(string? name) => Clean(name, MaxNameLength) ?? "(unnamed)";

    /// <summary>Returns a short name for a sentence, without spaces or markup. It is still untrusted text.</summary>
    public static string GetDisplayName(string name) =>
        IsSafeName(name) ? PlainText.Shown(name, MaxDisplayNameLength) : "an app with an invalid name";

    /// <summary>Returns an ID that needs no escaping in a URL, and that survives the recreation of a container.</summary>
    public static string CreateId(string cluster, int vmid, AppKind kind, string name)
    {
        var slug = ReservedCharacter.Replace(name, "_");
        if (slug != name)
        {
            slug += "~" + Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(name)), 0, 6);
        }

        return FormattableString.Invariant($"{cluster}~{vmid}~{kind.ToString().ToLowerInvariant()}~{slug}");
    }

    /// <summary>Returns a service's name without the suffix <c>.service</c>.</summary>
    public static string GetShortName(string service) =>
        service.EndsWith(".service", StringComparison.Ordinal) ? service[..^".service".Length] : service;

    public static string ReadResource(string name) => EmbeddedText.Read(typeof(AppText), name);
}
