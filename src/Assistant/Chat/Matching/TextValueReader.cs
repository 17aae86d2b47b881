using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>Reads paths, addresses, times, names and free text for string parameters, as the user wrote them.</summary>
/// <param name="request">The message.</param>
/// <param name="vocabulary">The words that describe the tool, which are not values.</param>
/// <param name="used">The indexes of the tokens that are already arguments. Each value that is read is added.</param>
/// <param name="isLookup">Whether the tool neither changes nor sends anything.</param>
internal sealed partial class TextValueReader(
    MatchRequest request,
    CapabilityVocabulary vocabulary,
    HashSet<int> used,
    bool isLookup
)
{
    private const int MaxScheduleWords = 10;

    private readonly HashSet<string> _values = new(StringComparer.Ordinal);

    private string Text => request.Message.Tokenized.Text;

    private string? UnknownName => request.Value is { Placeholder: MatchRequest.AnyName } name ? name.Value : null;

    /// <summary>Reads a value that its form identifies, such as a path, or that follows the parameter's name.</summary>
    public JsonNode? FindMarked(ToolParameter parameter) =>
        parameter.Facts.Format switch
        {
            ValueFormat.Url => Take(Url()),
            ValueFormat.Path => Take(AbsolutePath()),
            ValueFormat.Volume => Take(Volume()),
            ValueFormat.TaskId => Take(TaskId()),
            ValueFormat.FilePattern => Take(Wildcard()),
            ValueFormat.FileName => Take(FileName()),
            ValueFormat.Time => FindTime(parameter),
            ValueFormat.Service when isLookup && request.Tokens.Count(t => Vocabulary.IsService(t.Text)) > 1 => null,
            ValueFormat.Service => FindService(),
            _ => FindByName(parameter),
        };

    /// <summary>Reads a required value that nothing marks: quoted text, the end of the message, or the only unknown word.</summary>
    public JsonNode? FindRemaining(ToolParameter parameter)
    {
        if (!parameter.IsRequired || !CanBeGuessed(parameter.Facts))
        {
            return null;
        }

        if (isLookup && parameter.Name is "query")
        {
            return Take(IpAddress()) ?? Take(Quoted()) ?? Take(UnknownName) ?? Take(TrailingText());
        }

        // A query may leave the network, so the message has to name the tool: "search the web for …".
        if (parameter.Name is "query" && !request.Tokens.Any(t => vocabulary.IsInName(t.Text)))
        {
            return null;
        }

        var quoted = Take(Quoted());
        if (quoted is not null || parameter.Name is "command" or "text" or "query")
        {
            return quoted ?? (parameter.Name is "command" ? Take(Command()) : Take(TrailingText()));
        }

        // A remark after a request has no value for it: "install htop on pve1, I want to watch the fans".
        var remarks = request.Find("remark.statement").Select(match => match.Start).Where(start => start > 0);
        var end = remarks.DefaultIfEmpty(request.Tokens.Count).Min();
        // The first of several words is the verb.
        var unknown = Enumerable.Range(0, end).Skip(end == 1 ? 0 : 1).Where(IsFreeWord).ToList();
        if (parameter.IsList && unknown.Count > 0)
        {
            return new JsonArray([.. unknown.Select(i => (JsonNode?)Take(request.Tokens[i].Text))]);
        }

        // An ordinary English word is no name for a change: "make a copy that I can test".
        return unknown is [var only] && (isLookup || !Vocabulary.IsCorrectlySpelled(request.Tokens[only].Text))
            ? Take(request.Tokens[only].Text)
            : null;
    }

    /// <summary>A value that has a strict form, or comes from another tool, is never guessed.</summary>
    private static bool CanBeGuessed(ParameterFacts facts) =>
        facts.SourceTool is null && facts.Format is ValueFormat.None or ValueFormat.Service or ValueFormat.FilePattern;

    private string? FindByName(ToolParameter parameter) =>
        parameter switch
        {
            { Words: [.., "path"] } => Take(AbsolutePath()),
            { Facts.AddsIfOmitted: true } => FindExisting(parameter),
            { Name: "schedule" } => FindSchedule(),
            { Name: "app" } when request.App is { } app => app.Name.Value,
            { Name: "person" } => Take(UnknownName),
            { Name: "ip_address" } => Take(IpAddress()),
            { Name: "camera" } => FindDevice(request.HomeNames.Cameras) ?? Take(FindNextTo("camera")),
            { Name: "entity" or "door" or "thermostat" } => FindDevice(request.HomeNames.Entities),
            { Name: "name" } => Take(Named()) ?? FindQuoted(parameter),
            // Another tool supplies the ID, so "run the job early" names no job.
            { Facts.SourceTool: not null } when !isLookup => null,
            _ => FindQuoted(parameter)
                ?? Take(FindLikeExample(parameter) ?? FindSynonym(parameter))
                ?? Take(FindNextTo(parameter.Words[^1])),
        };

    private string? FindService() =>
        Take(request.Tokens.FirstOrDefault(t => t.Name is null && Vocabulary.IsService(t.Text))?.Text)
        ?? Take(FindNextTo("service", "unit", "daemon"));

    private string? FindQuoted(ToolParameter parameter) =>
        request.Message.Tokenized.HasAny(parameter.Words[^1]) ? Take(Quoted()) : null;

    private bool IsFreeWord(int index) =>
        request.Tokens.ElementAtOrDefault(index) is { Name: null, Classes: ["<unknown>"] } token
        && !used.Contains(index)
        && !request.IsCluster(token)
        && !Vocabulary.IsStopWord(token.Text)
        && !Vocabulary.IsKnownWord(token.Text);

    // "The nginx service" and "service nginx".
    private string? FindNextTo(params string[] labels) =>
        request
            .Tokens.Index()
            .Where(t => t.Item.Name is null && labels.Contains(t.Item.Text))
            .SelectMany(t => (int[])[t.Index + 1, t.Index - 1])
            .Where(i => i > 0 && IsFreeWord(i))
            .Select(i => request.Tokens[i].Text)
            .FirstOrDefault();

    private string? FindLikeExample(ToolParameter parameter) =>
        (
            from example in parameter.Facts.Examples
            let prefix = Digits().Replace(example, "")
            from token in request.Tokens
            where token.Name is null && prefix.Length > 1
            let isNumbered = prefix != example && token.Text != prefix && Digits().Replace(token.Text, "") == prefix
            let isSame = CapabilityVocabulary.Stem(token.Text) == CapabilityVocabulary.Stem(example)
            where isNumbered || (isSame && IsMeant(parameter))
            select isNumbered ? token.Text : example
        ).FirstOrDefault();

    // In "start it with the host", the word is no CPU type: an option of a change has to be named.
    private bool IsMeant(ToolParameter parameter) =>
        isLookup || parameter.IsRequired || parameter.IsList || request.Message.Tokenized.HasAny([.. parameter.Words]);

    private string? FindSynonym(ToolParameter parameter) =>
        parameter.Facts.Examples.FirstOrDefault(text =>
            request.Matches($"value.{parameter.Name}.{text.Replace(' ', '-')}")
        );

    private string? FindDevice(IReadOnlyList<HomeEntityName> devices)
    {
        if (HomeEntityNames.FindIn(request.Message.Tokenized, devices, []) is not var (device, position))
        {
            return null;
        }

        var words = Enumerable.Range(position.At, position.Length);
        used.UnionWith(request.Tokens.Index().Where(t => words.Contains(t.Item.Position)).Select(t => t.Index));
        return device.Id;
    }

    /// <summary>Without a value, the tool would add a device. A message that asks for none means the first.</summary>
    private string? FindExisting(ToolParameter parameter) =>
        Take(FindLikeExample(parameter)) ?? (request.Matches("match.addition") ? null : parameter.Facts.Examples[0]);

    /// <summary>Returns the longest run of words that is a time or a schedule.</summary>
    private string? FindSchedule()
    {
        var words = Text.Split([' ', ','], StringSplitOptions.RemoveEmptyEntries);
        var phrases =
            from length in Enumerable.Range(1, Math.Min(words.Length, MaxScheduleWords)).Reverse()
            from start in Enumerable.Range(0, words.Length - length + 1)
            select string.Join(' ', words, start, length).TrimEnd('.', '?', '!');
        return phrases.FirstOrDefault(phrase => phrase.Any(char.IsLetter) && ScheduleReader.IsTime(phrase));
    }

    // Only past times are read. A time in the future needs a schedule.
    private string? FindTime(ToolParameter parameter)
    {
        var input = request.Message.Corrected;
        var period = new PeriodReader(input.Words);
        var moment = period.GetPointInTime(input.Text, request.Now);
        // "What happened at 3am?" is about the time around it.
        var clock = request.Matches("match.moment") ? moment : null;
        var time = parameter.Name switch
        {
            "from" => clock?.AddHours(-1) ?? period.GetStart(request.Now),
            "to" => clock?.AddHours(1) ?? period.GetEnd(request.Now) ?? period.GetEndOfNight(request.Now),
            "time" => moment ?? period.GetStart(request.Now),
            _ => null,
        };
        return time is { } value ? Timestamps.FormatIso(value) : null;
    }

    private string? Take(Regex pattern) =>
        Take(pattern.Matches(Text).Select(m => m.Groups["value"].Value).FirstOrDefault(v => !_values.Contains(v)));

    private string? Take(string? value)
    {
        if (value is null || !_values.Add(value))
        {
            return null;
        }

        // Only a single word or a quotation is exempt from the check for times and conditions.
        var words = TokenizedText.Parse(value).Words;
        if (words.Count == 1 || Quoted().Matches(Text).Any(m => m.Groups["value"].Value == value))
        {
            used.UnionWith(
                words.Select(w => request.Tokens.ToList().FindIndex(t => t.Text == w)).Where(index => index >= 0)
            );
        }

        return value;
    }

    [GeneratedRegex(@"(?<value>https?://\S*[^\s.,;?!'""”)])")]
    private static partial Regex Url();

    [GeneratedRegex(@"(?<![\w:/.])(?<value>/(?:[^\s'""`”]*[^\s.,;:?!'""`”])?)")]
    private static partial Regex AbsolutePath();

    [GeneratedRegex(@"(?<value>\b[A-Za-z][\w.-]*:[a-z]+/\S*[^\s.,;?!])")]
    private static partial Regex Volume();

    [GeneratedRegex(@"(?<value>UPID:\S+:)")]
    private static partial Regex TaskId();

    [GeneratedRegex(@"(?<![\w/.-])(?<value>[\w.-]*\*[\w.*-]*|[\w-]+\.[a-z]{2,5}\b)")]
    private static partial Regex Wildcard();

    [GeneratedRegex(@"(?<![\w/.-])(?<value>\w[\w.+-]*\.(?:iso|img|qcow2|zst|gz|xz))\b")]
    private static partial Regex FileName();

    [GeneratedRegex(@"\b(?<value>[0-9]{1,3}(?:\.[0-9]{1,3}){3}(?:/[0-9]{1,2})?|dhcp)\b")]
    private static partial Regex IpAddress();

    [GeneratedRegex(
        @"\b(?:called|named|call it|name it|as)\s+[""“'`]?(?!(?:an?|the|well|soon|long)\b)(?<value>\w(?:[\w.-]*\w)?)",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex Named();

    [GeneratedRegex(
        @"(?<!\w)(?:""(?<value>[^""]+)""|“(?<value>[^”]+)”|`(?<value>[^`]+)`|'(?<value>[^']+)'(?!\w)|(?<=\bsaying )(?<value>\w.*))"
    )]
    public static partial Regex Quoted();

    [GeneratedRegex(
        @":\s+(?<value>.+)|\b(?:run|execute|exec)\s+(?:the command\s+)?(?!(?:an?|the|some)\s)(?<value>.+)\s+(?:on|in|inside)\s",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex Command();

    [GeneratedRegex(@"(?::|\b(?:saying|says|that|for|about))\s+(?<value>.*[^\s?.!])", RegexOptions.IgnoreCase)]
    private static partial Regex TrailingText();

    [GeneratedRegex("[0-9]+$")]
    private static partial Regex Digits();
}
