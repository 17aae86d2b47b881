using System.Text.Json.Serialization;
using Jarvis.Safety;
using Jarvis.Server.Events;

namespace Jarvis.Server.Notifications;

/// <summary>What it is about; each has a switch of its own on a route.</summary>
[JsonConverter(typeof(CamelCase<NoticeKind>))]
public enum NoticeKind
{
    Problem,
    Approval,
    Digest,
    Message,
    Visitor,
}

/// <summary>Something to tell people, as it stands now.</summary>
internal sealed record Notice
{
    private const int LongestTitle = 200;
    private const int LongestText = 1_500;
    private readonly string _title = "";
    private readonly string _text = "";

    /// <summary>Notices of one thread are about one thing: one message, updated where the channel can.</summary>
    public required string Thread { get; init; }
    public required NoticeKind Kind { get; init; }
    public required Severity Severity { get; init; }

    /// <summary>One line, short and without what could deceive.</summary>
    public required string Title
    {
        get => _title;
        init => _title = Clean(value.ReplaceLineEndings(" "), LongestTitle);
    }

    /// <summary>Lines that say more; may be empty.</summary>
    public string Text
    {
        get => _text;
        init => _text = Clean(value, LongestText);
    }

    /// <summary>Where the screen shows it, from the root.</summary>
    public string? Path { get; init; }
    public string? Cluster { get; init; }
    public string? Target { get; init; }
    public required DateTimeOffset At { get; init; }

    /// <summary>It is well again, or decided.</summary>
    public bool Over { get; init; }

    /// <summary>A person has to look now, however little changed.</summary>
    public bool Urgent { get; init; }

    /// <summary>It is being mended, and soon known what came of that.</summary>
    public bool Mending { get; init; }

    /// <summary>Somebody knows of it already: no reminder follows.</summary>
    public bool Known { get; init; }

    /// <summary>Until when somebody wants to hear nothing of it.</summary>
    public DateTimeOffset? SilencedUntil { get; init; }

    /// <summary>Told by an incident, which knows more than the alert that it deals with.</summary>
    public bool Incident { get; init; }

    /// <summary>The title with what it means for the reader before it.</summary>
    [JsonIgnore]
    public string Headline =>
        (Kind, Over, Severity) switch
        {
            (NoticeKind.Problem, true, _) => $"Over: {Title}",
            (NoticeKind.Problem, _, Severity.Critical) => $"Critical: {Title}",
            (NoticeKind.Problem, _, > Severity.Info) => $"Warning: {Title}",
            (NoticeKind.Approval, false, _) => $"Waits for you: {Title}",
            _ => Title,
        };

    private static string Clean(string text, int most)
    {
        text = new SecretRedactor([]).Redact(PlainText.Stripped(text)).Trim();
        return text.Length <= most ? text : $"{text[..(char.IsHighSurrogate(text[most - 1]) ? most - 1 : most)]}…";
    }
}

/// <summary>A notice on its way to one channel.</summary>
/// <param name="Id">The same at every attempt, so that the other side can know a repetition.</param>
/// <param name="Notice">What is told.</param>
/// <param name="Link">Where the screen shows it; null while nobody has said where people reach this server.</param>
/// <param name="Before">What the channel called its last message of this thread; null for the first.</param>
/// <param name="Edit">That message is brought up to date instead of sending another.</param>
/// <param name="Again">The server ended while it was being sent; it may have arrived.</param>
internal sealed record Letter(
    string Id,
    Notice Notice,
    Uri? Link = null,
    string? Before = null,
    bool Edit = false,
    bool Again = false
)
{
    /// <summary>What people read below the headline.</summary>
    public string Text =>
        Again
            ? $"{Notice.Text}\n(The server was restarted while this was being sent; you may have it twice.)".TrimStart()
            : Notice.Text;

    /// <summary>The same, with the link at its end.</summary>
    public string Body => $"{Text}\n{Link}".Trim();
}
