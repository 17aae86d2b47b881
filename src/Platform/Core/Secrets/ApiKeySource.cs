using System.Buffers;
using System.Text.RegularExpressions;
using Jarvis.Safety;

namespace Jarvis.Platform.Core;

/// <summary>
/// Reads a provider's API key from a file, or else from an environment variable. The key is read for every request and
/// never cached, so a new key needs no restart.
/// </summary>
internal sealed partial class ApiKeySource(
    string file,
    string variable,
    Func<string, string?> environment,
    string? location = null
)
{
    private static readonly SearchValues<char> Printable = SearchValues.Create([
        .. Enumerable.Range('!', '~' - '!' + 1).Select(c => (char)c),
    ]);

    /// <summary>Describes where the key is stored, for error messages.</summary>
    public string Location =>
        location
        ?? (file, variable) switch
        {
            ({ Length: > 0 }, _) => $"the file {file}",
            (_, { Length: > 0 }) => $"the environment variable {variable}",
            _ => "nowhere",
        };

    /// <summary>Whether a key file or variable is configured.</summary>
    public bool IsConfigured => file.Length > 0 || variable.Length > 0;

    public static ApiKeySource FromFile(string file) => new(file, "", _ => null);

    /// <summary>A key that was entered in the dashboard. Null for none.</summary>
    public static ApiKeySource FromValue(string? key) => new("", key is null ? "" : "key", _ => key, "the field");

    /// <summary>Returns the key, or a clause that says why there is none. The error never contains the key.</summary>
    public Result<string, string> Read()
    {
        string key;
        try
        {
            key = PastedText.Clean(KeyPrefix().Replace(PastedText.Clean(ReadText()), ""));
        }
        catch (TextEncodingException)
        {
            return new(error: $"{Location} is not valid UTF-8; save it as UTF-8");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return new(error: $"{Location} cannot be read");
        }

        if (key.Length == 0)
        {
            return new(error: $"there is no key in {Location}");
        }

        return FindProblem(key) is { } problem
            ? new(error: $"{Location} must contain only the key, on one line: {problem}")
            : new(value: key);
    }

    /// <summary>Like <see cref="Read"/>, but returns an empty key if no file or variable is configured.</summary>
    public Result<string, string> ReadIfConfigured() => IsConfigured ? Read() : new(value: "");

    /// <summary>
    /// Returns the problem with a key file, or null. The path is not echoed, because it may be a key that was pasted
    /// into the wrong setting.
    /// </summary>
    public static string? ValidateFile(string file)
    {
        if (file.Length == 0)
        {
            return null;
        }

        var source = new ApiKeySource(file, "", _ => null, "the file");
        return source.Read().Error is { } cause
            ? $"it must name a file that the server can read and that contains only the key, on one line. Cause: {cause}."
            : null;
    }

    /// <summary>Whether a key may be sent to this address. Plain HTTP is allowed only for this machine.</summary>
    public static bool IsSecureAddress(Uri address) => address.Scheme == Uri.UriSchemeHttps || address.IsLoopback;

    private string ReadText()
    {
        if (file.Length > 0)
        {
            return TextFile.Read(file);
        }

        return variable.Length > 0 ? environment(variable) ?? "" : "";
    }

    private static string? FindProblem(string key) =>
        key switch
        {
            _ when key.AsSpan().ContainsAny('\r', '\n') => "found several lines",
            { Length: > 1_000 } => "found more than 1,000 characters",
            _ when key.Any(char.IsWhiteSpace) => "found white space inside the key",
            _ when key.AsSpan().ContainsAnyExcept(Printable) => "found a character that is not printable ASCII",
            _ => null,
        };

    // A line copied from an environment file or an HTTP header.
    [GeneratedRegex(@"\A(?:(?:export\s+)?[A-Z][A-Z0-9_]*_(?:KEY|TOKEN)=(?=[^=])|(?:Authorization:\s*)?Bearer +)")]
    private static partial Regex KeyPrefix();
}
