using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>Copies an answer of Proxmox without its secrets. It goes by keys, because the schema describes few answers fully.</summary>
/// <param name="options">
/// A row's masks. With <c>settings</c>, a value is shown only if <see cref="SecretRedactor.RedactSetting"/> knows its key.
/// <c>pending</c> does the same for rows of <c>key</c>, <c>value</c> and <c>pending</c>. <c>!NAME</c> declares a key harmless,
/// and any other word is one more secret key.
/// </param>
internal sealed partial class AnswerMask(IReadOnlyList<string> options)
{
    private const string Blank = SecretRedactor.Blank;

    [Limit("Levels of nesting in an answer of the Proxmox API")]
    private const int MaxDepth = 24;

    private readonly bool _hasSettings = options.Contains("settings");

    public bool HasPendingRows { get; } = options.Contains("pending");

    [GeneratedRegex(@"(?i)(?:\A|[_\-.])(?<!public[_\-])(?:keys?|keyring|psk|secrets)\z")]
    private static partial Regex KeyName { get; }

    [GeneratedRegex(@"(?i)\A(?:description|comments?|notes|notes-template)[0-9]?\z")]
    private static partial Regex NotesName { get; }

    /// <summary>Matches a pair of a property string. The value can be in quotes.</summary>
    [GeneratedRegex("""(?<=\A|[,;])(?<key>[\w.\-]+)=(?:"(?:\\.|[^"\\])*"|[^,]*)""")]
    private static partial Regex Property { get; }

    /// <summary>An <c>@</c> in the path makes the host uncertain, because a proxy's password can contain a slash.</summary>
    [GeneratedRegex(@"\A(?<user>[^/?#]*@)?(?<host>[\w.:\[\]\-]*)(?<path>[/?#][^@]*)?\z")]
    private static partial Regex Address { get; }

    [GeneratedRegex(@"\A(?:[\w.\-]+\.)?(?:proxmox\.com|debian\.org)/[\w./+~\-]*\z")]
    private static partial Regex PublicDownload { get; }

    public JsonNode? Apply(JsonElement answer) => Copy("", answer, depth: 0);

    private JsonNode? Copy(string key, JsonElement value, int depth)
    {
        if (value.ValueKind is JsonValueKind.Null or JsonValueKind.Undefined)
        {
            return null;
        }

        if (IsSecret(key) || depth > MaxDepth)
        {
            return Blank;
        }

        var isSetting = (_hasSettings || HasPendingRows) && key.Length > 0 && !IsHarmless(key);
        if (isSetting && key is "lxc")
        {
            var pairs = SecretRedactor.Default.RedactSetting(key, value.GetRawText());
            return pairs is Blank ? Blank : JsonNode.Parse(pairs);
        }

        if (value.ValueKind is JsonValueKind.Array)
        {
            return new JsonArray([.. value.EnumerateArray().Select(item => Copy(key, item, depth + 1))]);
        }

        if (value.ValueKind is JsonValueKind.Object)
        {
            return isSetting ? Blank : CopyObject(value, depth);
        }

        var text = RequestParameters.ToText(value)!;
        var masked = isSetting ? SecretRedactor.Default.RedactSetting(key, text) : MaskText(key, text);
        return masked == text ? JsonValue.Create(value) : masked;
    }

    private JsonObject CopyObject(JsonElement value, int depth)
    {
        var setting = HasPendingRows ? value.GetMemberText("key") : null;
        JsonObject copy = [];
        foreach (var member in value.EnumerateObject())
        {
            copy[member.Name] = member.Name switch
            {
                "key" when setting is not null => setting,
                "delete" when setting is not null => value.GetNumber("delete"),
                _ => Copy(setting ?? member.Name, member.Value, depth + 1),
            };
        }

        return copy;
    }

    private string MaskText(string key, string text)
    {
        if (NotesName.IsMatch(key))
        {
            return SecretRedactor.Default.RedactNotes(text);
        }

        if (text.Split("://", 2) is [var before, var address])
        {
            text = $"{before}://{MaskAddress(address)}";
        }

        text = Property.Replace(text, pair =>
            IsSecret(pair.Groups["key"].Value) ? $"{pair.Groups["key"].Value}={Blank}" : pair.Value
        );
        return text.Any(char.IsWhiteSpace) ? SecretRedactor.Default.RedactNotes(text) : text;
    }

    /// <summary>Keeps the host of a URL. Its path and query are the secret of many webhooks and private repositories.</summary>
    private static string MaskAddress(string address)
    {
        var parts = Address.Match(address);
        if (!parts.Success)
        {
            return Blank;
        }

        var user = parts.Groups["user"].Success ? $"{Blank}@" : "";
        var (host, path) = (parts.Groups["host"].Value, parts.Groups["path"].Value);
        var isPublic = path is "" or "/" || PublicDownload.IsMatch(host + path);
        return user + host + (isPublic ? path : $"/{Blank}");
    }

    private bool IsHarmless(string key) => options.Contains($"!{key}");

    private bool IsSecret(string key) =>
        !IsHarmless(key)
        && (
            SecretRedactor.IsSecretName(key)
            || KeyName.IsMatch(key)
            || (key is not ("settings" or "pending") && options.Contains(key))
        );
}
