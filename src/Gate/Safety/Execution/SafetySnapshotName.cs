using System.Security.Cryptography;

namespace Jarvis.Safety;

/// <summary>Names a safety snapshot after its change, such as <c>jarvis-install-nginx-3fa2</c>.</summary>
public static class SafetySnapshotName
{
    /// <summary>Proxmox allows 40 characters for the whole name.</summary>
    private const int MaxTitleLength = 28;

    public static string Create(string title)
    {
        var text = string.Concat(title.Select(c => char.IsAsciiLetterOrDigit(c) ? char.ToLowerInvariant(c) : ' '));
        var words = string.Join('-', text.Split(' ', StringSplitOptions.RemoveEmptyEntries));
        var label = words.Length == 0 ? "change" : words[..Math.Min(words.Length, MaxTitleLength)].TrimEnd('-');
        return $"jarvis-{label}-{RandomNumberGenerator.GetHexString(4, lowercase: true)}";
    }
}
