using System.Buffers;
using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Jarvis.Safety;

/// <summary>Redacts known secrets, text that looks like a secret, and the settings of guests that can hold one.</summary>
public sealed partial class SecretRedactor(IReadOnlyList<string> known)
{
    public const string Blank = "[redacted]";
    private const int MinSecretLength = 6;

    /// <summary>The endings of names whose value is a secret.</summary>
    private const string SecretWords =
        @"(?:password|passwd|passphrase|passcode|secret|token|credential|pwd|secret[_\-]key[_\-]base"
        + @"|passwordsalt|(?:pre[_\-]?shared|signing|jwt)[_\-]?key"
        + @"|(?:api|private|access|secret|encryption|license|recovery|master|auth)(?:[_\-]?|(?<!\bno \w+) )key"
        + @"|(?<![a-z])(?:(?:db|root|admin|user|require)?pass|pw|psk)|(?-i:(?<=[A-Z0-9_])(?:PASS|KEY|SALT)))";

    /// <summary>Words that begin a reason. None of them can be a secret.</summary>
    private const string SentenceStarts =
        "a|an|the|this|that|these|it|its|they|their|there|no|not|none|nothing|only|all|other|another|cannot|could"
        + "|unable|failed|before|reading|running|setting|scheduled|permission|connection|data|packages|snapshots"
        + "|apt|ceph|jarvis|proxmox|pvesm";

    /// <summary>
    /// Follows the colon in "Cannot reach vault-token: the node is offline", whose name is that of a host or a storage.
    /// The exemption depends on no name that a user can choose, and shows only a word of <see cref="SentenceStarts"/>.
    /// </summary>
    private const string ReasonAfterName =
        $@"(?<=(?<![\w.\-])[a-z0-9][a-z0-9.\-]{{0,62}}(?:token|secret):) (?:{SentenceStarts}) \w";

    /// <summary>Follows a name whose value only says where the secret comes from, or is a pattern of sed.</summary>
    private const string ReferenceAfterName =
        """[ \t]{0,3}["']?(?:!secret \w|\.\*/|(?:\$\{\w+\}|\$http_\w+|\{\{generate:\w+\}\}/?)(?![^\s"',;]))""";

    private const string KeyLabel = "(?:[A-Z ]{0,40}PRIVATE KEY(?: BLOCK)?|OpenVPN Static key V1)";

    private const string HarmlessNames = @"pub(?:lic)?[_\-]?key|(?:proxy|fastcgi|uwsgi|grpc)_pass";

    // Configuration files store notes with their colons percent-encoded. ConfigSecret handles an arrow before a quote.
    private const string NameEnd =
        $"(?<!{HarmlessNames})"
        + """(?:["'`]|\*{1,2})?\s{0,3}(?:=(?!>[ \t]{0,40}["'])|:|%3A)(?>(?:\*{1,2}(?=\s))?)"""
        + $"(?!{ReasonAfterName}|{ReferenceAfterName})";

    private static readonly SearchValues<char> ShellOperators = SearchValues.Create("|&;`(<>");

    private readonly string[] _knownSecrets =
    [
        .. known.Where(s => s.Length >= MinSecretLength).OrderByDescending(s => s.Length),
    ];

    /// <summary>A redactor without known secrets.</summary>
    public static SecretRedactor Default { get; } = new([]);

    public string Redact(string text)
    {
        if (text.Length < MinSecretLength)
        {
            return text;
        }

        // Known secrets and private keys go first, because the other patterns could cut them in two.
        text = ConfigSecret().Replace(RedactKnown(text), Hide);
        text = ProseMasks.MaskInText(SettingMasks.MaskInText(text));
        return RedactWords(SecretPhrase().Replace(text, Hide), Hide);
    }

    /// <summary>Redacts the text of a file by its format, and keeps its lines. The path tells formats apart.</summary>
    public string RedactFile(string path, string text)
    {
        text = KnownTokenFormat().Replace(FileRedactor.Redact(path, RedactOwnSecrets(text)), Blank);
        if (FileRedactor.IsLog(path))
        {
            return string.Join('\n', text.Split('\n').Select(Redact));
        }

        // The files of Proxmox can hold a guest's variables, command lines and notes.
        var isProxmoxFile = path.StartsWith("/etc/pve/", StringComparison.Ordinal);
        text = SettingMasks.MaskInText(text);
        return isProxmoxFile ? ProseMasks.MaskInText(text) : text;
    }

    public static bool IsLogFile(string path) => FileRedactor.IsLog(path);

    /// <summary>Whether a script, or the new text of a file, holds a secret that its name or format reveals.</summary>
    internal bool ContainsSecret(string text) =>
        RedactKnown(text) != text || KnownTokenFormat().IsMatch(text) || FileRedactor.ContainsSecret(text);

    /// <summary>Redacts notes and comments, in which users also give a secret in a sentence.</summary>
    public string RedactNotes(string notes) => Redact(ProseMasks.MaskInNotes(RedactKnown(notes)));

    /// <summary>
    /// Redacts the value of a Proxmox setting for a reader. Notes stay readable, and environment variables and command
    /// lines keep their names and options. A setting that is not known to be harmless is redacted entirely.
    /// </summary>
    public string RedactSetting(string key, string value) =>
        key switch
        {
            "lxc" => RedactRawLxcSettings(value),
            "description" or "comments" => RedactNotes(value),
            _ => Redact(SettingMasks.Mask(SettingCatalog.Classify(key, value), value)),
        };

    /// <summary>
    /// Redacts the value of a Proxmox setting that will be stored. Only a value with a fixed format is kept. Free text is
    /// reduced to its length, which shows most edits.
    /// </summary>
    public string RedactStoredSetting(string key, string value) =>
        SettingCatalog.Classify(key, value) switch
        {
            SettingKind.Structured => RedactWords(value, Hide),
            SettingKind.Secret => Blank,
            SettingKind.Environment when key is "env" => Blank,
            _ => string.Create(CultureInfo.InvariantCulture, $"[redacted, length {value.Length}]"),
        };

    /// <summary>
    /// Redacts single words and private keys, but never the rest of a line or what a shell would run. Plans and the audit
    /// log use it, so that a command cannot hide from its approver behind something that looks like a setting.
    /// </summary>
    internal string RedactWords(string text) => RedactWords(text, HideExceptCommands);

    private static string Hide(Match match) => match.Groups["name"].Value + Blank;

    private static string HideExceptCommands(Match match)
    {
        var name = match.Groups["name"].Value;
        if (EndOfCommandPrefix().IsMatch(name))
        {
            return match.Value;
        }

        var commandStart = match.ValueSpan[name.Length..].IndexOfAny(ShellOperators);
        return commandStart switch
        {
            < 0 => name + Blank,
            0 => match.Value,
            _ => name + Blank + match.Value[(name.Length + commandStart)..],
        };
    }

    private string RedactWords(string text, MatchEvaluator hide)
    {
        text = RedactKnown(text);
        if (text.Length < MinSecretLength)
        {
            return text;
        }

        text = SecretWord().IsMatch(text) ? NamedSecret().Replace(text, hide) : text;
        text = Authorization().Replace(text, hide);
        text = UserInfo().Replace(text, hide);
        return KnownTokenFormat().Replace(text, Blank);
    }

    /// <summary>Like <see cref="Redact(JsonNode, Func{string, string}, IEnumerable{string})"/>, but with <see cref="RedactWords(string)"/>.</summary>
    internal JsonNode? RedactWords(JsonNode? node) => RedactNode(node, RedactWords);

    private string RedactKnown(string text) => PrivateKey().Replace(RedactOwnSecrets(text), Blank);

    private string RedactOwnSecrets(string text)
    {
        foreach (var secret in _knownSecrets)
        {
            text = text.Replace(secret, Blank, StringComparison.Ordinal);
        }

        return text;
    }

    /// <summary>Proxmox returns a container's raw LXC settings as a JSON list of key and value pairs.</summary>
    private string RedactRawLxcSettings(string json)
    {
        try
        {
            return JsonNode.Parse(json) is JsonArray pairs
                ? new JsonArray([.. pairs.Select(RedactPair)]).ToJsonString()
                : Blank;
        }
        catch (JsonException)
        {
            return Blank;
        }

        JsonNode RedactPair(JsonNode? pair) =>
            pair is JsonArray and [JsonValue key, JsonValue value]
                ? new JsonArray(key.ToString(), RedactSetting(key.ToString(), value.ToString()))
                : JsonValue.Create(Blank);
    }

    /// <summary>
    /// Whether the name suggests a secret, such as <c>password</c>, <c>api_key</c> or <c>cipassword</c>.
    /// </summary>
    public static bool IsSecretName(string name) => SecretName().IsMatch(name);

    /// <summary>
    /// Applies <paramref name="clean"/> to every string and redacts it. Values of properties with secret names are
    /// redacted entirely. The strings in <paramref name="alreadyRedacted"/> stay as they are.
    /// </summary>
    public JsonNode? Redact(JsonNode? node, Func<string, string> clean, IEnumerable<string>? alreadyRedacted = null)
    {
        // The rows of a list repeat all their keys and most of their values.
        var seen = (alreadyRedacted ?? []).Distinct().ToDictionary(text => text, StringComparer.Ordinal);
        return RedactNode(node, text =>
            seen.TryGetValue(text, out var redacted) ? redacted : seen[text] = Redact(clean(text))
        );
    }

    private static JsonNode? RedactNode(JsonNode? node, Func<string, string> redact) =>
        node switch
        {
            JsonObject fields => new JsonObject(
                fields
                    .Select(f =>
                        KeyValuePair.Create(
                            redact(f.Key),
                            IsSecretName(f.Key) ? RedactAll(f.Value) : RedactNode(f.Value, redact)
                        )
                    )
                    .DistinctBy(f => f.Key)
            ),
            JsonArray items => new JsonArray([.. items.Select(item => RedactNode(item, redact))]),
            JsonValue value when value.TryGetValue<string>(out var text) => JsonValue.Create(redact(text)),
            _ => node?.DeepClone(),
        };

    // Redacts all values under a secret name, at any depth. Booleans and nulls are not secrets.
    private static JsonNode? RedactAll(JsonNode? value) =>
        value switch
        {
            JsonObject fields => new JsonObject(fields.Select(f => KeyValuePair.Create(f.Key, RedactAll(f.Value)))),
            JsonArray items => new JsonArray([.. items.Select(RedactAll)]),
            JsonValue scalar when scalar.GetValueKind() is JsonValueKind.String or JsonValueKind.Number =>
                JsonValue.Create(Blank),
            _ => value?.DeepClone(),
        };

    [GeneratedRegex(
        @"(?i)(?:\A|[_\-.])(?:password|passwd|passphrase|secret|token|api_?key|private_?key|access_?key"
            + @"|credentials?|cookie|ticket|csrf\w*|authorization)\z|(?i)(?:password|secret|token|apikey)\z"
    )]
    private static partial Regex SecretName();

    /// <summary>Rules out most texts much faster than <see cref="NamedSecret"/>, which backtracks in every word.</summary>
    [GeneratedRegex("(?i)" + SecretWords)]
    private static partial Regex SecretWord();

    [GeneratedRegex(
        @"(?i)(?<name>\b[a-z0-9_\-.]{0,40}" + SecretWords + NameEnd + """\s{0,3}["']?)(?!\[redacted\])[^\s"'&,;]+"""
    )]
    private static partial Regex NamedSecret();

    /// <summary>Matches a value in quotes, a value with punctuation in it, a table cell, and an option's value.</summary>
    /// <remarks>The source generator falls back to the interpreter for a backreference that ignores case.</remarks>
    [GeneratedRegex(
        "(?i)(?<name>"
            + SecretWords
            + NameEnd
            + """ {0,3}(?<quote>["']))(?![\s,;)])(?:(?!(?-i:\k<quote>))[^\r\n]){1,200}(?=(?-i:\k<quote>))"""
            + "|(?<name>"
            + SecretWords
            + NameEnd
            + """ {1,3})(?!\[redacted\])[^\s"']*[^\s"',;]"""
            + "|(?<name>"
            + SecretWords
            + """=)[^\s"'&,;]+(?:[&,;](?>[^\s"'&,;=]+)(?!=))+"""
            + @"|(?<name>\| *\**[a-z ]{0,20}"
            + SecretWords
            + @"\** *\| *)[^\s|]+(?= *\|)"
            + """|(?<name>(?<!\S)--(?:password|passphrase|requirepass|secret|token|api-key) +["']?)[^\s"'\-][^\s"']{3,}"""
    )]
    private static partial Regex SecretPhrase();

    /// <summary>
    /// Matches the forms of configuration files: PHP's arrays and constants, an XML element, an assignment that is aligned
    /// with others, a long value of "key", and a line with only a directive and its value. Not for plans, because a shell
    /// reads them differently.
    /// </summary>
    [GeneratedRegex(
        "(?im)(?<name>(?:"
            + SecretWords
            + """["']?[ \t]{0,40}=>|\b(?:define|env)\( ?["']\w{0,40}"""
            + SecretWords
            + """["'] ?,)[ \t]{0,40}(?<quote>["']))(?:\\.|(?!(?-i:\k<quote>))[^\r\n])+"""
            + @"|(?<name><[\w.\-]{0,40}"
            + SecretWords
            + @">)[^<\r\n]+(?=</)"
            + @"|(?<name>^[ \t]{0,40}[\w.\-]{0,40}"
            + SecretWords
            + @"(?:[ \t]{4,40}=(?!>)[ \t]{0,40}|[ \t]{0,3}[=:][ \t]{4,40}))\S[^\r\n]*"
            + """|(?<name>^[ \t]{0,40}key[ \t]{0,3}[=:][ \t]{0,3}["']?)(?=[\w\-+]*[0-9])[\w\-+]{20,}=*"""
            + @"|(?<name>^[ \t]{0,40}(?-i:requirepass|masterauth|password)[ \t]+)(?![=:]|(?:required|incorrect|expired)\b)"
            + """(?:"[^"\r\n]+"|\S+)(?=[ \t]*\r?$)"""
    )]
    private static partial Regex ConfigSecret();

    [GeneratedRegex(
        @"(?i)(?<name>\b(?:authorization|proxy-authorization)["":=\s]{1,4}(?:(?:bearer|basic|digest)\s+)?"
            + @"|\bbearer\s+|PVEAPIToken=|PVEAuthCookie=)(?!\[redacted\]|(?:bearer|basic|digest)\s|"
            + ReferenceAfterName
            + @")[^\s""',;]{4,}"
    )]
    private static partial Regex Authorization();

    /// <summary>Matches a URL's user and password, and a token in place of the user.</summary>
    [GeneratedRegex(
        @"(?i)(?<name>\b[a-z][a-z0-9+.\-]{1,20}(?::|%3A)//)(?:[^\s/@""']{0,200}[:%][^\s/@""']{0,200}|[^\s/@""']{16,200})(?=@)"
    )]
    private static partial Regex UserInfo();

    /// <summary>After a line break or an empty assignment, a shell takes the next word as a command.</summary>
    [GeneratedRegex(@"[\r\n]|\S=\s")]
    private static partial Regex EndOfCommandPrefix();

    [GeneratedRegex($@"-----BEGIN {KeyLabel}-----[\s\S]*?(?:-----END {KeyLabel}-----|\z)")]
    private static partial Regex PrivateKey();

    [GeneratedRegex(
        @"\beyJ[A-Za-z0-9_\-]{8,}\.[A-Za-z0-9_\-]{4,}\.[A-Za-z0-9_\-]*|\b(?:sk|pk|rk)-[A-Za-z0-9_\-]{16,}"
            + @"|\bgh[pousr]_[A-Za-z0-9]{20,}|\bgithub_pat_[A-Za-z0-9_]{20,}|\bAKIA[0-9A-Z]{16}\b"
            + @"|\bxox[abprs]-[A-Za-z0-9\-]{10,}|\$(?:5|6|y|2[aby]|apr1)\$[./A-Za-z0-9$]{20,}|jvp_[A-Za-z0-9]{28}"
            // A private key in Base64, as Kubernetes and Traefik store it.
            + @"|LS0tLS1CRUdJTiB(?:QUklWQVRF|SU0EgUFJJVkFUR|FQyBQUklWQVRF|PUEVOU1NIIFBSSVZBVE)[A-Za-z0-9+/=]*"
    )]
    private static partial Regex KnownTokenFormat();
}
