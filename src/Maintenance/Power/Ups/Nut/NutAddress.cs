using System.Text.RegularExpressions;

namespace Jarvis.Maintenance.Power;

/// <summary>The address of a NUT server (<c>upsd</c>).</summary>
internal sealed partial record NutAddress(string Host, int Port)
{
    public const int DefaultPort = 3493;
    public const int MaxUpsNameLength = 64;

    /// <summary>Such a name needs no quoting in a command, and cannot contain a second command.</summary>
    public static bool IsValidUpsName(string name) => name.Length <= MaxUpsNameLength && UpsNamePattern().IsMatch(name);

    public override string ToString() =>
        Host.Contains(':', StringComparison.Ordinal) ? $"[{Host}]:{Port}" : $"{Host}:{Port}";

    [GeneratedRegex(@"\A[A-Za-z0-9._-]+\z")]
    private static partial Regex UpsNamePattern();
}

/// <summary>A UPS could not be read. The message is for users, and contains no text from the server.</summary>
internal sealed class NutException(string message) : Exception(message);
