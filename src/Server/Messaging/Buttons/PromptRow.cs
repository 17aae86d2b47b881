namespace Jarvis.Server.Messaging;

internal enum PromptKind
{
    /// <summary>A problem, with its fix, Acknowledge and Silence.</summary>
    Problem,

    /// <summary>The notification of an approval request, with a button that shows the plan.</summary>
    Request,

    /// <summary>The plan of an approval request, with Approve and Deny.</summary>
    Plan,
}

/// <summary>A message with buttons. A button carries only the prompt's random ID and an action.</summary>
internal sealed class PromptRow
{
    public required string Id { get; set; }
    public required string UserName { get; set; }
    public required string ChatId { get; set; }
    public required PromptKind Kind { get; set; }

    /// <summary>The ID of the problem or the approval request.</summary>
    public required string SubjectId { get; set; }

    /// <summary>The digest of the plan that the message shows, or null if it shows none.</summary>
    public string? PlanDigest { get; set; }

    /// <summary>Null until the message has been sent.</summary>
    public string? MessageId { get; set; }

    /// <summary>The labels of the buttons that the message has now, one per line.</summary>
    public string Labels { get; set; } = "";
    public required DateTimeOffset CreatedAt { get; set; }
}
