using System.Text.RegularExpressions;

namespace Jarvis.Operations.Planning;

/// <summary>Reads the major and minor version from the names that Proxmox uses.</summary>
internal static partial class VersionText
{
    /// <summary>Reads 10.1 from a machine type such as <c>pc-q35-10.1+pve0</c> or a package version such as <c>10.1.2-3</c>.</summary>
    public static Version? Parse(string? text) =>
        Version.TryParse(MajorMinor().Match(text ?? "").Value, out var version) ? version : null;

    [GeneratedRegex(@"[0-9]+\.[0-9]+")]
    private static partial Regex MajorMinor();
}
