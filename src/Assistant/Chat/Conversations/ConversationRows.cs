namespace Jarvis.Assistant.Chat;

/// <param name="Person">The owner.</param>
/// <param name="Summary">The summary of the older lines, or null.</param>
/// <param name="SummaryLine">The last line that the summary covers.</param>
/// <param name="Tainted">Whether the conversation contains untrusted text.</param>
internal sealed record ConversationRow(string Person, string? Summary, int SummaryLine, bool Tainted);

/// <summary>A line as it is shown. <c>Tools</c> and <c>Details</c> are JSON.</summary>
internal sealed record ChatLineRow(
    int Number,
    string Role,
    string Text,
    DateTimeOffset At,
    string? Provider,
    string? Tools,
    string? Details
);

/// <summary>A line as a model gets it. <c>Messages</c> is JSON.</summary>
internal sealed record HistoryLineRow(int Number, string Role, string? Provider, string Messages);

/// <summary>A line to insert. <c>Tools</c>, <c>Messages</c> and <c>Details</c> are JSON.</summary>
internal sealed record NewChatLineRow(
    string Role,
    string Text,
    string? Provider,
    string? Tools,
    string Messages,
    string? Details
);

internal sealed record ConversationOwnerRow(string Id, string Person);

/// <summary>The tool calls of a line as JSON, with its conversation.</summary>
internal sealed record ChatCallsRow(string Id, string Person, string Tools);
