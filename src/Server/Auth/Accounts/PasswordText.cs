using System.Security.Cryptography;
using System.Text;
using Jarvis.Server.Platform.Inputs;

namespace Jarvis.Server.Auth.Accounts;

/// <summary>The password on the first line of a file. Not a record, so that <c>ToString</c> does not print it.</summary>
internal sealed class PasswordText
{
    private PasswordText(string value, string utf8Value, bool isWindows1252)
    {
        Value = value;
        Utf8Value = utf8Value;
        IsWindows1252 = isWindows1252;
    }

    /// <summary>The line without trailing white space. Leading white space and quotes may be intended, so they stay.</summary>
    public string Value { get; }

    /// <summary>The line without encoding detection. Version 0.1.0 stored the hash of this value.</summary>
    public string Utf8Value { get; }

    /// <summary>Whether the encoding is a guess: other single-byte code pages look the same.</summary>
    public bool IsWindows1252 { get; }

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

            if (Value.Any(c => char.IsControl(c) || c == '\uFFFD'))
            {
                return "The password contains control characters or invalid bytes. Save the file as UTF-8.";
            }

            return IsWindows1252
                ? "The password is not valid UTF-8 and was read as Windows-1252. Save the file as UTF-8 if sign-in fails."
                : null;
        }
    }

    /// <exception cref="IOException">The file cannot be read.</exception>
    /// <exception cref="UnauthorizedAccessException">The file cannot be opened.</exception>
    public static PasswordText FromFile(string path)
    {
        var bytes = TextFile.ReadBytes(path);
        using var reader = new StreamReader(new MemoryStream(bytes));
        var utf8Value = GetFirstLine(reader.ReadToEnd());
        var encoding = TextFile.DetectEncoding(bytes);
        // Invalid bytes on a later line must not change a first line that is valid UTF-8.
        if (encoding.IsSingleByte && !utf8Value.Contains('\uFFFD', StringComparison.Ordinal))
        {
            return new(utf8Value, utf8Value, isWindows1252: false);
        }

        return new(GetFirstLine(TextFile.Decode(bytes)), utf8Value, encoding.IsSingleByte);
    }

    /// <summary>For text that is already decoded, such as standard input.</summary>
    public static PasswordText FromText(string text)
    {
        var value = GetFirstLine(text.TrimStart('\uFEFF'));
        return new(value, value, isWindows1252: false);
    }

    /// <summary>Whether the entered text is this password without its quotes or indentation. Takes constant time.</summary>
    public bool MatchesUnwrapped(string entered) =>
        UnwrappedValue is { Length: >= AdminPasswordFile.MinLength } unwrapped
        && CryptographicOperations.FixedTimeEquals(Hash(unwrapped), Hash(entered));

    private static byte[] Hash(string text) => SHA256.HashData(Encoding.UTF8.GetBytes(text));

    private static string GetFirstLine(string text) => text.Split('\r', '\n')[0].TrimEnd();
}
