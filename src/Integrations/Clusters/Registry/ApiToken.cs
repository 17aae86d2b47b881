using System.Text.RegularExpressions;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>Parses a Proxmox API token from one line, an HTTP header, Proxmox's dialog or the output of <c>pveum</c>.</summary>
internal static partial class ApiToken
{
    [Limit("Characters of pasted text in which an API token is found")]
    public const int MaxTextLength = 4096;

    /// <summary>On success, the token is <c>USER@REALM!TOKENID=SECRET</c>. The error never contains the text.</summary>
    /// <remarks>The separator is only for the format in the error. Proxmox Backup Server uses a colon.</remarks>
    public static Result<string, string> Parse(string text, char separator = '=')
    {
        var expected = $"Expected USER@REALM!TOKENID{separator}SECRET.";
        if (text.Length > MaxTextLength)
        {
            return new(error: $"The text is longer than {MaxTextLength} characters. {expected}");
        }

        var line = PastedText.Clean(HeaderPrefix().Replace(PastedText.Clean(text), ""));
        if (SingleLine().IsMatch(line))
        {
            return new(value: line);
        }

        var ids = FindDistinct(TokenId(), line);
        var secrets = FindDistinct(Uuid(), TokenId().Replace(line, " "));
        if (ids is [var id] && secrets is [var secret])
        {
            return new(value: $"{id}={secret}");
        }

        var cause = (ids.Count, secrets.Count) switch
        {
            (0, 0) when line.Length == 0 => "The token is empty.",
            (0, 0) => "The text contains no token ID and no secret.",
            (0, 1) => "The token ID is missing before the secret.",
            (1, 0) => "The secret is missing or incomplete.",
            _ => "The text contains more than one token.",
        };
        return new(error: $"{cause} {expected}");
    }

    /// <exception cref="IOException">The file cannot be read or contains no token.</exception>
    /// <exception cref="UnauthorizedAccessException">The file cannot be opened.</exception>
    public static string ReadFile(string path, Func<string, string>? read = null)
    {
        var (token, error) = Parse((read ?? TextFile.Read)(path));
        return token ?? throw new IOException($"{path}: {error}");
    }

    /// <summary>Returns <c>USER@REALM!TOKENID</c> of a parsed token.</summary>
    public static string GetId(string token) => token[..token.IndexOf('=', StringComparison.Ordinal)];

    private static List<string> FindDistinct(Regex pattern, string text) =>
        [.. pattern.Matches(text).Select(match => match.Value).Distinct(StringComparer.Ordinal)];

    [GeneratedRegex(@"\A(?:Authorization:\s*)?PVEAPIToken[= ]", RegexOptions.IgnoreCase)]
    private static partial Regex HeaderPrefix();

    [GeneratedRegex(@"\A[^\s:/!=""'`“‘„][^\s:/!=]*@[A-Za-z][\w.\-]*![A-Za-z][\w.\-]*=[\w.+/~\-]+\z")]
    private static partial Regex SingleLine();

    // A user name can contain an apostrophe, but a leading one is a quote.
    [GeneratedRegex(@"[^\s:/!=""│|'`“‘„][^\s:/!=""│|]*@[A-Za-z][\w.\-]*![A-Za-z][\w.\-]*")]
    private static partial Regex TokenId();

    [GeneratedRegex(@"(?<![\w\-])[0-9A-Fa-f]{8}(?:-[0-9A-Fa-f]{4}){3}-[0-9A-Fa-f]{12}(?![\w\-])")]
    private static partial Regex Uuid();
}
