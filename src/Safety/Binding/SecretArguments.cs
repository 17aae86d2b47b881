using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Jarvis.Safety;

/// <summary>Finds the secrets in a call that a job or a schedule would store.</summary>
internal static partial class SecretArguments
{
    /// <summary>Matches a colon before a word that continues a sentence, as in "the password: see the wiki".</summary>
    [GeneratedRegex(
        "(?i): +(?=(?:a|after|an|as|ask|at|before|by|changed|check|done|expired|for|from|in|kept|missing|no|none|not|ok"
            + "|on|only|please|renewed|required|reset|revoked|rotated|same|saved|see|stored|the|to|todo|unchanged|via|yes)"
            + """[.,;]?(?:[ "]|\\n))"""
    )]
    private static partial Regex ColonInSentence { get; }

    /// <summary>Returns the name of the first argument that holds a secret, or null.</summary>
    public static string? Find(PreparedToolCall call, OutputPolicy output)
    {
        var json = ColonInSentence.Replace(call.CanonicalArguments, " ");
        var redacted = JsonNode.Parse(output.RedactArguments(json))!;
        return call.SecretArgument
            ?? JsonNode
                .Parse(json)!
                .AsObject()
                .Where(argument => !JsonNode.DeepEquals(argument.Value, redacted[argument.Key]))
                .Select(argument => argument.Key)
                .FirstOrDefault();
    }
}
