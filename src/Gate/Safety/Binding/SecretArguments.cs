using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Jarvis.Safety;

/// <summary>Finds the secrets in a call that a job or a schedule would store.</summary>
internal static partial class SecretArguments
{
    private const string ReferenceForms =
        @"(?:\{\{generate:\w+\}\}|\$\{\w+(?::?\?[\w .]{0,80}|:-)?\}|\$[A-Z_][A-Z0-9_]*|(?i:true|false|yes|no|null)|ALL"
        + @"|/(?:app|data|etc|home|mnt|opt|root|run|srv|usr|var)(?:/[\w.\-]+)*(?::ro)?)";

    /// <summary>Matches a whole value that is a placeholder, a variable, a switch or a path, and the start of a command's output.</summary>
    [GeneratedRegex(
        @"(?<=://)[^\s/@:""']{0,200}:"
            + ReferenceForms
            + @"(?=@)|(?<=(?<quote>[""']))"
            + ReferenceForms
            + @"(?=\k<quote>)|(?<=[=:\s])"
            + ReferenceForms
            + @"(?=[\s,;&""']|\z)|\$\("
    )]
    private static partial Regex Reference { get; }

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
        var arguments = BlankReferences(JsonNode.Parse(ColonInSentence.Replace(call.CanonicalArguments, " ")))!;
        var redacted = JsonNode.Parse(output.RedactArguments(arguments.ToJsonString()))!;
        return call.SecretArgument
            ?? arguments
                .AsObject()
                .Where(argument => !JsonNode.DeepEquals(argument.Value, redacted[argument.Key]))
                .Select(argument => argument.Key)
                .FirstOrDefault();
    }

    private static JsonNode? BlankReferences(JsonNode? node) =>
        node switch
        {
            JsonObject fields => new JsonObject(
                fields.Select(field => KeyValuePair.Create(field.Key, BlankReferences(field.Value)))
            ),
            JsonArray items => new JsonArray([.. items.Select(BlankReferences)]),
            JsonValue value when value.TryGetValue<string>(out var text) => JsonValue.Create(
                Reference.Replace(text, SecretRedactor.Blank)
            ),
            _ => node?.DeepClone(),
        };
}
