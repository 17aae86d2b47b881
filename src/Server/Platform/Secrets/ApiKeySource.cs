using System.Buffers;
using System.Text.RegularExpressions;
using Jarvis.Server.Platform.Inputs;

namespace Jarvis.Server.Platform.Secrets;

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

    /// <summary>Reads the key file. The key of a model that was added in the dashboard is encrypted.</summary>
    public Func<string, string> ReadFile { get; init; } = TextFile.Read;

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

    public bool TryRead(out string key, out string error)
    {
        key = "";
        error = $"there is no key in {Location}";
        try
        {
            var text = "";
            if (file.Length > 0)
            {
                text = ReadFile(file);
            }
            else if (variable.Length > 0)
            {
                text = environment(variable) ?? "";
            }

            key = PastedText.Clean(KeyPrefix().Replace(PastedText.Clean(text), ""));
        }
        catch (TextEncodingException)
        {
            error = $"{Location} is not valid UTF-8; save it as UTF-8";
            return false;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            error = $"{Location} cannot be read";
            return false;
        }

        if (key.Length == 0)
        {
            return false;
        }

        if (FindProblem(key) is not { } problem)
        {
            return true;
        }

        key = "";
        error = $"{Location} must contain only the key, on one line: {problem}";
        return false;
    }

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
        return source.TryRead(out _, out var cause)
            ? null
            : $"it must name a file that the server can read and that contains only the key, on one line. Cause: {cause}.";
    }

    /// <summary>Whether a key may be sent to this address. Plain HTTP is allowed only for this machine.</summary>
    public static bool IsSecureAddress(Uri address) => address.Scheme == Uri.UriSchemeHttps || address.IsLoopback;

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
