using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Integrations.Notifications;

/// <summary>The category of a notification. Routes filter by category.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<NotificationKind>))]
public enum NotificationKind
{
    Problem,
    Approval,
    Digest,
    Message,
    Visitor,
}

/// <summary>The current content and state of a notification. It is stored as JSON in the outbox.</summary>
internal sealed record Notification
{
    public const int MaxTitleLength = 200;
    private const int MaxTextLength = 1_500;
    private const int MaxDocumentLength = 200_000;
    private readonly string _title = "";
    private readonly string _text = "";

    /// <summary>
    /// Notifications with the same thread are about the same subject. They share one message, which is updated if the
    /// channel supports it.
    /// </summary>
    public required string Thread { get; init; }
    public required NotificationKind Kind { get; init; }
    public required Severity Severity { get; init; }

    /// <summary>One short line, without secrets or deceptive control characters.</summary>
    public required string Title
    {
        get => _title;
        init => _title = Sanitize(value.ReplaceLineEndings(" "), MaxTitleLength);
    }

    /// <summary>The details, on any number of lines. May be empty.</summary>
    public string Text
    {
        get => _text;
        init => _text = Sanitize(value, MaxTextLength);
    }

    /// <summary>A long text that replaces <see cref="Text"/>. Only for e-mail, and never combined with other messages.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Document
    {
        get;
        init => field = value is null ? null : Sanitize(value, MaxDocumentLength);
    }

    /// <summary>The absolute path of the related dashboard page.</summary>
    public string? Path { get; init; }
    public string? Cluster { get; init; }
    public string? Target { get; init; }

    /// <summary>The display name of <see cref="Cluster"/>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? ClusterName
    {
        get;
        init => field = value is null ? null : Sanitize(value.ReplaceLineEndings(" "), MaxTitleLength);
    }

    /// <summary>The notification is about the demo.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Simulated { get; init; }

    /// <summary>When an approval request expires.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? ExpiresAt { get; init; }
    public required DateTimeOffset At { get; init; }

    /// <summary>The problem has ended, or the approval is decided.</summary>
    public bool IsResolved { get; init; }

    /// <summary>The problem ended without a recovery, for example because its cluster was removed.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsClosed { get; init; }

    /// <summary>An operator is needed now, so notify even if the severity is unchanged.</summary>
    public bool Urgent { get; init; }

    /// <summary>The problem affects more guests, and may soon affect still more. Even if urgent, its message is held.</summary>
    [JsonIgnore]
    public bool IsGrowing { get; init; }

    /// <summary>A fix is running, and its result is expected soon.</summary>
    public bool IsBeingFixed { get; init; }

    /// <summary>A proposed fix awaits approval.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool AwaitsApproval { get; init; }

    /// <summary>The notification is acknowledged or needs no reminder.</summary>
    public bool NeedsNoReminder { get; init; }

    /// <summary>The thread's last message was a reminder.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool WasReminded { get; init; }

    /// <summary>The time until which the thread is silenced.</summary>
    public DateTimeOffset? SilencedUntil { get; init; }

    /// <summary>The notification comes from an incident, and supersedes those of the incident's alert.</summary>
    public bool Incident { get; init; }

    /// <summary>The incident has ended while its alert continues, so the alert notifies again.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsHandedBack { get; init; }

    /// <summary>The alert that this is about. The parts of a thread are combined into its message.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Part { get; init; }

    /// <summary>The linked page has all details, so a push shows only the beginning of the text.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasDetailsPage { get; init; }

    /// <summary>The latest notification of each part. Null if the thread has only one.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<Notification>? Parts { get; init; }

    /// <summary>The open part with the lowest rank gives the message its title.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Rank { get; init; }

    /// <summary>Another problem causes this part. If it had a message before, only its end updates that message.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsDependent { get; init; }

    /// <summary>
    /// A dependent part about one guest of many. It has its own message only on the channels that get none about the
    /// whole cluster: those of a user with a scope, and those that a route selects by tag.
    /// </summary>
    [JsonIgnore]
    public bool IsGroupMember { get; init; }

    /// <summary>Another thread reports the same event, so this update does not alert.</summary>
    [JsonIgnore]
    public bool IsReportedElsewhere { get; init; }

    /// <summary>The cause or the fix has changed, which is worth replacing the message on a phone.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsNews { get; init; }

    /// <summary>A fix was tried, so the last message may have said that no operator is needed.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsAfterFix { get; init; }

    /// <summary>The problem came back after it was resolved, so it may do so again.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasReturned { get; init; }

    /// <summary>Only administrators can see its event.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsForAdmins { get; init; }

    /// <summary>Viewers cannot see its event, or not all of its text.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsForOperators { get; init; }

    /// <summary>The user whom a personal message is for, and who may see it whatever their scope is.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Owner { get; init; }

    /// <summary>The user whose request this is about, and whose scope does not hide it. Other users can see it too.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Requester { get; init; }

    /// <summary>The title, prefixed with the severity or state.</summary>
    [JsonIgnore]
    public string Headline => MarkSimulated(TitleWithState, Simulated);

    /// <summary>The text, followed by the cluster.</summary>
    [JsonIgnore]
    public string Details => ClusterName is null ? Text : $"{Text}\nCluster: {ClusterName}".TrimStart();

    /// <summary>The line that stands for this notification in a combined message.</summary>
    [JsonIgnore]
    public string ListItem =>
        FormatListItem(AwaitsApproval ? $"{Headline} (fix awaits approval)" : Headline, ClusterName);

    private string TitleWithState =>
        (Kind, IsResolved, Severity) switch
        {
            (NotificationKind.Problem, true, _) when IsClosed => $"Closed: {Title}",
            (NotificationKind.Problem, true, _) => $"Resolved: {Title}",
            (NotificationKind.Problem, _, Severity.Critical) => $"Critical: {Title}",
            (NotificationKind.Problem, _, > Severity.Info) => $"Warning: {Title}",
            (NotificationKind.Approval, false, _) => $"Approval needed: {Title}",
            (NotificationKind.Approval, true, _) => $"Request closed: {Title}",
            _ => Title,
        };

    /// <summary>Applies a user's role, on every route by which a notification reaches one user. Does not apply a scope.</summary>
    public bool IsVisibleTo(string? user, Role role)
    {
        if (role is Role.Admin || (Owner is not null && Owner == user))
        {
            return true;
        }

        var needsOperator = IsForOperators || Kind is NotificationKind.Approval;
        return Owner is null && !IsForAdmins && (role >= Role.Operator || !needsOperator);
    }

    public string ToJson() => JsonSerializer.Serialize(this, NotificationsJson.Default.Notification);

    public static Notification FromJson(string json) =>
        JsonSerializer.Deserialize(json, NotificationsJson.Default.Notification)!;

    public static string FormatListItem(string text, string? cluster) =>
        cluster is null ? $"- {text}" : $"- {cluster}: {text}";

    public static string MarkSimulated(string text, bool isSimulated) => isSimulated ? $"[Simulated] {text}" : text;

    private static string Sanitize(string text, int maxLength) =>
        ShortText.Truncate(PlainText.ForUsers(text, SecretRedactor.Default.Redact).Trim(), maxLength);
}
