using System.Security.Cryptography;
using System.Text;
using Jarvis.Platform.Core;

namespace Jarvis.Platform.Auth;

/// <summary>The password on the first line of a file. Not a record, so that <c>ToString</c> does not print it.</summary>
internal sealed class PasswordText
{
    private PasswordText(string value) => Value = value;

    /// <summary>The line without trailing white space. Leading white space and quotes may be intended, so they stay.</summary>
    public string Value { get; }

    /// <summary>The password without leading white space and quotes, or null if it has neither.</summary>
    public string? UnwrappedValue => PastedText.Clean(Value) is var clean && clean != Value ? clean : null;

    /// <summary>Describes how the password may differ from the intended one, or null. Never contains the password.</summary>
    public string? Warning
    {
        get
        {
            if (UnwrappedValue is not null)
            {
                return PastedText.IsQuoted(PastedText.Trim(Value))
                    ? "The password is enclosed in quotes, which count as part of it. Remove them if they are not intended."
                    : "The password has leading white space or an invisible character, which counts as part of it. "
                        + "Remove it if it is not intended.";
            }

            return Value.Any(c => char.IsControl(c) || c == '\uFFFD')
                ? "The password contains control characters or invalid bytes. Save the file as UTF-8."
                : null;
        }
    }

    /// <exception cref="IOException">The file cannot be read or decoded.</exception>
    /// <exception cref="UnauthorizedAccessException">The file cannot be opened.</exception>
    public static PasswordText FromFile(string path) => FromText(TextFile.Read(path));

    /// <summary>For text that is already decoded, such as standard input.</summary>
    public static PasswordText FromText(string text) => new(GetFirstLine(text.TrimStart('\uFEFF')));

    /// <summary>Whether the entered text is this password without its quotes or indentation. Takes constant time.</summary>
    public bool MatchesUnwrapped(string entered) =>
        UnwrappedValue is { Length: >= AdminPasswordFile.MinLength } unwrapped
        && CryptographicOperations.FixedTimeEquals(Hash(unwrapped), Hash(entered));

    private static byte[] Hash(string text) => SHA256.HashData(Encoding.UTF8.GetBytes(text));

    private static string GetFirstLine(string text) => text.Split('\r', '\n')[0].TrimEnd();
}
